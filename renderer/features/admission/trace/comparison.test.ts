import { expect, it } from 'vitest'
import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'
import { comparedSteps, hasTraceChanged } from './comparison.ts'

const step = (part: Partial<TraceStep>): TraceStep => ({
  phase: 'validatingPolicy',
  kind: 'ValidatingAdmissionPolicy',
  name: 'p',
  binding: 'b',
  round: 0,
  outcome: 'passed',
  certainty: 'predicted',
  reason: '',
  ...part,
})
const seen = (part: Partial<TraceStep>) => step({ certainty: 'observed', ...part })
const status = (code: number) => ({ code, reason: '', message: '' })

it.each<[string, TraceStep, TraceStep, boolean]>([
  ['the same outcome matches', step({}), seen({}), false],
  ['a different outcome differs', step({}), seen({ outcome: 'denied' }), true],
  [
    'a different status code differs',
    step({ outcome: 'denied', status: status(422) }),
    seen({ outcome: 'denied', status: status(403) }),
    true,
  ],
  [
    'an unknown prediction never differs',
    step({ outcome: 'called', certainty: 'unknown' }),
    seen({ outcome: 'denied' }),
    false,
  ],
  ['an unobserved step never differs', step({}), step({ outcome: 'denied' }), false],
  ['an unpredicted step differs', step({}), seen({ binding: 'c', outcome: 'denied' }), true],
])('compares with the prediction: %s', (_, predicted, shown, differs) => {
  expect(comparedSteps([shown], [predicted])[0]?.differs).toBe(differs)
})

it('compares nothing before a dry run', () => {
  expect(comparedSteps([step({})], null)).toEqual([
    { index: 0, step: step({}), predicted: null, differs: false },
  ])
})

const way = (part: Partial<Trace>): Trace => ({
  verdict: 'allowed',
  status: null,
  steps: [step({})],
  warnings: [],
  auditAnnotations: {},
  objects: [],
  assumptions: [],
  gaps: [],
  wishes: [],
  ...part,
})

it.each<[string, Partial<Trace>, boolean]>([
  ['identical trace', {}, false],
  ['only the reason text differs', { steps: [step({ reason: 'in 3 s' })] }, false],
  ['different verdict', { verdict: 'denied' }, true],
  ['additional step', { steps: [step({}), step({ name: 'q' })] }, true],
  ['different outcome', { steps: [step({ outcome: 'denied' })] }, true],
  ['additional warning', { warnings: ['w'] }, true],
])('detects a changed trace: %s', (_what, part, isOther) => {
  expect(hasTraceChanged(way({}), way(part))).toBe(isOther)
  expect(hasTraceChanged(null, way(part))).toBe(false)
})
