import { describe, expect, it } from 'vitest'
import type { SchemaLookup, TraceRequest } from '#shared/apiserver/request/types.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import {
  type ClusterOptions,
  createClusterState,
  createRequest,
  mutatingBinding,
  mutatingPolicy,
  namespaceNamed,
  outcomes,
  rule,
  toJsonObject,
  webhooks,
} from '#test/support/admission/traceCluster.ts'
import { traceRequest } from './traceRequest.ts'

const shopNamespace = namespaceNamed('shop')

function trace(
  objects: readonly KubeObject[],
  request: Partial<TraceRequest> = {},
  clusterOptions: ClusterOptions = {},
) {
  const bindings = objects
    .filter(item => item.kind === 'MutatingAdmissionPolicy')
    .map(item => mutatingBinding(item.metadata.name))
  return traceRequest(
    createRequest(request),
    createClusterState({ objects: [shopNamespace, ...objects, ...bindings], ...clusterOptions }),
  )
}

const patch = (op: string, path: string, value: string): string =>
  `[JSONPatch{op: '${op}', path: '${path}', value: ${value}}]`
const addLabel = (name: string, value = "'1'"): string => patch('add', `/metadata/labels/${name}`, value)
const labelsOf = (result: ReturnType<typeof trace>) =>
  (result.objects.at(-1)?.metadata as { labels?: object } | undefined)?.labels
const failingExpression = addLabel('b', 'string(object.metadata.annotations.missing)')
const failureMessage = (name = 'p'): string =>
  `policy '${name}' with binding '${name}-b' denied request: expression '${failingExpression}' resulted in error: no such key: annotations`

describe('mutations', () => {
  it('changes the object and records both versions', () => {
    const result = trace([mutatingPolicy('p', addLabel('x'))])
    expect(labelsOf(result)).toEqual({ app: 'x', x: '1' })
    const [step] = result.steps.filter(item => item.phase === 'mutatingPolicy')
    expect(step).toMatchObject({ outcome: 'mutated', binding: 'p-b', round: 0 })
    expect(result.objects[step?.change?.after ?? 0]).toMatchObject({ metadata: { labels: { x: '1' } } })
    expect(result.objects[step?.change?.before ?? -1]).toMatchObject({ metadata: { labels: { app: 'x' } } })
  })

  it('sees the result of earlier mutations in the policy', () => {
    const mutations = [addLabel('a'), addLabel('b', 'object.metadata.labels.a')].map(expression => ({
      patchType: 'JSONPatch',
      jsonPatch: { expression },
    }))
    expect(labelsOf(trace([mutatingPolicy('p', '', { mutations })]))).toEqual({ app: 'x', a: '1', b: '1' })
  })

  it('treats a failed test operation as a no-op', () => {
    const expression = `[JSONPatch{op: 'test', path: '/data/a', value: '9'}, JSONPatch{op: 'add', path: '/data/b', value: '1'}]`
    const result = trace([mutatingPolicy('p', expression)])
    expect([result.verdict, outcomes(result.steps, 'mutatingPolicy')]).toEqual(['allowed', ['p passed']])
  })

  it('keeps successful mutations under Ignore and fails with 403 under Fail', () => {
    const mutations = [failingExpression, addLabel('ok')].map(expression => ({
      patchType: 'JSONPatch',
      jsonPatch: { expression },
    }))
    const ignored = trace([mutatingPolicy('p', '', { mutations, failurePolicy: 'Ignore' })])
    expect([ignored.verdict, labelsOf(ignored)]).toEqual(['allowed', { app: 'x', ok: '1' }])
    const denied = trace([mutatingPolicy('p', '', { mutations })])
    expect(denied.status).toMatchObject({ code: 403, reason: 'Invalid', message: failureMessage() })
  })

  it('rejects a type name that does not match its field', () => {
    const mutations = [
      {
        patchType: 'ApplyConfiguration',
        applyConfiguration: { expression: 'Object{spec: Object.specx{replicas: 3}}' },
      },
    ]
    expect(trace([mutatingPolicy('p', '', { mutations })]).status?.message).toContain(
      'denied request: type mismatch: unexpected type name "Object.specx"',
    )
  })

  it.each([
    ["{'b': null}", '.data.b: expected map, got &{NULL_VALUE}'],
    ["{'b': duration('1s')}", '.data.b: expected map, got &{1s}'],
    ["'a,b'.split(',')", '.data: expected map, got &{[a b]}'],
    ['{1: 2}', 'invalid return type: *dynamic.ObjectVal'],
  ])('rejects the non-JSON data %s with the message %j', (data, message) => {
    const mutations = [
      { patchType: 'ApplyConfiguration', applyConfiguration: { expression: `Object{data: ${data}}` } },
    ]
    expect(trace([mutatingPolicy('p', '', { mutations })]).status?.message).toContain(message)
  })

  it.each([
    [
      "Object.data{a: 'a,b'.split(',')}",
      403,
      'that could not marshal to JSON: proto: invalid type: []string',
    ],
    ['[Object.data{}]', 0, 'The API server panics'],
  ])('fails a patch of %s with status %d', (value, code, message) => {
    const { status } = trace([mutatingPolicy('p', patch('add', '/data', value), { failurePolicy: 'Fail' })])
    expect([status?.code, status?.message]).toEqual([code, expect.stringContaining(message)])
  })

  it('skips a request without an object', () => {
    const result = trace([mutatingPolicy('p', addLabel('x'))], { operation: 'CONNECT', object: null })
    expect(outcomes(result.steps, 'mutatingPolicy')).toEqual(['p skipped'])
  })

  it.each([
    ['none', 'denied', 503, 'Resource kind /v1, Kind=ConfigMap not found.'],
    ['loading', 'unknown', undefined, undefined],
  ] as const)('with schema state "%s", returns the verdict %s', (state, verdict, code, message) => {
    const schema = (): SchemaLookup => ({ state })
    const applyMutation = {
      patchType: 'ApplyConfiguration',
      applyConfiguration: { expression: "Object{data: {'b': '1'}}" },
    }
    const result = trace(
      [mutatingPolicy('p', '', { mutations: [applyMutation], failurePolicy: 'Ignore' })],
      {},
      { schema },
    )
    expect([result.verdict, result.status?.code]).toEqual([verdict, code])
    expect(result.status?.message.slice(0, message?.length)).toBe(message)
  })

  it('is unknown if no object is provided', () => {
    const result = trace([mutatingPolicy('p', addLabel('x'))], {
      isObjectKnown: false,
      object: toJsonObject({}),
    })
    expect([result.verdict, outcomes(result.steps, 'mutatingPolicy')]).toEqual(['unknown', ['p unknown']])
  })

  it('does not run for a delete', () => {
    const result = trace([mutatingPolicy('p', addLabel('x'))], {
      operation: 'DELETE',
      verb: 'delete',
      object: null,
      oldObject: createRequest().object,
    })
    expect(outcomes(result.steps, 'mutatingPolicy')).toEqual(['p notMatched'])
  })
})

