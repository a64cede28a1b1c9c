import type { FieldConflict, Plan } from '#shared/ipc/index.ts'
import { type ObjectRef, refKey } from '#shared/kube/index.ts'

/** `take`: from its managers; `leave`: to them, with their value; `release`: the same, and gatehouse manages it no longer. */
export type Decision = 'take' | 'leave' | 'release'

/** A field of one object that others manage, and what is to be done about it. */
export interface Contested extends FieldConflict {
  readonly key: string
  readonly kind: string
  readonly ref: ObjectRef
  readonly decision: Decision | null
}

/** The conflicts of a plan, and those that it lacks because they were left to others: that can be decided anew. */
export function contestedIn({ steps }: Plan, known: readonly Contested[]): readonly Contested[] {
  const decisions = new Map(known.map(({ key, decision }) => [key, decision]))
  const met = steps.flatMap(({ ref, kind, conflicts }) =>
    conflicts.flatMap(conflict => {
      if (ref === null) return []
      const key = `${refKey(ref)} ${conflict.field}`
      // The plan takes whatever it still meets, so that nothing else counts as decided.
      const decision = decisions.get(key) === 'take' ? ('take' as const) : null
      return [{ ...conflict, key, kind, ref, decision }]
    }),
  )
  const left = known.filter(({ decision }) => decision === 'leave' || decision === 'release')
  const all = new Map<string, Contested>([...left, ...met].map(one => [one.key, one]))
  return [...all.values()].sort((a, b) => (a.key < b.key ? -1 : 1))
}
