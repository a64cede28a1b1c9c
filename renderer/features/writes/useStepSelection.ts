import { useState } from 'react'
import type { Plan, PlanStep } from '#shared/ipc/index.ts'
import { refKey } from '#shared/kube/index.ts'
import { getSendableSteps } from './sendable.ts'

export interface StepSelection {
  /** Indices of the steps that will be sent. */
  readonly selected: ReadonlySet<number>
  readonly onChange: (selected: ReadonlySet<number>) => void
}

/** The steps to send. If the plan is made again, which can shift its steps, cleared objects stay cleared. */
export function useStepSelection(plan: Plan): StepSelection {
  const [state, setState] = useState(() => ({
    plan,
    selected: new Set(getSendableSteps(plan.steps)) as ReadonlySet<number>,
  }))
  const onChange = (selected: ReadonlySet<number>): void => setState({ plan, selected })
  if (state.plan === plan) return { selected: state.selected, onChange }
  const cleared = getClearedObjects(state.plan, state.selected)
  const selected = new Set(
    getSendableSteps(plan.steps).filter(index => !cleared.has(getObjectKey(plan.steps[index]))),
  )
  onChange(selected)
  return { selected, onChange }
}

/** The `refKey` of each object whose steps could be sent, but are all cleared. */
export function getClearedObjects({ steps }: Plan, selected: ReadonlySet<number>): ReadonlySet<string> {
  const selectedKeys = new Set([...selected].map(index => getObjectKey(steps[index])))
  const keys = getSendableSteps(steps).map(index => getObjectKey(steps[index]))
  return new Set(keys.filter(key => !selectedKeys.has(key)))
}

const getObjectKey = (step: PlanStep | undefined): string =>
  step?.ref ? refKey(step.ref) : (step?.title ?? '')
