import type { PlanStep } from '#shared/ipc/index.ts'

/** Returns the steps to list in a review. Steps that only change field managers are listed if they fail. */
export function getListedSteps(steps: readonly PlanStep[]): readonly PlanStep[] {
  return steps.filter(step => !step.isOwnershipOnly || step.problem !== undefined)
}

/** The plan's only listed step, or null unless there is exactly one. */
export function getMainStep(steps: readonly PlanStep[]): PlanStep | null {
  const [first = null, ...rest] = getListedSteps(steps)
  return rest.length === 0 ? first : null
}

/** Maps each blocked step to the first rejected step that it depends on, directly or transitively. */
export function findBlockers(steps: readonly PlanStep[]): ReadonlyMap<number, PlanStep> {
  const rejected = new Map(steps.filter(step => step.problem !== undefined).map(step => [step.index, step]))
  const blockers = new Map<number, PlanStep>()
  // Steps are ordered after their dependencies.
  for (const { index, dependsOn, problem } of steps) {
    if (problem !== undefined) continue
    const blocker = dependsOn
      .map(dependency => rejected.get(dependency) ?? blockers.get(dependency))
      .find(dependency => dependency !== undefined)
    if (blocker !== undefined) blockers.set(index, blocker)
  }
  return blockers
}

/** Returns the indexes of steps that were accepted, are not blocked and change something. */
export function getSendableSteps(steps: readonly PlanStep[]): readonly number[] {
  const blockers = findBlockers(steps)
  return getListedSteps(steps)
    .filter(
      ({ index, problem, isUnchanged }) => problem === undefined && !isUnchanged && !blockers.has(index),
    )
    .map(({ index }) => index)
}

/**
 * Returns the steps to submit: the selected ones, plus those that cannot be sent, so that the results list
 * them and the user can retry them.
 */
export function getRunSteps(steps: readonly PlanStep[], selected: ReadonlySet<number>): readonly number[] {
  const sendable = new Set(getSendableSteps(steps))
  return steps.map(({ index }) => index).filter(index => selected.has(index) || !sendable.has(index))
}
