import { describe, expect, it } from 'vitest'
import type { TraceRequest, WebhookCall, WebhookResponse } from '#shared/apiserver/request/types.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import {
  type ClusterOptions,
  createClusterState,
  createRequest,
  namespaceNamed,
  outcomes,
  toJsonObject,
  webhooks,
} from '#test/support/admission/traceCluster.ts'
import { traceRequest } from './traceRequest.ts'

const shop = namespaceNamed('shop')
const allow: WebhookResponse = { type: 'responded', allowed: true }
const patchResponse = (...patch: readonly object[]): WebhookResponse => ({
  type: 'responded',
  allowed: true,
  patch,
})
const addLabel = (name: string, value = '1') => ({ op: 'add', path: `/metadata/labels/${name}`, value })
const unreachable: WebhookResponse = { type: 'failed', message: 'Post "https://x": connection refused' }

/** Traces a request. `calls` lists each webhook call as "<webhook name> <round>". */
function trace(
  objects: readonly KubeObject[],
  responses: ClusterOptions['responses'] = {},
  request: Partial<TraceRequest> = {},
) {
  const calls: WebhookCall[] = []
  const result = traceRequest(
    createRequest(request),
    createClusterState({ objects: [shop, ...objects], responses, calls }),
  )
  return { ...result, calls: calls.map(call => `${call.webhook} ${call.round}`), rawCalls: calls }
}

const hookNamed = (name: string, overrides: object = {}): object => ({ name, ...overrides })

describe('webhook responses', () => {
  it.each([
    [undefined, 400, 'admission webhook "a" denied the request without explanation'],
    [{ code: 403, message: 'm' }, 403, 'admission webhook "a" denied the request: m'],
    [{ code: 200, message: 'm' }, 400, 'admission webhook "a" denied the request: m'],
    [{ reason: 'Teapot' }, 400, 'admission webhook "a" denied the request: Teapot'],
  ])('denies with status %j regardless of failurePolicy', (status, code, message) => {
    const response: WebhookResponse = {
      type: 'responded',
      allowed: false,
      ...(status === undefined ? {} : { status }),
    }
    for (const kind of ['Mutating', 'Validating'] as const) {
      const result = trace([webhooks(kind, 'w', hookNamed('a', { failurePolicy: 'Ignore' }))], {
        a: response,
      })
      expect([result.verdict, result.status?.code, result.status?.message]).toEqual(['denied', code, message])
    }
  })

  it('records warnings and audit annotations', () => {
    const a: WebhookResponse = { ...allow, warnings: ['w'], auditAnnotations: { k: 'v' } }
    const result = trace([webhooks('Validating', 'w', hookNamed('a'))], { a })
    expect([result.verdict, result.warnings, result.auditAnnotations]).toEqual([
      'allowed',
      ['w'],
      { 'a/k': 'v' },
    ])
  })
})

describe('call failures', () => {
  const expectedMessage =
    'Internal error occurred: failed calling webhook "a": failed to call webhook: Post "https://x": connection refused'

  it.each(['Mutating', 'Validating'] as const)(
    'denies the request if a %s webhook with failurePolicy Fail is unreachable',
    kind => {
      const result = trace([webhooks(kind, 'w', hookNamed('a'))], { a: unreachable })
      expect([result.verdict, result.status]).toMatchObject([
        'denied',
        { code: 500, reason: 'InternalError', message: expectedMessage },
      ])
    },
  )

  it('counts unmatched webhooks in the failed-open annotation index only for mutating webhooks', () => {
    const unmatched = hookNamed('b', { rules: [] })
    const failOpen = hookNamed('a', { failurePolicy: 'Ignore' })
    const mutating = trace([webhooks('Mutating', 'w', unmatched, failOpen)], { a: unreachable })
    const validating = trace([webhooks('Validating', 'w', unmatched, failOpen)], { a: unreachable })
    expect(mutating.auditAnnotations).toEqual({
      'failed-open.mutation.webhook.admission.k8s.io/round_0_index_1': 'a',
    })
    expect(validating.auditAnnotations).toEqual({
      'failed-open.validating.webhook.admission.k8s.io/round_0_index_0': 'a',
    })
    expect(outcomes(validating.steps, 'validatingWebhook')).toEqual(['b notMatched', 'a error'])
  })

  it('fails if no AdmissionReview version is supported', () => {
    const result = trace([webhooks('Validating', 'w', hookNamed('a', { admissionReviewVersions: ['v9'] }))], {
      a: allow,
    })
    expect(result.status?.message).toContain(
      'webhook does not accept known AdmissionReview versions (v1, v1beta1)',
    )
    expect(result.calls).toEqual([])
  })
})

