import { effectivePropagation } from '#main/features/writes/plan/propagation.ts'
import type { Consequence, DeletionPreview } from '#shared/ipc/index.ts'
import { finalizersOf, mainOwner } from '#shared/kinds/index.ts'
import { pluralOf } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { zeroGracePeriodWarning } from '../pods.ts'
import { consequenceIfAny, createConsequence, warningIf } from '../requests.ts'
import type { OperationContext, Target } from '../targets.ts'
import { type Dependent, type Dependents, findDependents } from './dependents.ts'
import { getDeletionEffects, getDependentEffects } from './effects.ts'
import { FinalizerInspector, type FinalizerStatus } from './finalizers.ts'
import type { DeletionOptions } from './options.ts'

/** Previews a deletion's dependents, blocking finalizers and side effects. */
export async function previewDeletion(
  ctx: OperationContext,
  targets: readonly Target[],
  options: DeletionOptions,
): Promise<DeletionPreview> {
  const cascadingTargets = targets.filter(
    target => effectivePropagation(target, options.propagation) !== 'Orphan',
  )
  const orphaningTargets = targets.filter(target => !cascadingTargets.includes(target))
  const effects = await getDeletionEffects(ctx, targets)
  // Skip a Namespace's contents, whose dependents are in the same namespace and already counted.
  // A CRD's custom resources can own objects of other kinds, so they are scanned.
  const contents = ctx.info.kind === 'Namespace' ? [] : effects.contents
  const owners = [...cascadingTargets, ...contents]
  const { deleted, retained, unreadable, truncated } = await findDependents(ctx, owners)
  const orphans = await findDependents(ctx, orphaningTargets)
  const consequences = [
    ...(options.grace === 0 && ctx.info.kind === 'Pod' ? [zeroGracePeriodWarning()] : []),
    ...describeDeleted(deleted, options),
    ...describeRetained(retained),
    ...describeOrphans(orphans, orphaningTargets, options),
    ...effects.consequences,
    ...(await getDependentEffects(ctx, deleted)),
    ...describeReplacements(targets),
    ...(await describeFinalizers(ctx, targets, [...deleted, ...effects.contents])),
    ...incompleteScanWarning(
      [...unreadable, ...orphans.unreadable],
      'More dependents may be deleted than shown, because these resources could not be listed',
    ),
    ...incompleteScanWarning(
      [...truncated, ...orphans.truncated],
      'More dependents may be deleted than shown, because these resources have too many objects to check',
    ),
  ]
  return {
    consequences,
    dependents: deleted.map(({ kind, ref, depth, isBlocking }) => ({ kind, ref, depth, isBlocking })),
    isComplete: [unreadable, truncated, orphans.unreadable, orphans.truncated].flat().length === 0,
  }
}

function describeDeleted(
  deleted: readonly Dependent[],
  { propagation }: DeletionOptions,
): readonly Consequence[] {
  const blocking = deleted.filter(({ isBlocking }) => isBlocking)
  const timing =
    propagation === 'Foreground'
      ? ` The owner remains until its ${pluralize(blocking.length, 'blocking dependent')} ${blocking.length === 1 ? 'is' : 'are'} deleted.`
      : ' Dependents are deleted in the background.'
  return consequenceIfAny(deleted, 'warning', `${formatKindCounts(deleted)} will also be deleted.${timing}`)
}

function describeRetained(retained: readonly Target[]): readonly Consequence[] {
  const text = `${formatKindCounts(retained)} will not be deleted because another owner remains.`
  return consequenceIfAny(retained, 'info', text)
}

function describeOrphans(
  { deleted, retained }: Dependents,
  targets: readonly Target[],
  { propagation }: DeletionOptions,
): readonly Consequence[] {
  const orphaned = [...deleted.filter(({ depth }) => depth === 1), ...retained]
  const kind = targets[0]?.kind ?? ''
  const note = propagation === null ? ` The default propagation policy for a ${kind} is Orphan.` : ''
  return consequenceIfAny(orphaned, 'warning', `${formatKindCounts(orphaned)} will be orphaned.${note}`)
}

/** Formats counts by kind, largest first: "3 Pods and 1 ReplicaSet". */
export function formatKindCounts(objects: readonly { readonly kind: string }[]): string {
  const counts = new Map<string, number>()
  for (const { kind } of objects) counts.set(kind, (counts.get(kind) ?? 0) + 1)
  const parts = [...counts]
    .sort((a, b) => b[1] - a[1])
    .map(([kind, count]) => pluralize(count, kind, pluralOf({ kind })))
  const last = parts.pop() ?? ''
  return parts.length === 0 ? last : `${parts.join(', ')} and ${last}`
}

/** Notes the targets that a controller may recreate. */
function describeReplacements(targets: readonly Target[]): readonly Consequence[] {
  const owned = targets.filter(({ object }) => mainOwner(object)?.isController === true)
  const owner = owned[0] && mainOwner(owned[0].object)
  const controller = owned.length === 1 && owner ? `${owner.kind.kind} ${owner.name}` : 'Controllers'
  const text = `${controller} may immediately create ${owned.length === 1 ? 'a replacement' : `replacements for ${owned.length} objects`}.`
  return consequenceIfAny(owned, 'info', text)
}

const maxFinalizerChecks = 2000

/** Describes the finalizers that will block the deletion, and their controllers. */
async function describeFinalizers(
  ctx: OperationContext,
  targets: readonly Target[],
  deleted: readonly Target[],
): Promise<readonly Consequence[]> {
  const targetsByFinalizer = new Map<string, Target[]>()
  for (const target of [...targets, ...deleted].slice(0, maxFinalizerChecks))
    for (const name of finalizersOf(target.object))
      targetsByFinalizer.set(name, [...(targetsByFinalizer.get(name) ?? []), target])
  const owners = new FinalizerInspector(ctx)
  const consequences: Consequence[] = []
  for (const [name, objects] of targetsByFinalizer) {
    const [first] = objects
    if (first === undefined) continue
    const finalizer = await owners.getStatus(name, first)
    // Every namespace has this finalizer, so report it only if its controller is down.
    if (name === 'kubernetes' && finalizer.isOwnerRunning !== false) continue
    consequences.push(describeFinalizer(finalizer, objects))
  }
  return consequences
}

function describeFinalizer(finalizer: FinalizerStatus, objects: readonly Target[]): Consequence {
  const { name, controller, state, waitsFor, isOwnerRunning } = finalizer
  const severity = isOwnerRunning === true ? 'info' : isOwnerRunning === null ? 'warning' : 'danger'
  const text = `Finalizer ${name} blocks deletion of ${formatKindCounts(objects)} until it is removed by ${controller} (${state}). ${waitsFor}`
  return createConsequence(severity, text, objects)
}

function incompleteScanWarning(resources: readonly string[], message: string): readonly Consequence[] {
  return warningIf(resources.length > 0, `${message}: ${[...new Set(resources)].join(', ')}.`)
}