describe('multiple policies', () => {
  it('exposes an added label to later match conditions but not to selectors', () => {
    const first = mutatingPolicy('a', addLabel('env'))
    const condition = { matchConditions: [{ name: 'c', expression: "'env' in object.metadata.labels" }] }
    expect(labelsOf(trace([first, mutatingPolicy('b', addLabel('second'), condition)]))).toMatchObject({
      second: '1',
    })
    const selector = {
      matchConstraints: { resourceRules: [rule()], objectSelector: { matchLabels: { env: '1' } } },
    }
    expect(labelsOf(trace([first, mutatingPolicy('b', addLabel('second'), selector)]))).not.toHaveProperty(
      'second',
    )
  })

  it('reports that the order of policies is not guaranteed', () => {
    const result = trace([
      mutatingPolicy('b', addLabel('x', "'b'")),
      mutatingPolicy('a', addLabel('x', "'a'")),
    ])
    expect(labelsOf(result)).toMatchObject({ x: 'b' })
    expect(result.assumptions.join()).toContain('does not guarantee an order')
  })

  it('runs all policies and reports the first failure', () => {
    const result = trace([mutatingPolicy('a', failingExpression), mutatingPolicy('b', addLabel('x'))])
    expect(outcomes(result.steps, 'mutatingPolicy')).toEqual(['a denied', 'b mutated'])
    expect(result.status?.message).toBe(failureMessage('a'))
  })

  it('skips webhooks after a policy denies the request', () => {
    const result = trace([mutatingPolicy('p', failingExpression), webhooks('Mutating', 'w', { name: 'h' })])
    expect(outcomes(result.steps, 'mutatingWebhook')).toEqual(['h skipped'])
  })
})

describe('configuration errors', () => {
  const paramKind = { paramKind: { apiVersion: 'missing.example.com/v1', kind: 'Missing' } }

  it('are reported as Forbidden, without a binding name', () => {
    expect(trace([mutatingPolicy('p', addLabel('x'), paramKind)]).status).toMatchObject({
      code: 403,
      reason: 'Forbidden',
      message:
        "policy 'p' denied request: failed to configure policy: failed to find resource referenced by paramKind: 'missing.example.com/v1, Kind=Missing'",
    })
  })

  it('are ignored under failurePolicy Ignore', () => {
    expect(
      trace([mutatingPolicy('p', addLabel('x'), { ...paramKind, failurePolicy: 'Ignore' })]).verdict,
    ).toBe('allowed')
  })
})