describe('match conditions', () => {
  const failingExpression = 'object.data.missing == "x"'
  it.each([
    [['false'], 'Fail', [], 'allowed'],
    [['true', 'false'], 'Fail', [], 'allowed'],
    [[failingExpression, 'false'], 'Fail', [], 'allowed'],
    [['true', 'true'], 'Fail', ['a 0'], 'allowed'],
    [['true', failingExpression], 'Fail', [], 'denied'],
    [['true', failingExpression], 'Ignore', [], 'allowed'],
  ])('evaluates conditions %j with failurePolicy %s', (expressions, failurePolicy, calls, verdict) => {
    const matchConditions = expressions.map((expression, index) => ({ name: `c${index}`, expression }))
    const result = trace([webhooks('Validating', 'w', hookNamed('a', { matchConditions, failurePolicy }))], {
      a: allow,
    })
    expect([result.calls, result.verdict]).toEqual([calls, verdict])
    if (verdict === 'denied')
      expect(result.status).toEqual({
        code: 403,
        reason: 'Forbidden',
        message: `configmaps "a" is forbidden: expression '${failingExpression}' resulted in error: no such key: missing`,
      })
  })

  it('rejects the request before calling any validating webhook if a condition has an error', () => {
    const matchConditions = [{ name: 'c', expression: failingExpression }]
    const result = trace([webhooks('Validating', 'w', hookNamed('a'), hookNamed('b', { matchConditions }))], {
      a: allow,
    })
    expect([result.calls, result.status?.code]).toEqual([[], 403])
    expect(outcomes(result.steps, 'validatingWebhook')).toEqual(['b denied', 'a skipped'])
  })
})

describe('a dry run', () => {
  it.each(['Some', 'Unknown', undefined])(
    'is rejected by a matching webhook with sideEffects %s regardless of failurePolicy',
    sideEffects => {
      const hook = hookNamed('a', { sideEffects, failurePolicy: 'Ignore' })
      const result = trace([webhooks('Validating', 'w', hook)], { a: allow }, { dryRun: true })
      expect(result.status).toEqual({
        code: 400,
        reason: 'BadRequest',
        message: 'admission webhook "a" does not support dry run',
      })
      expect(trace([webhooks('Validating', 'w', { ...hook, rules: [] })], {}, { dryRun: true }).verdict).toBe(
        'allowed',
      )
    },
  )

  it('calls webhooks without side effects', () => {
    expect(
      trace(
        [webhooks('Validating', 'w', hookNamed('a', { sideEffects: 'NoneOnDryRun' }))],
        { a: allow },
        { dryRun: true },
      ).calls,
    ).toEqual(['a 0'])
  })
})

