import { expect, it } from 'vitest'
import type { Trace } from '#shared/apiserver/request/types.ts'
import { step, trace, webhook } from '#test/support/admission/trace.ts'
import { getStepTitle } from './steps.ts'
import { formatDryRunResult, getKindVerdict, getVerdict, type Verdict } from './verdict.ts'

const denial = step({ outcome: 'denied' })
const possibleDenial = step({ name: 'registries', outcome: 'denied', certainty: 'unknown' })
const deniedPod = trace({ verdict: 'denied', steps: [denial] })
const templateStep = step({ phase: 'schema', kind: 'PodTemplate', name: 'a', outcome: 'unknown' })
/** Formats a verdict as `tone | headline | cause | dependencies`, omitting empty parts. */
const summarize = ({ tone, headline, cause, dependencies }: Verdict) =>
  [tone, headline, cause && getStepTitle(cause), dependencies.map(getStepTitle).join()]
    .filter(Boolean)
    .join(' | ')

it.each<[string, Partial<Trace>]>([
  ['good | The Job is allowed', {}],
  ['warning | The Job is allowed with 2 warnings', { warnings: ['a', 'b'] }],
  [
    'unknown | The Job is allowed, but its validation was not checked',
    { steps: [step({ isUnmodeled: true })] },
  ],
  ['bad | The Job is denied | limits', { verdict: 'denied', steps: [possibleDenial, denial] }],
  ['bad | The Job is invalid | Schema', { verdict: 'denied', steps: [{ ...denial, phase: 'schema' }] }],
  [
    'bad | The request is forbidden | Authorization',
    { verdict: 'denied', steps: [{ ...denial, phase: 'authorization' }] },
  ],
  [
    'unknown | Unknown: depends on 2 webhooks | a,b',
    { verdict: 'unknown', steps: [webhook('a'), webhook('a', { round: 1 }), webhook('b')] },
  ],
  [
    'unknown | Unknown: depends on 2 steps | a,limits',
    { verdict: 'unknown', steps: [webhook('a'), step({ outcome: 'unknown' })] },
  ],
  [
    'unknown | The result cannot be predicted',
    { verdict: 'unknown', steps: [webhook('a', { isNotReached: true })] },
  ],
  [
    'unknown | The Job may be denied | registries | a',
    {
      verdict: 'unknown',
      steps: [webhook('a'), possibleDenial, webhook('b', { phase: 'validatingWebhook' })],
    },
  ],
  [
    'unknown | Incomplete: 1 resource not loaded',
    { verdict: 'incomplete', gaps: [{ kind: 'denied', message: '' }] },
  ],
  [
    'bad | The Job may be denied, and its Pods are denied | registries',
    { verdict: 'unknown', steps: [possibleDenial], pods: deniedPod },
  ],
  ['good | The Job and its Pods are allowed', { pods: trace() }],
  ['warning | The Job and its Pods are allowed', { pods: trace({ warnings: ['a'] }) }],
  ['bad | The Job is allowed, but its Pods are denied | limits', { pods: deniedPod }],
  [
    'unknown | The result for the Job is unknown, but its Pods are allowed | a',
    { verdict: 'unknown', steps: [webhook('a')], pods: trace() },
  ],
  [
    'unknown | The result for the Job is unknown, and its Pods may be denied | registries | a',
    {
      verdict: 'unknown',
      steps: [webhook('a')],
      pods: trace({ verdict: 'unknown', steps: [templateStep, possibleDenial] }),
    },
  ],
])('returns the verdict "%s"', (expected, overrides) => {
  expect(summarize(getVerdict(trace(overrides), 'Job'))).toBe(expected)
})

it('reports a kind-only trace as unknown and counts each policy once', () => {
  const steps = [step({ binding: 'a' }), step({ binding: 'b' }), webhook('w', { outcome: 'notMatched' })]
  expect(summarize(getKindVerdict(trace({ steps }), 'Pod'))).toBe(
    'unknown | 1 policy and 0 webhooks can match this Pod request',
  )
  const gaps = [{ kind: 'denied' as const, message: 'cannot list' }]
  expect(getKindVerdict(trace({ verdict: 'incomplete', gaps }), 'Pod').headline).toMatch(/^Incomplete/)
})

it('does not count an engine rule and its generated policy twice', () => {
  const rule = (name: string, outcome: 'unknown' | 'notMatched' = 'unknown') =>
    webhook('w', {
      outcome,
      origin: { engine: 'kyverno', kind: 'ClusterPolicy', namespace: '', name: 'p', rule: name, field: '' },
    })
  const engineWebhook = webhook('w', { children: [rule('a'), rule('b'), rule('c', 'notMatched')] })
  const generated = step({ ...rule('a'), phase: 'validatingPolicy', name: 'cpol-p' })
  expect(getKindVerdict(trace({ steps: [engineWebhook] }), 'Pod').headline).toBe(
    '2 policy engine rules and 1 webhook can match this Pod request',
  )
  expect(getKindVerdict(trace({ steps: [step(), generated, engineWebhook] }), 'Pod').headline).toBe(
    '1 policy, 2 policy engine rules and 1 webhook can match this Pod request',
  )
})

it.each<[boolean, string[], Trace['verdict'], string]>([
  [true, [], 'allowed', 'Dry run: allowed, as predicted.'],
  [true, [], 'unknown', 'Dry run: allowed.'],
  [false, [], 'denied', 'Dry run: denied (422 Invalid), as predicted.'],
  [false, ['x'], 'allowed', 'Dry run: denied (422 Invalid), with 1 difference from the prediction.'],
])(
  'formats a dry run result (allowed: %s, differences: %j, predicted: %s)',
  (allowed, differences, verdict, text) => {
    expect(formatDryRunResult({ allowed, code: 422, reason: 'Invalid', differences }, verdict)).toBe(text)
  },
)