describe('reinvocation', () => {
  const appendToAppLabel = patch('replace', '/metadata/labels/app', "object.metadata.labels.app + 'x'")

  it.each([
    ['IfNeeded', 'xxx'],
    ['Never', 'xx'],
  ])(
    'with reinvocationPolicy %s, a policy that appends "x" sets the label to %j',
    (reinvocationPolicy, app) => {
      expect(labelsOf(trace([mutatingPolicy('p', appendToAppLabel, { reinvocationPolicy })]))).toEqual({
        app,
      })
    },
  )

  it('reinvokes after a no-op mutation', () => {
    const result = trace([mutatingPolicy('p', addLabel('app', "'x'"), { reinvocationPolicy: 'IfNeeded' })])
    expect(result.steps.filter(item => item.phase === 'mutatingPolicy').map(item => item.round)).toEqual([
      0, 1,
    ])
  })

  it('reinvokes both policies and webhooks after a change', () => {
    const policy = mutatingPolicy('p', appendToAppLabel, { reinvocationPolicy: 'IfNeeded' })
    const webhook = webhooks('Mutating', 'w', { name: 'h', reinvocationPolicy: 'IfNeeded' })
    const calls: { readonly round: number }[] = []
    const result = trace(
      [policy, webhook],
      {},
      { calls: calls as never, responses: { h: { type: 'responded', allowed: true } } },
    )
    expect(labelsOf(result)).toEqual({ app: 'xxx' })
    expect(calls.map(item => item.round)).toEqual([0, 1])
  })
})

describe('an equivalent version', () => {
  it('fails to convert a built-in kind', () => {
    const groupVersion = { group: 'autoscaling', version: 'v2' }
    const object = toJsonObject({
      apiVersion: 'autoscaling/v2',
      kind: 'HorizontalPodAutoscaler',
      metadata: { name: 'a', namespace: 'shop', labels: { a: '1' } },
      spec: { maxReplicas: 1, scaleTargetRef: { kind: 'Deployment', name: 'x' } },
    })
    const request = {
      resource: { ...groupVersion, resource: 'horizontalpodautoscalers' },
      kind: { ...groupVersion, kind: 'HorizontalPodAutoscaler' },
      object,
    }
    const matchConstraints = {
      resourceRules: [rule({ apiGroups: ['autoscaling'], resources: ['horizontalpodautoscalers'] })],
    }
    const result = trace([mutatingPolicy('p', addLabel('x'), { matchConstraints })], request)
    expect(result.status?.code).toBe(403)
    expect(result.status?.message).toContain(
      'converting (v1.HorizontalPodAutoscaler) to (v2.HorizontalPodAutoscaler): unknown conversion',
    )
  })
})

describe('versions of a custom resource', () => {
  const crd: KubeObject = {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'things.example.com' },
    spec: {
      group: 'example.com',
      scope: 'Namespaced',
      names: { plural: 'things', kind: 'Thing' },
      versions: ['v1', 'v2'].map(name => ({
        name,
        served: true,
        storage: name === 'v1',
        schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
      })),
    },
  }
  const request = {
    resource: { group: 'example.com', version: 'v2', resource: 'things' },
    kind: { group: 'example.com', version: 'v2', kind: 'Thing' },
    object: toJsonObject({
      apiVersion: 'example.com/v2',
      kind: 'Thing',
      metadata: { name: 'a', namespace: 'shop', labels: { z: '1' } },
    }),
  }
  const matchVersion = (version: string): object => ({
    matchConstraints: {
      resourceRules: [rule({ apiGroups: ['example.com'], apiVersions: [version], resources: ['things'] })],
    },
  })

  it('mutates an equivalent version and converts the result back', () => {
    const result = trace([crd, mutatingPolicy('p', addLabel('x'), matchVersion('v1'))], request)
    expect(result.objects.at(-1)).toMatchObject({
      apiVersion: 'example.com/v2',
      metadata: { labels: { x: '1' } },
    })
    expect(result.steps.find(item => item.phase === 'mutatingPolicy')?.matchedAs).toBe(
      'example.com/v1 things',
    )
  })

  it('drops the first change and reports it if policies match different versions', () => {
    const first = mutatingPolicy('a', addLabel('first'), matchVersion('v1'))
    const result = trace([crd, first, mutatingPolicy('b', addLabel('second'), matchVersion('v2'))], request)
    expect(labelsOf(result)).toEqual({ z: '1', second: '1' })
    expect(result.assumptions.join()).toContain('keeps only the mutations made in the API version')
  })
})
