import { expect, it } from 'vitest'
import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'
import { compareSteps, hasTraceChanged } from './comparison.ts'

const step = (overrides: Partial<TraceStep>): TraceStep => ({
  phase: 'validatingPolicy',
  kind: 'ValidatingAdmissionPolicy',
  name: 'p',
  binding: 'b',
  round: 0,
  outcome: 'passed',
  certainty: 'predicted',
  reason: '',
  ...overrides,
})
const observedStep = (overrides: Partial<TraceStep>) => step({ certainty: 'observed', ...overrides })
const status = (code: number) => ({ code, reason: '', message: '' })

it.each<[string, TraceStep, TraceStep, boolean]>([
  ['the same outcome matches', step({}), observedStep({}), false],
  ['a different outcome differs', step({}), observedStep({ outcome: 'denied' }), true],
  [
    'a different status code differs',
    step({ outcome: 'denied', status: status(422) }),
    observedStep({ outcome: 'denied', status: status(403) }),
    true,
  ],
  [
    'an unknown prediction never differs',
    step({ outcome: 'called', certainty: 'unknown' }),
    observedStep({ outcome: 'denied' }),
    false,
  ],
  ['an unobserved step never differs', step({}), step({ outcome: 'denied' }), false],
  ['an unpredicted step differs', step({}), observedStep({ binding: 'c', outcome: 'denied' }), true],
])('compares with the prediction: %s', (_, predicted, actual, differs) => {
  expect(compareSteps([actual], [predicted])[0]?.differs).toBe(differs)
})

it('compares nothing before a dry run', () => {
  expect(compareSteps([step({})], null)).toEqual([
    { index: 0, step: step({}), predicted: null, differs: false },
  ])
})

const createTrace = (overrides: Partial<Trace>): Trace => ({
  verdict: 'allowed',
  status: null,
  steps: [step({})],
  warnings: [],
  auditAnnotations: {},
  objects: [],
  assumptions: [],
  gaps: [],
  dependencies: [],
  ...overrides,
})

it.each<[string, Partial<Trace>, boolean]>([
  ['identical trace', {}, false],
  ['only the reason text differs', { steps: [step({ reason: 'in 3 s' })] }, false],
  ['different verdict', { verdict: 'denied' }, true],
  ['additional step', { steps: [step({}), step({ name: 'q' })] }, true],
  ['different outcome', { steps: [step({ outcome: 'denied' })] }, true],
  ['additional warning', { warnings: ['w'] }, true],
])('detects a changed trace: %s', (_label, overrides, hasChanged) => {
  expect(hasTraceChanged(createTrace({}), createTrace(overrides))).toBe(hasChanged)
  expect(hasTraceChanged(null, createTrace(overrides))).toBe(false)
})
