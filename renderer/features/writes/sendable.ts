import type { PlanStep } from '#shared/ipc/index.ts'

/** Returns the steps to list in a review. Ownership-only steps are listed only if they fail. */
export function listedSteps(steps: readonly PlanStep[]): readonly PlanStep[] {
  return steps.filter(step => !step.isOwnershipOnly || step.problem !== undefined)
}

/** The only step of a plan that changes values, or null if there are several. */
export function mainStepOf(steps: readonly PlanStep[]): PlanStep | null {
  const [first = null, ...rest] = listedSteps(steps)
  return rest.length === 0 ? first : null
}

/** Maps each blocked step to the first rejected step that it depends on, directly or transitively. */
export function heldBy(steps: readonly PlanStep[]): ReadonlyMap<number, PlanStep> {
  const refused = new Map(steps.filter(step => step.problem !== undefined).map(step => [step.index, step]))
  const held = new Map<number, PlanStep>()
  // Steps are ordered after their dependencies.
  for (const { index, after, problem } of steps) {
    if (problem !== undefined) continue
    const by = after.map(each => refused.get(each) ?? held.get(each)).find(each => each !== undefined)
    if (by !== undefined) held.set(index, by)
  }
  return held
}

/** Returns the indexes of steps that were accepted, are not blocked and change something. */
export function sendableOf(steps: readonly PlanStep[]): readonly number[] {
  const held = heldBy(steps)
  return listedSteps(steps)
    .filter(({ index, problem, isUnchanged }) => problem === undefined && !isUnchanged && !held.has(index))
    .map(({ index }) => index)
}

/** Includes unsendable steps as well as the selected ones, so that the run can report and retry them. */
export function sentOf(steps: readonly PlanStep[], chosen: ReadonlySet<number>): readonly number[] {
  const sendable = new Set(sendableOf(steps))
  return steps.map(({ index }) => index).filter(index => chosen.has(index) || !sendable.has(index))
}
