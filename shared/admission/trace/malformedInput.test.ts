import { describe, expect, it } from 'vitest'
import { PolicyCache } from '#shared/admission/evaluation/compiled.ts'
import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import {
  binding,
  createClusterState,
  createRequest,
  namespaceNamed,
  permissiveSchema,
  policy,
  toJsonObject,
  webhooks,
} from '#test/support/admission/traceCluster.ts'
import { traceRequest } from './traceRequest.ts'

const malformedValues: readonly unknown[] = [
  null,
  undefined,
  0,
  '',
  'x',
  [],
  [null],
  {},
  { a: null },
  true,
  [[{}]],
]
const asObject = (value: unknown): KubeObject => value as KubeObject

const kinds = [
  'MutatingWebhookConfiguration',
  'ValidatingWebhookConfiguration',
  'MutatingAdmissionPolicy',
  'MutatingAdmissionPolicyBinding',
  'ValidatingAdmissionPolicy',
  'ValidatingAdmissionPolicyBinding',
]

describe('malformed input', () => {
  it.each(kinds)('tolerates a malformed %s', kind => {
    for (const value of malformedValues) {
      const object = asObject({ kind, metadata: value, spec: value, webhooks: value })
      const nestedObject = asObject({
        kind,
        metadata: { name: 'p', labels: value },
        webhooks: [value, { rules: value, matchConditions: value, clientConfig: value, name: value }],
        spec: {
          matchConstraints: value,
          validations: [value],
          mutations: [value],
          variables: [value],
          policyName: 'p',
          paramRef: value,
          paramKind: value,
        },
      })
      const objects = [object, nestedObject, policy('p'), binding('p'), namespaceNamed('shop')]
      expect(traceRequest(createRequest(), createClusterState({ objects })).steps.length).toBeGreaterThan(0)
    }
  })

  it('tolerates malformed list items', () => {
    for (const value of malformedValues) {
      const items = [asObject(value)]
      const lists = Object.fromEntries(
        [...kinds, 'Namespace', 'CustomResourceDefinition'].map(kind => [
          kind,
          { state: 'known', items, staleSince: null } as const,
        ]),
      )
      expect(traceRequest(createRequest(), createClusterState({ lists })).verdict).toMatch(
        /allowed|denied|unknown|incomplete/,
      )
    }
  })

  it('tolerates a malformed request object', () => {
    const objects = [
      policy('p', { validations: [{ expression: 'object.metadata.name == "a"' }] }),
      binding('p'),
      webhooks('Mutating', 'w', { objectSelector: { matchLabels: { a: 'b' } } }),
    ]
    for (const value of malformedValues) {
      const object = toJsonObject({ metadata: value, data: value })
      for (const operation of ['CREATE', 'UPDATE', 'DELETE', 'CONNECT'] as const) {
        const request: Partial<TraceRequest> = {
          operation,
          object,
          oldObject: operation === 'CREATE' ? null : object,
          options: toJsonObject(value),
        }
        expect(traceRequest(createRequest(request), createClusterState({ objects })).verdict).toMatch(
          /allowed|denied|unknown/,
        )
      }
    }
  })

  it('tolerates a malformed webhook response', () => {
    for (const value of malformedValues) {
      const response = {
        type: 'responded',
        allowed: true,
        patch: value,
        warnings: [],
        auditAnnotations: {},
      } as never
      const objects = [namespaceNamed('shop'), webhooks('Mutating', 'w', { name: 'a' })]
      expect(
        traceRequest(createRequest(), createClusterState({ objects, responses: { a: response } })).verdict,
      ).toMatch(/allowed|denied/)
    }
  })

  it('handles policies named after Object.prototype members', () => {
    const names = ['__proto__', 'constructor', 'toString']
    const objects = names.flatMap(name => [
      policy(name, { auditAnnotations: [{ key: name, valueExpression: "'v'" }] }),
      binding(name),
    ])
    const result = traceRequest(
      createRequest(),
      createClusterState({ objects: [namespaceNamed('shop'), ...objects] }),
    )
    expect(Object.keys(result.auditAnnotations).sort()).toEqual(names.map(name => `${name}/${name}`).sort())
  })
})

describe('PolicyCache', () => {
  const policyAtVersion = (resourceVersion: string, expression: string): KubeObject => ({
    ...policy('p', { validations: [{ expression }] }),
    metadata: { name: 'p', uid: 'u', resourceVersion },
  })

  it('caches by UID, resource version and server version', () => {
    const compiled = new PolicyCache()
    const first = compiled.policy(policyAtVersion('1', 'true'), 36)
    expect(compiled.policy(policyAtVersion('1', 'true'), 36)).toBe(first)
    expect(compiled.policy(policyAtVersion('2', 'true'), 36)).not.toBe(first)
    expect(compiled.policy(policyAtVersion('1', 'true'), 30)).not.toBe(first)
  })

  it('caches by identity if the object has no UID', () => {
    const compiled = new PolicyCache()
    const object = policy('p')
    expect(compiled.policy(object, 36)).toBe(compiled.policy(object, 36))
    expect(compiled.policy({ ...object }, 36)).not.toBe(compiled.policy(object, 36))
  })

  it('gives the same trace with a warm cache', () => {
    const policyCache = new PolicyCache()
    const cluster = createClusterState({
      objects: [policyAtVersion('1', 'object.data.a == "2"'), binding('p'), namespaceNamed('shop')],
      schema: () => permissiveSchema,
    })
    const [first, second] = [
      traceRequest(createRequest(), cluster, { policyCache }),
      traceRequest(createRequest(), cluster, { policyCache }),
    ]
    expect(second).toEqual(first)
    expect(first.verdict).toBe('denied')
  })
})