describe('patches', () => {
  it('are visible to later webhooks and recorded in the trace', () => {
    const result = trace(
      [
        webhooks('Mutating', 'w', hookNamed('a'), hookNamed('b')),
        webhooks('Validating', 'v', hookNamed('c')),
      ],
      { a: patchResponse(addLabel('x')), b: allow, c: allow },
    )
    expect(
      result.rawCalls.map(call => (call.object?.metadata as { labels?: object } | undefined)?.labels),
    ).toEqual([{ app: 'x' }, { app: 'x', x: '1' }, { app: 'x', x: '1' }])
    expect(result.objects.at(-1)).toMatchObject({ metadata: { labels: { app: 'x', x: '1' } } })
    const [step] = result.steps.filter(({ webhook }) => webhook === 'a')
    expect(step?.outcome).toBe('mutated')
    expect(result.objects[step?.change?.after ?? -1]).toMatchObject({ metadata: { labels: { x: '1' } } })
    expect(result.auditAnnotations['mutation.webhook.admission.k8s.io/round_0_index_0']).toBe(
      '{"configuration":"w","webhook":"a","mutated":true}',
    )
  })

  it.each([
    ['fail the request if undecodable with failurePolicy Fail', { text: 'x' }, 'Fail', 500],
    ['are ignored if undecodable with failurePolicy Ignore', { text: 'x' }, 'Ignore', 0],
    [
      'fail the request if they cannot be applied, even with failurePolicy Ignore',
      [{ op: 'remove', path: '/metadata/labels/none' }],
      'Ignore',
      500,
    ],
  ])('%s', (_name, patch, failurePolicy, code) => {
    const result = trace([webhooks('Mutating', 'w', hookNamed('a', { failurePolicy }))], {
      a: { type: 'responded', allowed: true, patch },
    })
    expect(result.status?.code ?? 0).toBe(code)
  })

  it('fail a delete request', () => {
    const result = trace(
      [webhooks('Mutating', 'w', hookNamed('a', { failurePolicy: 'Ignore' }))],
      { a: patchResponse(addLabel('x')) },
      { operation: 'DELETE', verb: 'delete', object: null, oldObject: createRequest().object },
    )
    expect(result.status?.message).toBe(
      'Internal error occurred: admission webhook "a" attempted to modify the object, which is not supported for this operation',
    )
  })
})

describe('reinvocation', () => {
  const ifNeeded = { reinvocationPolicy: 'IfNeeded' }
  it.each([
    [
      'reinvokes earlier webhooks after a change',
      [hookNamed('a', ifNeeded), hookNamed('b', ifNeeded)],
      { a: allow, b: patchResponse(addLabel('x')) },
      ['a 0', 'b 0', 'a 1'],
    ],
    [
      'does not reinvoke a webhook for its own change',
      [hookNamed('a', ifNeeded)],
      { a: patchResponse(addLabel('x')) },
      ['a 0'],
    ],
    [
      'calls a webhook once with reinvocationPolicy Never',
      [hookNamed('a'), hookNamed('b')],
      { a: allow, b: patchResponse(addLabel('x')) },
      ['a 0', 'b 0'],
    ],
    [
      'does not reinvoke after a no-op patch',
      [hookNamed('a', ifNeeded), hookNamed('b')],
      { a: allow, b: patchResponse(addLabel('app', 'x')) },
      ['a 0', 'b 0'],
    ],
    [
      'does not call new webhooks in the second round',
      [
        hookNamed('a', {
          ...ifNeeded,
          matchConditions: [{ name: 'c', expression: "'z' in object.metadata.labels" }],
        }),
        hookNamed('b', ifNeeded),
      ],
      { a: allow, b: patchResponse(addLabel('z')) },
      ['b 0'],
    ],
    [
      'never runs a third round',
      [hookNamed('a', ifNeeded), hookNamed('b', ifNeeded)],
      { a: patchResponse({ op: 'replace', path: '/data/a', value: '2' }), b: patchResponse(addLabel('x')) },
      ['a 0', 'b 0', 'a 1'],
    ],
  ])('%s', (_name, hooks, responses, calls) => {
    expect(trace([webhooks('Mutating', 'w', ...hooks)], responses).calls).toEqual(calls)
  })

  it('orders webhooks by configuration name, then position', () => {
    const objects = [
      webhooks('Mutating', 'b', hookNamed('1'), hookNamed('2')),
      webhooks('Mutating', 'a', hookNamed('3')),
    ]
    expect(trace(objects, { 1: allow, 2: allow, 3: allow }).calls).toEqual(['3 0', '1 0', '2 0'])
  })
})

