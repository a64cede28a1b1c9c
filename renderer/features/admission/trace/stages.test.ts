import { expect, it } from 'vitest'
import type { Trace } from '#shared/apiserver/request/types.ts'
import { step, trace, webhook } from '#test/support/admission/trace.ts'
import { buildStages } from './stages.ts'

const summaries = (overrides: Partial<Trace>) =>
  buildStages(trace(overrides)).map(({ title, summary, tone }) => `${title}: ${summary} (tone: ${tone})`)

it('assigns built-in steps to the plugins, validation and quota stages', () => {
  const steps = [
    step({ phase: 'schema', outcome: 'mutated' }),
    step({ phase: 'builtIn', kind: 'LimitRanger' }),
    step({ phase: 'schema' }),
    step({ phase: 'builtIn', kind: 'PodSecurity' }),
    step(),
    step({ phase: 'builtIn', kind: 'ResourceQuota' }),
  ]
  expect(
    Object.fromEntries(buildStages(trace({ steps })).map(stage => [stage.id, stage.stepIndexes])),
  ).toEqual({
    authorization: [],
    plugins: [0, 1],
    mutatingPolicy: [],
    mutatingWebhook: [],
    validation: [2, 3],
    validatingPolicy: [4],
    validatingWebhook: [],
    quota: [5],
  })
})

it('summarizes a stage by its worst result', () => {
  const steps = [
    step({ phase: 'mutatingPolicy', outcome: 'notMatched' }),
    webhook('a', { outcome: 'passed' }),
    webhook('b'),
    step(),
    step({ outcome: 'denied' }),
    webhook('c', { phase: 'validatingWebhook', outcome: 'skipped', isNotReached: true }),
  ]
  expect(summaries({ steps })).toEqual([
    'Authorization: None (tone: null)',
    'Mutating policies: No match (tone: null)',
    'Mutating webhooks: 1 unknown (tone: unknown)',
    'Validation: None (tone: null)',
    'Validating policies: 1 denied (tone: bad)',
    'Validating webhooks: Not reached (tone: null)',
  ])
})

it('shows a stage whose configuration could not be listed as unknown', () => {
  const gaps = [{ kind: 'denied' as const, message: 'cannot list resource "validatingadmissionpolicies"' }]
  expect(summaries({ steps: [step()], gaps })).toContain('Validating policies: Not loaded (tone: unknown)')
})
