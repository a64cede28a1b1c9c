import { resourcePath } from '#main/cluster/api/index.ts'
import type { Plan } from '#shared/ipc/index.ts'
import { pluralOf } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { type Planner, planForTargets } from '../requests.ts'
import { type OperationContext, operationError, type Target } from '../targets.ts'
import { isHighImpactKind } from './effects.ts'
import { buildDeleteBody } from './options.ts'
import { previewDeletion } from './preview.ts'

/** Deleting at least this many objects requires typed confirmation. */
const bulkThreshold = 10

/** Plans one DELETE per object and previews the dependents that will also be deleted. */
export const planDelete: Planner<'delete'> = async (ctx, targets, operation) => {
  const { grace: graceSeconds, preconditions } = operation
  if (!ctx.info.verbs.includes('delete'))
    throw operationError(
      'NoDelete',
      `The API server does not support deleting individual ${ctx.info.kind} objects.`,
    )
  const plan = planForTargets(ctx, targets, 'delete', (target, name) => {
    const { ref, kind, object } = target
    // Deleting again is useful only to shorten the grace period. A negative value means the default.
    if (object.metadata.deletionTimestamp !== undefined && graceSeconds < 0)
      throw operationError('Deleting', `${name} is already being deleted.`)
    return {
      ref,
      kind,
      title: `delete ${name}`,
      method: 'DELETE',
      path: resourcePath(ref.resource, { namespace: ref.namespace, name: ref.name }),
      contentType: 'application/json',
      body: buildDeleteBody(operation, preconditions, target),
      dryRun: 'query',
    }
  })
  const { consequences, dependents } = await previewDeletion(ctx, targets.items, operation)
  const isHighImpact = [...targets.items, ...dependents].some(isHighImpactKind)
  const confirmation = getTypedConfirmation(ctx, targets.items, graceSeconds, isHighImpact)
  return { ...plan, consequences, confirmation }
}

function getTypedConfirmation(
  { info }: OperationContext,
  targets: readonly Target[],
  graceSeconds: number,
  isHighImpact: boolean,
): Plan['confirmation'] {
  const [first] = targets
  if (first === undefined) return null
  const isForced = graceSeconds === 0 && info.kind === 'Pod'
  if (targets.length >= bulkThreshold || ((isHighImpact || isForced) && targets.length > 1))
    return {
      text: String(targets.length),
      reason: `This deletes ${pluralize(targets.length, info.kind, pluralOf(info))}.`,
    }
  if (isHighImpact)
    return { text: first.ref.name, reason: `Deleting this ${info.kind} also affects other objects or data.` }
  if (!isForced) return null
  return { text: first.ref.name, reason: 'With a grace period of 0, the Pod may keep running on its node.' }
}
