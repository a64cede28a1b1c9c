import type { FieldConflict, Plan } from '#shared/ipc/index.ts'
import { type ObjectRef, refKey } from '#shared/kube/index.ts'

/** `keep` and `release` both keep the live value. `release` also gives up ownership. */
export type ConflictDecision = 'force' | 'keep' | 'release'

/** A field owned by another field manager, and the user's decision about it. */
export interface OwnershipConflict extends FieldConflict {
  readonly key: string
  readonly kind: string
  readonly ref: ObjectRef
  readonly decision: ConflictDecision
}

export const keepsLiveValue = ({ decision }: OwnershipConflict): boolean => decision !== 'force'

/** Returns the plan's conflicts plus the fields that were left out of it, so the user can revise them. */
export function collectConflicts(
  { steps }: Plan,
  previous: readonly OwnershipConflict[],
): readonly OwnershipConflict[] {
  // The plan force-applies every field that it reports.
  const reported = steps.flatMap(({ ref, kind, conflicts, problem }) =>
    ref === null || problem !== undefined
      ? []
      : conflicts.map(conflict => ({
          ...conflict,
          kind,
          ref,
          key: `${refKey(ref)} ${conflict.field}`,
          decision: 'force' as const,
        })),
  )
  const excluded = previous.filter(keepsLiveValue)
  const byKey = new Map<string, OwnershipConflict>(
    [...excluded, ...reported].map(conflict => [conflict.key, conflict]),
  )
  return [...byKey.values()].sort((a, b) => (a.key < b.key ? -1 : 1))
}
