import { formatObjectName } from '#main/features/writes/plan/request.ts'
import type { PlannedRequest } from '#main/features/writes/types.ts'
import type { Consequence, Plan } from '#shared/ipc/index.ts'
import { finalizersOf } from '#shared/kinds/index.ts'
import { at, listAt } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { replaceIfUnchanged } from '../patches.ts'
import {
  actionRequest,
  consequenceIfAny,
  createConsequence,
  type Planner,
  patchRequest,
  planForTargets,
} from '../requests.ts'
import { type OperationContext, operationError, refsOf, type Target, type Targets } from '../targets.ts'
import { FinalizerInspector } from './finalizers.ts'

const irreversibleMessage = 'Removing a finalizer cannot be undone.'

/** Removes finalizers manually, with warnings about the cleanup that is skipped. */
export const planRemoveFinalizers: Planner<'removeFinalizers'> = async (
  ctx,
  targets,
  { finalizers: names },
) => {
  if (names.length === 0) throw operationError('NothingToDo', 'Select at least one finalizer to remove.')
  const plan = planForTargets(ctx, targets, 'remove finalizers from', (target, objectName) => {
    const missing = names.filter(name => !finalizersOf(target.object).includes(name))
    if (missing.length === names.length)
      throw operationError('NothingToDo', `${objectName} has no finalizer ${missing.join(', ')}.`)
    return createRequest(target, names)
  })
  return {
    ...plan,
    consequences: await describeRisks(ctx, targets.items, names),
    confirmation: getTypedConfirmation(targets),
  }
}

function getTypedConfirmation(targets: Targets): Plan['confirmation'] {
  const refs = refsOf(targets)
  const [first] = refs
  const reason = 'Removing a finalizer skips cleanup and can leave resources behind.'
  return { text: first !== undefined && refs.length === 1 ? first.name : String(refs.length), reason }
}

/** A Namespace also has `spec.finalizers`, which can only be changed through the `finalize` subresource. */
function createRequest(target: Target, names: readonly string[]): PlannedRequest {
  const { ref, kind, object } = target
  const title = `remove ${names.join(', ')} from ${formatObjectName(kind, ref)}`
  const remaining = (object.metadata.finalizers ?? []).filter(name => !names.includes(name))
  const specFinalizers = listAt(object, 'spec', 'finalizers')
  if (kind === 'Namespace' && specFinalizers.some(name => names.includes(String(name)))) {
    const spec = {
      ...(at(object, 'spec') as object),
      finalizers: specFinalizers.filter(name => !names.includes(String(name))),
    }
    const metadata = { ...object.metadata, finalizers: remaining }
    const overrides = { method: 'PUT', noUndoReason: irreversibleMessage } as const
    return actionRequest(target, title, 'finalize', { ...object, metadata, spec }, overrides)
  }
  const finalizers = remaining.length === 0 ? undefined : remaining
  const patch = replaceIfUnchanged(object, ['metadata', 'finalizers'], finalizers)
  return patchRequest(target, title, 'json', patch, { undo: 'none', noUndoReason: irreversibleMessage })
}

async function describeRisks(
  ctx: OperationContext,
  targets: readonly Target[],
  names: readonly string[],
): Promise<readonly Consequence[]> {
  const inspector = new FinalizerInspector(ctx)
  const consequences: Consequence[] = []
  for (const name of names) {
    const affected = targets.filter(target => finalizersOf(target.object).includes(name))
    const [first] = affected
    if (first === undefined) continue
    const { controller, state, removalRisk, waitsFor } = await inspector.getStatus(name, first)
    const text = `Finalizer ${name} is normally removed by ${controller} (${state}). ${waitsFor} If you remove the finalizer manually: ${removalRisk}`
    consequences.push(createConsequence('danger', text, affected))
  }
  const notTerminating = targets.filter(({ object }) => object.metadata.deletionTimestamp === undefined)
  const unblocked = targets.filter(
    target =>
      target.object.metadata.deletionTimestamp !== undefined &&
      finalizersOf(target.object).every(name => names.includes(name)),
  )
  return [
    ...consequences,
    ...consequenceIfAny(
      unblocked,
      'danger',
      `${pluralize(unblocked.length, 'object')} will be deleted immediately because no other finalizers remain.`,
    ),
    ...consequenceIfAny(
      notTerminating,
      'warning',
      'The object is not marked for deletion. Its controller may add the finalizer again, or skip cleanup when the object is deleted later.',
    ),
  ]
}
