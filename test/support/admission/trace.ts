import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'

export const step = (part: Partial<TraceStep> = {}): TraceStep => ({
  phase: 'validatingPolicy',
  kind: 'ValidatingAdmissionPolicy',
  name: 'limits',
  round: 0,
  outcome: 'passed',
  certainty: 'predicted',
  reason: '',
  ...part,
})

export const webhook = (name: string, part: Partial<TraceStep> = {}): TraceStep =>
  step({
    phase: 'mutatingWebhook',
    kind: 'MutatingWebhookConfiguration',
    name: 'config',
    webhook: name,
    outcome: 'called',
    ...part,
  })

export const trace = (part: Partial<Trace> = {}): Trace => ({
  verdict: 'allowed',
  status: null,
  steps: [],
  warnings: [],
  auditAnnotations: {},
  objects: [],
  assumptions: [],
  gaps: [],
  wishes: [],
  ...part,
})
