import { describe, expect, it } from 'vitest'
import { attributeDenial, attributeWarning } from '#shared/admission/trace/attribution.ts'
import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'
import type { DryRunResponse } from './dryRun.ts'
import { mergeDryRun } from './mergeDryRun.ts'

const step = (overrides: Partial<TraceStep>): TraceStep => ({
  phase: 'validatingPolicy',
  kind: 'ValidatingAdmissionPolicy',
  name: 'p',
  round: 0,
  outcome: 'passed',
  certainty: 'predicted',
  reason: 'r',
  ...overrides,
})
const webhookStep = (webhook: string, phase: 'mutatingWebhook' | 'validatingWebhook' = 'mutatingWebhook') =>
  step({ phase, kind: 'WebhookConfiguration', name: 'c', webhook, outcome: 'called', certainty: 'unknown' })

const trace = (steps: readonly TraceStep[], overrides: Partial<Trace> = {}): Trace => ({
  verdict: 'allowed',
  status: null,
  steps,
  warnings: [],
  auditAnnotations: {},
  objects: [{ kind: 'ConfigMap', metadata: { name: 'x' }, data: { a: '1' } }],
  assumptions: [],
  gaps: [],
  dependencies: [],
  ...overrides,
})

const response = (overrides: Partial<DryRunResponse> = {}): DryRunResponse => ({
  allowed: true,
  code: 201,
  reason: '',
  message: '',
  warnings: [],
  object: { kind: 'ConfigMap', metadata: { name: 'x', uid: 'u', managedFields: [] }, data: { a: '1' } },
  durationMs: 1,
  ...overrides,
})
const denial = (message: string, code = 403) =>
  response({ allowed: false, code, reason: 'Forbidden', message, object: null })

describe('denial attribution', () => {
  it.each([
    ['admission webhook "a.b.c" denied the request: missing label', 403, { webhook: 'a.b.c' }],
    ['admission webhook "a.b.c" denied the request without explanation', 400, { webhook: 'a.b.c' }],
    [
      'Internal error occurred: failed calling webhook "a.b.c": failed to call webhook: Post',
      500,
      { webhook: 'a.b.c' },
    ],
    ['admission webhook "a.b.c" does not support dry run', 400, { webhook: 'a.b.c' }],
    [
      `pods "x" is forbidden: ValidatingAdmissionPolicy 'p' with binding 'b' denied request: missing label`,
      422,
      { phase: 'validatingPolicy', name: 'p', binding: 'b' },
    ],
    [
      `pods "x" is forbidden: ValidatingAdmissionPolicy 'p' denied request: failed to configure policy: x`,
      422,
      { name: 'p' },
    ],
    [
      `policy 'p' with binding 'b' denied request: x`,
      403,
      { phase: 'mutatingPolicy', name: 'p', binding: 'b' },
    ],
    [
      'pods "x" is forbidden: exceeded quota: q, requested: cpu=9, used: cpu=0, limited: cpu=1',
      403,
      { kind: 'ResourceQuota', name: 'q' },
    ],
    ['pods "x" is forbidden: violates PodSecurity "restricted:latest": y', 403, { kind: 'PodSecurity' }],
    [
      'pods "x" is forbidden: maximum cpu usage per Container is 1, but limit is 2',
      403,
      { kind: 'LimitRanger' },
    ],
    [
      'pods "x" is forbidden: error looking up service account a/b: serviceaccount "b" not found',
      403,
      { kind: 'ServiceAccount' },
    ],
    ['pods "x" is forbidden: no PriorityClass with name y was found', 403, { kind: 'Priority' }],
    ['namespaces "absent" not found', 404, { kind: 'NamespaceLifecycle' }],
    [
      'pods is forbidden: User "u" cannot create resource "pods" in API group ""',
      403,
      { phase: 'authorization' },
    ],
    ['Deployment.apps "x" is invalid: spec.selector: Required value', 422, { phase: 'schema' }],
  ])('attributes the message: %s', (message, code, expected) => {
    expect(attributeDenial(message, code)).toMatchObject(expected)
  })

  it('returns null for an unrecognized message', () => {
    expect(attributeDenial('configmaps "x" already exists', 409)).toBeNull()
    expect(attributeWarning('unrelated warning')).toBeNull()
  })
})

it('confirms a correct prediction of an allowed request', () => {
  const { trace: result, differences } = mergeDryRun(trace([step({})]), response())
  expect(differences).toEqual([])
  expect(result).toMatchObject({ verdict: 'allowed', steps: [{ outcome: 'passed', certainty: 'observed' }] })
})

