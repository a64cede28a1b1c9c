import { expect, it } from 'vitest'
import type { TraceStep } from '#shared/apiserver/request/types.ts'
import { step, webhook } from '#test/support/admission/trace.ts'
import { compareSteps } from './comparison.ts'
import { groupSteps } from './stepGroups.ts'
import { describeAccessSource, getOutcomeLabel, getStepState, stateTones } from './steps.ts'

it.each<[Partial<TraceStep>, string | null, string]>([
  [{ outcome: 'denied' }, 'bad', 'denied'],
  [{ outcome: 'denied', certainty: 'unknown' }, 'unknown', 'may deny'],
  [{ outcome: 'called' }, 'unknown', 'response unknown'],
  [{ outcome: 'error' }, 'warning', 'error ignored'],
  [{ outcome: 'mutated' }, 'good', 'changed'],
  [{ outcome: 'skipped', isNotReached: true }, null, 'not reached'],
])('gives the step %j the tone %s and the label "%s"', (overrides, tone, label) => {
  expect([stateTones[getStepState(step(overrides))], getOutcomeLabel(step(overrides))]).toEqual([tone, label])
})

it('reports the source of an authorization result', () => {
  const describeSource = (overrides: Partial<TraceStep>) =>
    describeAccessSource(step({ access: { user: 'jane' }, ...overrides }))
  expect(describeSource({ kind: 'SubjectAccessReview' })).toBe('access review')
  expect(describeSource({ kind: 'ClusterRoleBinding' })).toBe('RBAC rules')
  expect(describeSource({ kind: 'RBAC', outcome: 'unknown' })).toBe('RBAC rules unavailable')
})

const steps = [
  step({ phase: 'authorization' }),
  webhook('a'),
  webhook('b', { outcome: 'notMatched' }),
  step({ name: 'passes' }),
  step({ outcome: 'denied' }),
]

it.each([
  [false, ['Denied by', 'Unknown', '2 passed (folded)', '1 did not match (folded)']],
  [
    true,
    [
      'Denied by',
      'Mutating webhooks',
      'Validating policies',
      '1 built-in (folded)',
      '1 did not match (folded)',
    ],
  ],
])('lists the denying step first and folds irrelevant steps when isKindOnly is %s', (isKindOnly, titles) => {
  const groups = groupSteps(compareSteps(steps, null), isKindOnly)
  expect(groups.map(({ title, isCollapsed }) => (isCollapsed ? `${title} (folded)` : title))).toEqual(titles)
})

it('does not fold a passed step that contradicts its prediction', () => {
  const compared = compareSteps([step({ certainty: 'observed' })], [step({ outcome: 'denied' })])
  expect(groupSteps(compared, false)).toMatchObject([{ id: 'differs', isCollapsed: false }])
})
