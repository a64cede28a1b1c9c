import { describe, expect, it } from 'vitest'
import type { ExpressionTrace, TraceStep } from '#shared/apiserver/request/types.ts'
import { findPossibleDenial } from './possibleDenial.ts'

const step = (overrides: Partial<TraceStep>): TraceStep => ({
  phase: 'validatingPolicy',
  kind: 'ValidatingAdmissionPolicy',
  name: 'limits',
  round: 0,
  outcome: 'passed',
  certainty: 'predicted',
  reason: '',
  ...overrides,
})
const webhook = step({ phase: 'mutatingWebhook', webhook: 'w.x', outcome: 'called', certainty: 'unknown' })
const field = 'spec.validations[0].expression'
const denial = (comparison?: ExpressionTrace['comparison']): TraceStep =>
  step({
    outcome: 'denied',
    certainty: 'unknown',
    field,
    expressions: [
      { field, source: '', result: { type: 'value', text: 'false' }, ...(comparison && { comparison }) },
    ],
  })
const findDenial = (...steps: readonly TraceStep[]) => findPossibleDenial({ verdict: 'unknown', steps })

describe('findPossibleDenial', () => {
  it.each([
    [{ left: '70', operator: '<=', right: '12' }, '70 > 12'],
    [{ left: '7', operator: '>=', right: '9' }, '7 < 9'],
    [{ left: '"a"', operator: '==', right: '"b"' }, '"a" ≠ "b"'],
    [{ left: '1'.repeat(25), operator: '<', right: '2' }, null],
    [undefined, null],
  ])('formats the failed comparison %j as %j', (comparison, failedComparison) => {
    expect(findDenial(webhook, denial(comparison))).toMatchObject({ failedComparison, mutators: ['w.x'] })
  })

  it('lists each possible mutator once', () => {
    const policy = step({ phase: 'mutatingPolicy', name: 'p', outcome: 'unknown', certainty: 'unknown' })
    expect(findDenial(policy, webhook, { ...webhook, round: 1 }, denial())?.mutators).toEqual(['p', 'w.x'])
  })
})

it.each<[string, readonly TraceStep[]]>([
  ['no earlier mutation is unknown', [step({}), denial()]],
  ['the unknown mutation comes later', [denial(), webhook]],
  ['no step denies', [webhook, step({})]],
  ['the denial is certain', [webhook, { ...denial(), certainty: 'predicted' }]],
])('returns null if %s', (_name, steps) => {
  expect(findDenial(...steps)).toBeNull()
})