it('attributes a change to the only called mutating webhook', () => {
  const object = { kind: 'ConfigMap', metadata: { name: 'x' }, data: { a: '2' } }
  const { trace: result, differences } = mergeDryRun(
    trace([webhookStep('one')], { verdict: 'unknown' }),
    response({ object }),
  )
  expect(differences).toEqual([])
  expect(result.steps[0]).toMatchObject({
    outcome: 'mutated',
    certainty: 'observed',
    change: { before: 0, after: 1 },
  })
  expect(result.steps[0]?.reason).toContain('data.a')
  expect(result.objects.at(-1)).toEqual(object)
})

it('lists all candidates when several webhooks could have made a change', () => {
  const object = { kind: 'ConfigMap', metadata: { name: 'x' }, data: { a: '2' } }
  const { trace: result } = mergeDryRun(trace([webhookStep('one'), webhookStep('two')]), response({ object }))
  expect(result.steps.map(({ outcome }) => outcome)).toEqual(['passed', 'passed'])
  expect(result.steps[1]?.reason).toMatch(/At least one of one, two changed data\.a/)
  expect(result.steps[1]?.change?.candidates).toEqual(['one', 'two'])
})

it('ignores server-assigned metadata', () => {
  const metadata = { name: 'x', uid: 'u', creationTimestamp: 'now', generation: 1, managedFields: [] }
  const object = { kind: 'ConfigMap', metadata, data: { a: '2' } }
  const { trace: result } = mergeDryRun(trace([webhookStep('one')]), response({ object }))
  expect(result.objects.at(-1)).toEqual({ kind: 'ConfigMap', metadata: { name: 'x' }, data: { a: '2' } })
})

it('reports an unexplained change as a difference', () => {
  const object = { kind: 'ConfigMap', metadata: { name: 'x' }, data: { a: '2' } }
  const { differences } = mergeDryRun(trace([step({})]), response({ object }))
  expect(differences).toEqual([expect.stringContaining('data.a')])
})

it('ignores random name suffixes', () => {
  const podWithVolume = (name: string) => ({
    kind: 'Pod',
    metadata: { name: 'x' },
    spec: { volumes: [{ name }] },
  })
  const predicted = trace([step({})], { objects: [podWithVolume('token-xxxxx')] })
  expect(mergeDryRun(predicted, response({ object: podWithVolume('token-b4n2z') })).differences).toEqual([])
  expect(mergeDryRun(predicted, response({ object: podWithVolume('other-b4n2z') })).differences).toHaveLength(
    1,
  )
})

it('marks steps before a denial as passed and later steps as not reached', () => {
  const steps = [webhookStep('one'), webhookStep('two'), step({})]
  const { trace: result, differences } = mergeDryRun(
    trace(steps, { verdict: 'unknown' }),
    denial('admission webhook "two" denied the request: missing label'),
  )
  expect(differences).toEqual([])
  expect(result).toMatchObject({
    verdict: 'denied',
    status: { code: 403 },
    steps: [
      { outcome: 'passed', certainty: 'observed' },
      { outcome: 'denied', certainty: 'observed', status: { code: 403 } },
      { isNotReached: true },
    ],
  })
})

it.each([
  [
    'a different step denies',
    { verdict: 'denied' as const },
    step({ outcome: 'denied' }),
    denial('violates PodSecurity "x"'),
    /denied by PodSecurity, but Gatehouse predicted a denial by /,
  ],
  [
    'a denial is unexpected',
    {},
    step({}),
    denial(`ValidatingAdmissionPolicy 'p' with binding 'b' denied request: missing label`),
    /predicted that the request would be allowed/,
  ],
  [
    'a predicted denial does not occur',
    { verdict: 'denied' as const },
    step({ outcome: 'denied' }),
    response(),
    /predicted a denial/,
  ],
  [
    'the server does not warn',
    { warnings: ['w'] },
    step({}),
    response(),
    /Predicted warning not returned: w/,
  ],
  ['the server warns', {}, step({}), response({ warnings: ['new'] }), /Unexpected warning: new/],
])('reports a difference when %s', (_name, overrides, singleStep, dryRunResponse, expected) => {
  const { differences } = mergeDryRun(trace([singleStep], overrides), dryRunResponse)
  expect(differences.join(' ')).toMatch(expected)
})

it('attributes a policy warning to its step', () => {
  const warning = `Validation failed for ValidatingAdmissionPolicy 'p' with binding 'b': too many replicas`
  const { trace: result, differences } = mergeDryRun(
    trace([step({ binding: 'b', outcome: 'unknown' })]),
    response({ warnings: [warning] }),
  )
  expect(result.steps[0]).toMatchObject({ outcome: 'warned', certainty: 'observed' })
  expect(differences).toEqual([])
})