describe('unknown responses', () => {
  it('reports an unknown verdict and the possible outcomes', () => {
    const result = trace([webhooks('Validating', 'w', hookNamed('a'))])
    expect([result.verdict, result.status]).toEqual(['unknown', null])
    const [step] = result.steps.filter(item => item.phase === 'validatingWebhook')
    expect(step).toMatchObject({
      outcome: 'called',
      certainty: 'unknown',
      failurePolicy: 'Fail',
      timeoutSeconds: 10,
    })
    expect(step?.branches?.map(item => item.when)).toEqual([
      'the webhook allows the request',
      'the webhook denies the request',
      'the webhook is unreachable',
    ])
  })

  it('adds a 504 outcome if the combined timeouts exceed the request timeout', () => {
    const slowHook = (name: string, timeoutSeconds: number) => hookNamed(name, { timeoutSeconds })
    const result = trace([
      webhooks('Mutating', 'm', slowHook('a', 12), slowHook('b', 12)),
      webhooks('Validating', 'v', slowHook('c', 10), slowHook('d', 11), slowHook('e', 12)),
    ])
    const timeoutSteps = result.steps.filter(({ branches = [] }) =>
      branches.some(({ then }) => then.includes('504')),
    )
    expect(timeoutSteps.map(({ webhook }) => webhook)).toEqual(['d', 'e'])
  })

  it('makes only content-dependent steps uncertain', () => {
    const traceDenial = (overrides: object) =>
      trace(
        [
          webhooks('Mutating', 'w', hookNamed('a')),
          webhooks('Validating', 'v', hookNamed('b', { sideEffects: 'Some', ...overrides })),
        ],
        {},
        { dryRun: true },
      )
    expect(traceDenial({}).verdict).toBe('denied')
    const selectorTrace = traceDenial({ objectSelector: { matchLabels: { app: 'x' } } })
    expect([selectorTrace.verdict, selectorTrace.status]).toEqual(['unknown', null])
    expect(selectorTrace.steps.at(-1)?.certainty).toBe('unknown')
    expect(selectorTrace.assumptions.join()).toContain(
      'Later steps assume that webhook a in w allows the request without changing the object',
    )
  })

  it('still reports a definite denial by another webhook', () => {
    const b: WebhookResponse = { type: 'responded', allowed: false }
    expect(trace([webhooks('Validating', 'w', hookNamed('a'), hookNamed('b'))], { b }).verdict).toBe('denied')
  })
})

describe('denied requests', () => {
  it('marks later webhooks as not reached', () => {
    const a: WebhookResponse = { type: 'responded', allowed: false }
    const result = trace(
      [
        webhooks('Mutating', 'w', hookNamed('a'), hookNamed('b'), hookNamed('c', { rules: [] })),
        webhooks('Validating', 'v', hookNamed('d')),
      ],
      { a, b: allow, d: allow },
    )
    expect(result.calls).toEqual(['a 0'])
    const unreachedSteps = result.steps
      .filter(item => item.isNotReached === true)
      .map(item => `${item.webhook ?? item.kind} ${item.outcome}`)
    expect(unreachedSteps).toEqual(['b skipped', 'c notMatched', 'd skipped'])
    expect(result.steps.find(item => item.webhook === 'd')?.reason).toBe(
      'Not reached: the request was stopped by webhook a in w.',
    )
  })

  it('checks authorization first', () => {
    const result = traceRequest(
      createRequest(),
      createClusterState({
        objects: [shop, webhooks('Mutating', 'w', hookNamed('a'))],
        authorize: () => ({ decision: 'deny', reason: '' }),
      }),
    )
    expect([result.verdict, result.status?.code]).toEqual(['denied', 403])
    expect(outcomes(result.steps, 'mutatingWebhook')).toEqual(['a skipped'])
  })

  it('rejects a dry-run CONNECT', () => {
    const result = trace(
      [],
      {},
      {
        operation: 'CONNECT',
        subresource: 'exec',
        dryRun: true,
        object: toJsonObject({ kind: 'PodExecOptions' }),
      },
    )
    expect(result.status?.code).toBe(400)
  })
})
