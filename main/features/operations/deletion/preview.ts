import type { Consequence, DeletionPreview } from '#shared/ipc/index.ts'
import { finalizersOf, mainOwner } from '#shared/kinds/index.ts'
import { pluralOf } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import { noGrace } from '../pods.ts'
import { consequence } from '../requests.ts'
import type { Setup, Target } from '../targets.ts'
import { type Dependent, type Dependents, findDependents } from './dependents.ts'
import { effectsOf, effectsOfDependents } from './effects.ts'
import { FinalizerOwners, type HoldingFinalizer } from './finalizers.ts'
import { type DeletionWish, effectivePropagation } from './options.ts'

/** Previews a deletion's dependents, blocking finalizers and side effects. */
export async function previewDeletion(
  setup: Setup,
  targets: readonly Target[],
  wish: DeletionWish,
): Promise<DeletionPreview> {
  const owners = targets.filter(target => effectivePropagation(target, wish.propagation) !== 'Orphan')
  const orphaning = targets.filter(target => !owners.includes(target))
  const effects = await effectsOf(setup, targets)
  // Dependents of a namespace's contents are already in that namespace, but custom resources can own other
  // kinds.
  const contained = setup.info.kind === 'Namespace' ? [] : effects.taken
  const { going, staying, unreadable, unfinished } = await findDependents(setup, [...owners, ...contained])
  const orphans = await findDependents(setup, orphaning)
  const consequences = [
    ...(wish.grace === 0 && setup.info.kind === 'Pod' ? [noGrace()] : []),
    ...goingConsequences(going, wish),
    ...stayingConsequences(staying),
    ...orphanConsequences(orphans, orphaning, wish),
    ...effects.said,
    ...(await effectsOfDependents(setup, going)),
    ...remade(targets),
    ...(await held(setup, targets, [...going, ...effects.taken])),
    ...gaps({
      unreadable: [...unreadable, ...orphans.unreadable],
      unfinished: [...unfinished, ...orphans.unfinished],
    }),
  ]
  return {
    consequences,
    dependents: going.map(({ kind, ref, depth, isBlocking }) => ({ kind, ref, depth, isBlocking })),
    isComplete: [unreadable, unfinished, orphans.unreadable, orphans.unfinished].flat().length === 0,
  }
}

function goingConsequences(
  going: readonly Dependent[],
  { propagation }: DeletionWish,
): readonly Consequence[] {
  if (going.length === 0) return []
  const blocking = going.filter(({ isBlocking }) => isBlocking)
  const how =
    propagation === 'Foreground'
      ? ` The owner remains until its ${counted(blocking.length, 'blocking dependent')} ${blocking.length === 1 ? 'is' : 'are'} deleted.`
      : ' Dependents are deleted in the background.'
  return [consequence('warning', `${kindsIn(going)} will also be deleted.${how}`, going)]
}

function stayingConsequences(staying: readonly Target[]): readonly Consequence[] {
  if (staying.length === 0) return []
  const text = `${kindsIn(staying)} will not be deleted because another owner remains.`
  return [consequence('info', text, staying)]
}

function orphanConsequences(
  { going, staying }: Dependents,
  targets: readonly Target[],
  { propagation }: DeletionWish,
): readonly Consequence[] {
  const left = [...going.filter(({ depth }) => depth === 1), ...staying]
  if (left.length === 0) return []
  const kind = targets[0]?.kind ?? ''
  const why = propagation === null ? ` The default propagation policy for a ${kind} is Orphan.` : ''
  return [consequence('warning', `${kindsIn(left)} will be orphaned.${why}`, left)]
}

/** Formats counts by kind, largest first: "3 Pods and 1 ReplicaSet". */
export function kindsIn(objects: readonly { readonly kind: string }[]): string {
  const counts = new Map<string, number>()
  for (const { kind } of objects) counts.set(kind, (counts.get(kind) ?? 0) + 1)
  const parts = [...counts]
    .sort((a, b) => b[1] - a[1])
    .map(([kind, count]) => counted(count, kind, pluralOf({ kind })))
  const last = parts.pop() ?? ''
  return parts.length === 0 ? last : `${parts.join(', ')} and ${last}`
}

/** Notes the targets that a controller may recreate. */
function remade(targets: readonly Target[]): readonly Consequence[] {
  const owned = targets.filter(({ object }) => mainOwner(object)?.isController === true)
  if (owned.length === 0) return []
  const owner = owned[0] && mainOwner(owned[0].object)
  const who = owned.length === 1 && owner ? `${owner.kind.kind} ${owner.name}` : 'Controllers'
  const text = `${who} may immediately create ${owned.length === 1 ? 'a replacement' : `replacements for ${owned.length} objects`}.`
  return [consequence('info', text, owned)]
}

const mostHeld = 2000

/** Describes the finalizers that will block the deletion, and their controllers. */
async function held(
  setup: Setup,
  targets: readonly Target[],
  going: readonly Target[],
): Promise<readonly Consequence[]> {
  const byName = new Map<string, Target[]>()
  for (const target of [...targets, ...going].slice(0, mostHeld))
    for (const name of finalizersOf(target.object)) byName.set(name, [...(byName.get(name) ?? []), target])
  const owners = new FinalizerOwners(setup)
  const consequences: Consequence[] = []
  for (const [name, objects] of byName) {
    const [first] = objects
    if (first === undefined) continue
    const finalizer = await owners.read(name, first)
    // Every namespace has this finalizer, so report it only if its controller is down.
    if (name === 'kubernetes' && finalizer.isAlive !== false) continue
    consequences.push(holdText(finalizer, objects))
  }
  return consequences
}

function holdText(finalizer: HoldingFinalizer, objects: readonly Target[]): Consequence {
  const { name, owner, state, waitsFor, isAlive } = finalizer
  const severity = isAlive === true ? 'info' : isAlive === null ? 'warning' : 'danger'
  const text = `Finalizer ${name} blocks deletion of ${kindsIn(objects)} until it is removed by ${owner} (${state}). ${waitsFor}`
  return consequence(severity, text, objects)
}

function gaps({
  unreadable,
  unfinished,
}: Pick<Dependents, 'unreadable' | 'unfinished'>): readonly Consequence[] {
  return [
    ...(unreadable.length === 0
      ? []
      : [
          consequence(
            'warning',
            `More dependents may be deleted than shown, because these resources could not be listed: ${[...new Set(unreadable)].join(', ')}.`,
          ),
        ]),
    ...(unfinished.length === 0
      ? []
      : [
          consequence(
            'warning',
            `More dependents may be deleted than shown, because these resources have too many objects to check: ${[...new Set(unfinished)].join(', ')}.`,
          ),
        ]),
  ]
}