it('removes the dry run hint from an observed webhook', () => {
  const matchReason = 'Matches rules[0] (pods).'
  const reason = `${matchReason} Run a dry run to see the webhook’s response.`
  const [first] = mergeDryRun(
    trace([{ ...webhookStep('one'), reason, matchReason }], { verdict: 'unknown' }),
    response(),
  ).trace.steps
  expect(first?.reason).toBe('Passed. The API server allowed the request. Matches rules[0] (pods).')
})

it('notes that an ignored failure or a non-match also looks like a pass', () => {
  const failOpen = { ...webhookStep('one'), failurePolicy: 'Ignore' }
  expect(mergeDryRun(trace([failOpen]), response()).trace.steps[0]?.reason).toMatch(
    /, or the call failed and was ignored/,
  )
  const unknown = step({ outcome: 'unknown', certainty: 'unknown' })
  expect(mergeDryRun(trace([unknown]), response()).trace.steps[0]?.reason).toMatch(
    /either passed or did not match/,
  )
})

it('marks an ignored evaluation error as observed', () => {
  const failing = step({ outcome: 'error', certainty: 'unknown', reason: 'Evaluation failed.' })
  expect(mergeDryRun(trace([failing]), response()).trace.steps[0]).toMatchObject({
    outcome: 'error',
    certainty: 'observed',
    reason: 'Evaluation failed. The API server allowed the request.',
  })
})

describe('a denial by a binding with several parameters', () => {
  const denialMessage = `ValidatingAdmissionPolicy 'p' with binding 'b' denied request: missing label`
  const status = { code: 422, reason: 'Invalid', message: denialMessage }
  const paramStep = (param: string, overrides: Partial<TraceStep> = {}) =>
    step({ binding: 'b', param, ...overrides })
  const mergeDenial = (steps: readonly TraceStep[]) =>
    mergeDryRun(trace(steps, { verdict: 'unknown' }), denial(denialMessage, 422)).trace.steps

  it('prefers the step that predicted the same message', () => {
    const steps = mergeDenial([
      paramStep('a'),
      paramStep('b', { outcome: 'denied', status: { ...status, message: 'other' } }),
      paramStep('c', { outcome: 'denied', status }),
    ])
    expect(steps.map(({ outcome, certainty }) => `${outcome} ${certainty}`)).toEqual([
      'passed predicted',
      'denied predicted',
      'denied observed',
    ])
  })

  it('falls back to the step with an unknown outcome', () => {
    const steps = mergeDenial([paramStep('a'), paramStep('b', { outcome: 'unknown', certainty: 'unknown' })])
    expect(steps.map(({ outcome, certainty }) => `${outcome} ${certainty}`)).toEqual([
      'passed predicted',
      'denied observed',
    ])
  })

  it('adds a separate step if the parameter is ambiguous', () => {
    const steps = mergeDenial([
      paramStep('a'),
      paramStep('b'),
      step({ name: 'q', phase: 'validatingWebhook', webhook: 'w', outcome: 'called' }),
    ])
    expect(steps.map(({ outcome }) => outcome)).toEqual(['passed', 'passed', 'called', 'denied'])
    expect(steps[2]).toMatchObject({ isNotReached: true })
    expect(steps[3]).toMatchObject({
      name: 'p',
      binding: 'b',
      certainty: 'observed',
      status: { message: denialMessage },
    })
  })
})

describe('denial messages', () => {
  const denialMessage = `ValidatingAdmissionPolicy 'p' with binding 'b' denied request: missing label`
  const deniedStep = (message: string) =>
    step({
      binding: 'b',
      outcome: 'denied',
      certainty: 'unknown',
      status: { code: 422, reason: 'Invalid', message },
    })

  it('reports no difference if the message matches, even with an unknown verdict', () => {
    expect(
      mergeDryRun(trace([deniedStep(denialMessage)], { verdict: 'unknown' }), denial(denialMessage, 422))
        .differences,
    ).toEqual([])
  })

  it('reports both messages if they differ', () => {
    const { differences } = mergeDryRun(
      trace([deniedStep('other message')], { verdict: 'unknown' }),
      denial(denialMessage, 422),
    )
    expect(differences).toEqual([
      `The denial message differs. API server: ${denialMessage} Predicted: other message`,
    ])
  })

  it('ignores the network error at the end of a failed call', () => {
    const callError = (cause: string) =>
      `failed calling webhook "w": failed to call webhook: Post "https://w.a.svc:443/?timeout=1s": ${cause}`
    const failedCallStep = {
      ...webhookStep('w'),
      outcome: 'denied' as const,
      certainty: 'predicted' as const,
      status: { code: 500, reason: '', message: callError('no endpoints') },
    }
    const { differences } = mergeDryRun(
      trace([failedCallStep], { verdict: 'denied', status: failedCallStep.status }),
      denial(callError('connection refused'), 500),
    )
    expect(differences).toEqual([])
  })
})

