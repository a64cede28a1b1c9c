import type { FieldConflict, Plan } from '#shared/ipc/index.ts'
import { type ObjectRef, refKey } from '#shared/kube/index.ts'

/** `take` forces ownership. `leave` keeps the live value. `release` keeps it and also gives up ownership. */
export type Decision = 'take' | 'leave' | 'release'

/** A field owned by another field manager, and the user's resolution. */
export interface Contested extends FieldConflict {
  readonly key: string
  readonly kind: string
  readonly ref: ObjectRef
  readonly decision: Decision | null
}

/** Returns the plan's conflicts, plus those already left or released, so that the user can change them. */
export function contestedIn({ steps }: Plan, known: readonly Contested[]): readonly Contested[] {
  const decisions = new Map(known.map(({ key, decision }) => [key, decision]))
  const met = steps.flatMap(({ ref, kind, conflicts }) =>
    conflicts.flatMap(conflict => {
      if (ref === null) return []
      const key = `${refKey(ref)} ${conflict.field}`
      // The plan forces any conflict that it still reports, so only `take` counts as resolved.
      const decision = decisions.get(key) === 'take' ? ('take' as const) : null
      return [{ ...conflict, key, kind, ref, decision }]
    }),
  )
  const left = known.filter(({ decision }) => decision === 'leave' || decision === 'release')
  const all = new Map<string, Contested>([...left, ...met].map(one => [one.key, one]))
  return [...all.values()].sort((a, b) => (a.key < b.key ? -1 : 1))
}
