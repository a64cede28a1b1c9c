import type { FieldConflict, Plan } from '#shared/ipc/index.ts'
import { type ObjectRef, refKey } from '#shared/kube/index.ts'

/** `take` forces ownership. `leave` keeps the live value. `release` keeps it and also gives up ownership. */
export type ConflictDecision = 'take' | 'leave' | 'release'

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
      // The plan force-applies every field it still reports, so only `take` counts as resolved.
      const decision = decisions.get(key) === 'take' ? ('take' as const) : null
      return [{ ...conflict, key, kind, ref, decision }]
    }),
  )
  const excluded = previous.filter(({ decision }) => decision === 'leave' || decision === 'release')
  const byKey = new Map<string, OwnershipConflict>(
    [...excluded, ...reported].map(conflict => [conflict.key, conflict]),
  )
  return [...byKey.values()].sort((a, b) => (a.key < b.key ? -1 : 1))
}
