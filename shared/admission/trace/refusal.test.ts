import { describe, expect, it } from 'vitest'
import type { ExpressionTrace, TraceStep } from '#shared/apiserver/request/types.ts'
import { openRefusal } from './refusal.ts'

const step = (part: Partial<TraceStep>): TraceStep => ({
  phase: 'validatingPolicy',
  kind: 'ValidatingAdmissionPolicy',
  name: 'limits',
  round: 0,
  outcome: 'passed',
  certainty: 'predicted',
  reason: '',
  ...part,
})
const webhook = step({ phase: 'mutatingWebhook', webhook: 'w.x', outcome: 'called', certainty: 'unknown' })
const field = 'spec.validations[0].expression'
const refusal = (comparison?: ExpressionTrace['comparison']): TraceStep =>
  step({
    outcome: 'denied',
    certainty: 'unknown',
    field,
    expressions: [
      { field, source: '', result: { type: 'value', text: 'false' }, ...(comparison && { comparison }) },
    ],
  })
const of = (...steps: readonly TraceStep[]) => openRefusal({ verdict: 'unknown', steps })

describe('findPossibleDenial', () => {
  it.each([
    [{ left: '70', operator: '<=', right: '12' }, '70 > 12'],
    [{ left: '7', operator: '>=', right: '9' }, '7 < 9'],
    [{ left: '"a"', operator: '==', right: '"b"' }, '"a" ≠ "b"'],
    [{ left: '1'.repeat(25), operator: '<', right: '2' }, null],
    [undefined, null],
  ])('shows the values of %j', (comparison, values) => {
    expect(of(webhook, refusal(comparison))).toMatchObject({ values, unless: ['w.x'] })
  })

  it('lists each possible mutator once', () => {
    const policy = step({ phase: 'mutatingPolicy', name: 'p', outcome: 'unknown', certainty: 'unknown' })
    expect(of(policy, webhook, { ...webhook, round: 1 }, refusal())?.unless).toEqual(['p', 'w.x'])
  })
})

it.each<[string, readonly TraceStep[]]>([
  ['no earlier mutation is unknown', [step({}), refusal()]],
  ['the unknown mutation comes later', [refusal(), webhook]],
  ['no step denies', [webhook, step({})]],
  ['the denial is certain', [webhook, { ...refusal(), certainty: 'predicted' }]],
])('returns null if %s', (_name, steps) => {
  expect(of(...steps)).toBeNull()
})
