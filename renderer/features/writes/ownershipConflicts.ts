import type { FieldConflict, Plan } from '#shared/ipc/index.ts'
import { type ObjectRef, refKey } from '#shared/kube/index.ts'

/** `keep` and `release` both keep the live value. `release` also gives up ownership. */
export type ConflictDecision = 'force' | 'keep' | 'release'

/** A field owned by another field manager, and the user's decision about it. */
export interface OwnershipConflict extends FieldConflict {
  readonly key: string
  readonly kind: string
  readonly ref: ObjectRef
  readonly decision: ConflictDecision | null
}

/** Returns the plan's conflicts plus previously resolved ones, so the user can revise them. */
export function collectConflicts(
  { steps }: Plan,
  previous: readonly OwnershipConflict[],
): readonly OwnershipConflict[] {
  const decisions = new Map(previous.map(({ key, decision }) => [key, decision]))
  const reported = steps.flatMap(({ ref, kind, conflicts }) =>
    conflicts.flatMap(conflict => {
      if (ref === null) return []
      const key = `${refKey(ref)} ${conflict.field}`
      // The plan force-applies every field it still reports, so only `force` counts as resolved.
      const decision = decisions.get(key) === 'force' ? ('force' as const) : null
      return [{ ...conflict, key, kind, ref, decision }]
    }),
  )
  const excluded = previous.filter(({ decision }) => decision === 'keep' || decision === 'release')
  const byKey = new Map<string, OwnershipConflict>(
    [...excluded, ...reported].map(conflict => [conflict.key, conflict]),
  )
  return [...byKey.values()].sort((a, b) => (a.key < b.key ? -1 : 1))
}
