import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'

export const step = (overrides: Partial<TraceStep> = {}): TraceStep => ({
  phase: 'validatingPolicy',
  kind: 'ValidatingAdmissionPolicy',
  name: 'limits',
  round: 0,
  outcome: 'passed',
  certainty: 'predicted',
  reason: '',
  ...overrides,
})

export const webhook = (name: string, overrides: Partial<TraceStep> = {}): TraceStep =>
  step({
    phase: 'mutatingWebhook',
    kind: 'MutatingWebhookConfiguration',
    name: 'config',
    webhook: name,
    outcome: 'called',
    ...overrides,
  })

export const trace = (overrides: Partial<Trace> = {}): Trace => ({
  verdict: 'allowed',
  status: null,
  steps: [],
  warnings: [],
  auditAnnotations: {},
  objects: [],
  assumptions: [],
  gaps: [],
  dependencies: [],
  ...overrides,
})
