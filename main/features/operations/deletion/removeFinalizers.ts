import { nameOf } from '#main/features/writes/plan/place.ts'
import type { PlannedRequest } from '#main/features/writes/types.ts'
import type { Consequence, Plan } from '#shared/ipc/index.ts'
import { finalizersOf } from '#shared/kinds/index.ts'
import { at, listAt } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import { replaceIfUnchanged } from '../patches.ts'
import { consequence, forEachTarget, type PlannedOperation, patchOf, putOf, titleOf } from '../requests.ts'
import { refsOf } from '../rollouts.ts'
import { refusal, type Setup, type Target, type Targets } from '../targets.ts'
import { FinalizerOwners } from './finalizers.ts'

const noUndo = 'Removing a finalizer cannot be undone.'

/** Removes finalizers manually, with warnings about the cleanup that is skipped. */
export async function planRemoveFinalizers(
  setup: Setup,
  targets: Targets,
  names: readonly string[],
): Promise<PlannedOperation> {
  if (names.length === 0) throw refusal('NothingToDo', 'Select at least one finalizer to remove.')
  const requests = forEachTarget(setup, targets, 'remove finalizers from', target => {
    const missing = names.filter(name => !finalizersOf(target.object).includes(name))
    if (missing.length === names.length)
      throw refusal(
        'NothingToDo',
        `${nameOf(target.kind, target.ref)} has no finalizer ${missing.join(', ')}.`,
      )
    return requestOf(target, names)
  })
  return {
    title: titleOf('Remove finalizers from', setup, refsOf(targets)),
    requests,
    consequences: await undone(setup, targets.found, names),
    typed: typedFor(targets),
  }
}

function typedFor(targets: Targets): Plan['typed'] {
  const refs = refsOf(targets)
  const [first] = refs
  const why = 'Removing a finalizer skips cleanup and can leave resources behind.'
  return first !== undefined && refs.length === 1
    ? { text: first.name, why }
    : { text: String(refs.length), why }
}

/** A Namespace also has `spec.finalizers`, which can only be changed through the `finalize` subresource. */
function requestOf(target: Target, names: readonly string[]): PlannedRequest {
  const { ref, kind, object } = target
  const title = `remove ${names.join(', ')} from ${nameOf(kind, ref)}`
  const left = (object.metadata.finalizers ?? []).filter(name => !names.includes(name))
  const own = listAt(object, 'spec', 'finalizers')
  if (kind === 'Namespace' && own.some(name => names.includes(String(name)))) {
    const spec = {
      ...(at(object, 'spec') as object),
      finalizers: own.filter(name => !names.includes(String(name))),
    }
    const metadata = { ...object.metadata, finalizers: left }
    return putOf({ ...target, object: { ...object, metadata, spec } }, title, 'finalize', noUndo)
  }
  const steps = replaceIfUnchanged(object, ['metadata', 'finalizers'], left.length === 0 ? undefined : left)
  return patchOf(target, title, 'json', steps, { undo: 'none', noUndo })
}

async function undone(
  setup: Setup,
  targets: readonly Target[],
  names: readonly string[],
): Promise<readonly Consequence[]> {
  const owners = new FinalizerOwners(setup)
  const consequences: Consequence[] = []
  for (const name of names) {
    const holding = targets.filter(target => finalizersOf(target.object).includes(name))
    const [first] = holding
    if (first === undefined) continue
    const { owner, state, leftBehind, waitsFor } = await owners.read(name, first)
    consequences.push(
      consequence(
        'danger',
        `Finalizer ${name} is normally removed by ${owner} (${state}). ${waitsFor} If you remove the finalizer manually: ${leftBehind}`,
        holding,
      ),
    )
  }
  const living = targets.filter(({ object }) => object.metadata.deletionTimestamp === undefined)
  const going = targets.filter(
    target =>
      target.object.metadata.deletionTimestamp !== undefined &&
      finalizersOf(target.object).every(name => names.includes(name)),
  )
  if (going.length > 0)
    consequences.push(
      consequence(
        'danger',
        `${counted(going.length, 'object')} will be deleted immediately because no other finalizers remain.`,
        going,
      ),
    )
  if (living.length > 0)
    consequences.push(
      consequence(
        'warning',
        'The object is not marked for deletion. Its controller may add the finalizer again, or skip cleanup when the object is deleted later.',
        living,
      ),
    )
  return consequences
}
