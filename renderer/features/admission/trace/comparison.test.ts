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
  ['does not flag the predicted outcome', step({}), observedStep({}), false],
  ['flags a different outcome', step({}), observedStep({ outcome: 'denied' }), true],
  [
    'flags a different status code',
    step({ outcome: 'denied', status: status(422) }),
    observedStep({ outcome: 'denied', status: status(403) }),
    true,
  ],
  [
    'does not flag a step whose prediction was unknown',
    step({ outcome: 'called', certainty: 'unknown' }),
    observedStep({ outcome: 'denied' }),
    false,
  ],
  ['does not flag an unobserved step', step({}), step({ outcome: 'denied' }), false],
  ['flags an unpredicted step', step({}), observedStep({ binding: 'c', outcome: 'denied' }), true],
])('compareSteps %s', (_, predicted, actual, differs) => {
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
  ['returns false for an identical trace', {}, false],
  ['ignores the reason text', { steps: [step({ reason: 'in 3 s' })] }, false],
  ['detects a different verdict', { verdict: 'denied' }, true],
  ['detects an additional step', { steps: [step({}), step({ name: 'q' })] }, true],
  ['detects a different outcome', { steps: [step({ outcome: 'denied' })] }, true],
  ['detects an additional warning', { warnings: ['w'] }, true],
])('hasTraceChanged %s', (_label, overrides, hasChanged) => {
  expect(hasTraceChanged(createTrace({}), createTrace(overrides))).toBe(hasChanged)
  expect(hasTraceChanged(null, createTrace(overrides))).toBe(false)
})
