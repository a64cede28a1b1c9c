import { useState } from 'react'
import type { Plan, PlanStep } from '#shared/ipc/index.ts'
import { refKey } from '#shared/kube/index.ts'
import { getSendableSteps } from './sendable.ts'

export interface StepSelection {
  /** Indices of the steps that will be sent. */
  readonly selected: ReadonlySet<number>
  readonly onChange: (selected: ReadonlySet<number>) => void
}

interface SelectionState {
  readonly plan: Plan
  readonly selected: ReadonlySet<number>
  /** The cleared objects that this plan cannot send, for example because their dry run failed. */
  readonly clearedEarlier: readonly string[]
}

/** The steps to send. If the plan is made again, which can shift its steps, cleared objects stay cleared. */
export function useStepSelection(plan: Plan): StepSelection {
  const [stored, setState] = useState(() => selectSteps(plan, null))
  const state = stored.plan === plan ? stored : selectSteps(plan, stored)
  if (state !== stored) setState(state)
  return { selected: state.selected, onChange: selected => setState({ ...state, selected }) }
}

/** Selects every step that can be sent, except for the objects that were cleared in an earlier plan. */
export function selectSteps(plan: Plan, previous: SelectionState | null): SelectionState {
  const cleared = new Set(
    previous && [...previous.clearedEarlier, ...getClearedObjects(previous.plan, previous.selected)],
  )
  const sendable = getSendableSteps(plan.steps)
  const sendableKeys = new Set(sendable.map(index => getObjectKey(plan.steps[index])))
  return {
    plan,
    selected: new Set(sendable.filter(index => !cleared.has(getObjectKey(plan.steps[index])))),
    clearedEarlier: [...cleared].filter(key => !sendableKeys.has(key)),
  }
}

/** The `refKey` of each object whose steps could be sent, but are all cleared. */
export function getClearedObjects({ steps }: Plan, selected: ReadonlySet<number>): ReadonlySet<string> {
  const selectedKeys = new Set([...selected].map(index => getObjectKey(steps[index])))
  const keys = getSendableSteps(steps).map(index => getObjectKey(steps[index]))
  return new Set(keys.filter(key => !selectedKeys.has(key)))
}

const getObjectKey = (step: PlanStep | undefined): string =>
  step?.ref ? refKey(step.ref) : (step?.title ?? '')
