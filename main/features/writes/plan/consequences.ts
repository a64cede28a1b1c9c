import type { Consequence } from '#shared/ipc/index.ts'
import type { PlannedStep } from './step.ts'

export type Effect = Pick<Consequence, 'severity' | 'text' | 'revert'>

const maxRefs = 20

/** Merges step effects with the same text into one `Consequence` that lists the affected objects. */
export function groupEffects(
  steps: readonly PlannedStep[],
  effectsOf: (step: PlannedStep) => readonly Effect[],
): readonly Consequence[] {
  const effects = steps.flatMap(planned => {
    const { kind, ref, problem, isUnchanged, isOwnershipOnly } = planned.step
    if (ref === null || problem !== undefined || isUnchanged || isOwnershipOnly) return []
    return effectsOf(planned).map(effect => ({ ...effect, target: { kind, ref } }))
  })
  return [...Map.groupBy(effects, ({ text }) => text)].map(([text, group]) => ({
    severity: group[0]?.severity ?? 'info',
    text,
    ...(group[0]?.revert && { revert: group[0].revert }),
    refs: group.slice(0, maxRefs).map(({ target }) => target),
    total: group.length,
  }))
}
