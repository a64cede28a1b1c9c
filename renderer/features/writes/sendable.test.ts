import { expect, it } from 'vitest'
import type { PlanStep } from '#shared/ipc/index.ts'
import { findBlockers, getRunSteps, getSendableSteps } from './sendable.ts'
import { selectSteps } from './useStepSelection.ts'

const step = (index: number, dependsOn: readonly number[], overrides: Partial<PlanStep> = {}): PlanStep => ({
  index,
  dependsOn,
  context: 'c',
  ref: null,
  kind: 'ConfigMap',
  title: `step ${index}`,
  method: 'PATCH',
  path: '/',
  body: '',
  live: null,
  result: null,
  changes: [],
  conflicts: [],
  immutableChanges: [],
  warnings: [],
  hasDryRun: true,
  isUnchanged: false,
  ...overrides,
})
const steps = [
  step(0, [], { problem: { kind: 'invalid', message: 'invalid name' } }),
  step(1, [0]),
  step(2, [1]),
  step(3, []),
  step(4, [3], { isUnchanged: true }),
]

it('blocks steps that depend on a rejected step, including transitively', () => {
  expect([...findBlockers(steps)].map(([index, blocker]) => [index, blocker.index])).toEqual([
    [1, 0],
    [2, 0],
  ])
  expect(getSendableSteps(steps)).toEqual([3])
})

it('excludes only deselected sendable steps from the run', () => {
  expect(getRunSteps(steps, new Set([3]))).toEqual([0, 1, 2, 3, 4])
  expect(getRunSteps(steps, new Set())).toEqual([0, 1, 2, 4])
})

it('keeps an object cleared through a plan that cannot send it, until it is selected again', () => {
  const plan = (overrides = {}) => ({ steps: [step(0, []), step(1, [], overrides)] }) as never
  const cleared = { ...selectSteps(plan(), null), selected: new Set([0]) }
  const failed = selectSteps(plan({ problem: { message: 'timeout' } }), cleared)
  const recovered = selectSteps(plan(), failed)
  expect([...recovered.selected]).toEqual([0])
  expect([...selectSteps(plan(), { ...recovered, selected: new Set([0, 1]) }).selected]).toEqual([0, 1])
})
