import { resourcePath } from '#main/cluster/api/index.ts'
import { nameOf } from '#main/features/writes/plan/place.ts'
import type { Operation, Plan } from '#shared/ipc/index.ts'
import { pluralOf } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import { forEachTarget, type PlannedOperation, titleOf } from '../requests.ts'
import { refsOf } from '../rollouts.ts'
import { refusal, type Setup, type Target, type Targets } from '../targets.ts'
import { isGrave } from './effects.ts'
import { deleteOptions } from './options.ts'
import { previewDeletion } from './preview.ts'

type Delete = Extract<Operation, { readonly type: 'delete' }>

/** Deleting at least this many objects requires typed confirmation. */
const manyTargets = 10

/** Plans one DELETE per object and previews the dependents that will also be deleted. */
export async function planDelete(
  setup: Setup,
  targets: Targets,
  operation: Delete,
): Promise<PlannedOperation> {
  const { grace, preconditions } = operation
  if (!setup.info.verbs.includes('delete'))
    throw refusal(
      'NoDelete',
      `The API server does not support deleting individual ${setup.info.kind} objects.`,
    )
  const requests = forEachTarget(setup, targets, 'delete', target => {
    const { ref, kind, object } = target
    const name = nameOf(kind, ref)
    // Deleting again is useful only to shorten the grace period.
    if (object.metadata.deletionTimestamp !== undefined && grace < 0)
      throw refusal('Deleting', `${name} is already being deleted.`)
    return {
      ref,
      kind,
      title: `delete ${name}`,
      method: 'DELETE',
      path: resourcePath(ref.resource, { namespace: ref.namespace, name: ref.name }),
      contentType: 'application/json',
      body: deleteOptions(operation, preconditions, target),
      dryRun: 'query',
    }
  })
  const { consequences, dependents } = await previewDeletion(setup, targets.found, operation)
  return {
    title: titleOf('Delete', setup, refsOf(targets)),
    requests,
    consequences,
    typed: typedFor(setup, targets.found, grace, [...targets.found, ...dependents].some(isGrave)),
  }
}

function typedFor(
  { info }: Setup,
  targets: readonly Target[],
  grace: number,
  takesMore: boolean,
): Plan['typed'] {
  const [first] = targets
  if (first === undefined) return null
  const isForced = grace === 0 && info.kind === 'Pod'
  if (targets.length >= manyTargets || ((takesMore || isForced) && targets.length > 1))
    return {
      text: String(targets.length),
      why: `This deletes ${counted(targets.length, info.kind, pluralOf(info))}.`,
    }
  if (takesMore)
    return { text: first.ref.name, why: `Deleting this ${info.kind} also affects other objects or data.` }
  if (isForced)
    return {
      text: first.ref.name,
      why: 'With a grace period of 0, the Pod may keep running on its node.',
    }
  return null
}