it('clears isNotReached on steps that the dry run reached', () => {
  const first = step({ name: 'q', phase: 'builtIn', kind: 'ResourceQuota', outcome: 'denied' })
  const later = step({ outcome: 'skipped', isNotReached: true, binding: 'b' })
  const steps = [first, later]
  const allowed = mergeDryRun(trace(steps, { verdict: 'denied' }), response())
  expect(allowed.trace.steps.map(item => [item.outcome, item.isNotReached ?? false])).toEqual([
    ['passed', false],
    ['passed', false],
  ])
  const denialMessage = `ValidatingAdmissionPolicy 'p' with binding 'b' denied request: missing label`
  const denied = mergeDryRun(trace(steps, { verdict: 'denied' }), denial(denialMessage, 422))
  expect(denied.trace.steps).toMatchObject([
    { outcome: 'passed', certainty: 'observed' },
    { outcome: 'denied', certainty: 'observed', status: { message: denialMessage } },
  ])
})

describe('policy warnings', () => {
  const warning = `Validation failed for ValidatingAdmissionPolicy 'p' with binding 'b': too many replicas`
  const limitsDenial = `ValidatingAdmissionPolicy 'limits' with binding 'l' denied request: missing label`
  const limitsStep = step({ name: 'limits', binding: 'l', outcome: 'denied', certainty: 'unknown' })

  it.each<[string, Partial<TraceStep>]>([
    ['predicted', { outcome: 'warned' }],
    ['unknown', { outcome: 'unknown', certainty: 'unknown' }],
    ['predicted to be skipped', { outcome: 'skipped', isNotReached: true }],
  ])('marks the step as warned if it was %s', (_name, overrides) => {
    const { trace: result } = mergeDryRun(
      trace([limitsStep, step({ binding: 'b', ...overrides })], { verdict: 'unknown' }),
      {
        ...denial(limitsDenial, 422),
        warnings: [warning],
      },
    )
    expect(result.steps[1]).toMatchObject({ outcome: 'warned', certainty: 'observed' })
    expect(result.steps[1]?.isNotReached).toBeUndefined()
  })

  it('does not expect a warning from a policy that was not reached', () => {
    const { differences } = mergeDryRun(
      trace([webhookStep('w'), step({ binding: 'b', outcome: 'warned' })], {
        verdict: 'unknown',
        warnings: [warning],
      }),
      denial('admission webhook "w" denied the request: missing label'),
    )
    expect(differences).toEqual([])
  })

  it('marks the step as passed if a predicted warning is not returned', () => {
    const { trace: result } = mergeDryRun(
      trace([step({ binding: 'b', outcome: 'warned' })], { warnings: [warning] }),
      response(),
    )
    expect(result.steps[0]).toMatchObject({ outcome: 'passed', certainty: 'observed' })
  })
})

it('attributes a timeout to the called webhooks, or reports unknown if there are none', () => {
  const timeout = denial('Timeout: request did not complete within requested timeout', 504)
  const { steps } = mergeDryRun(trace([{ ...webhookStep('slow'), timeoutSeconds: 30 }]), timeout).trace
  expect(steps.at(-1)?.reason).toContain('slow (timeout 30 s)')
  expect(mergeDryRun(trace([step({})]), timeout).trace.verdict).toBe('unknown')
})

it('does not attribute generated names or the status to a webhook', () => {
  const pod = (suffix: string, ...sidecars: readonly string[]) => ({
    kind: 'Pod',
    metadata: { generateName: 'web-', name: `web-${suffix}` },
    spec: {
      containers: [
        { name: 'app', volumeMounts: [{ name: `kube-api-access-${suffix}`, mountPath: '/token' }] },
        ...sidecars.map(name => ({ name })),
      ],
    },
  })
  const returned = { ...pod('v6b2m', 'mesh-proxy'), status: { phase: 'Pending' } }
  const predicted = trace([webhookStep('inject')], { objects: [pod('xxxxx')] })
  const { steps, objects } = mergeDryRun(predicted, response({ object: returned })).trace
  expect(objects[steps[0]?.change?.after ?? -1]).toEqual(pod('xxxxx', 'mesh-proxy'))
  expect(objects.at(-1)).toEqual(returned)
})
