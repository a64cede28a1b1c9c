import { expect, it } from 'vitest'
import { traceRequest } from '#shared/admission/trace/traceRequest.ts'
import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { evaluateExpression } from '#shared/policy/playground/index.ts'
import { createClusterState, resourceInfo, servedResources } from '#test/support/admission/traceCluster.ts'

const secretValues = {
  short: 'Pl4nted-sh0rt',
  long: `Pl4nted${'-l0ng-Secr3t'.repeat(12)}`,
  'Pl4nted-k3y': 'x1y2z3w4',
}
const encoded = Object.fromEntries(Object.entries(secretValues).map(([key, value]) => [key, btoa(value)]))
const secret = {
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: {
    name: 's',
    namespace: 'shop',
    labels: { app: 'web' },
    annotations: { 'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(encoded) },
  },
  type: 'Opaque',
  data: encoded,
} as unknown as KubeObject
const secretRequest: TraceRequest = {
  operation: 'UPDATE',
  verb: 'update',
  resource: { group: '', version: 'v1', resource: 'secrets' },
  kind: { group: '', version: 'v1', kind: 'Secret' },
  subresource: '',
  namespace: 'shop',
  name: 's',
  object: secret as never,
  oldObject: secret as never,
  options: null,
  user: { username: 'u', groups: ['system:masters'] },
  dryRun: false,
  isObjectKnown: true,
}
const configMapRequest: TraceRequest = {
  ...secretRequest,
  resource: { group: '', version: 'v1', resource: 'configmaps' },
  kind: { group: '', version: 'v1', kind: 'ConfigMap' },
  object: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 's', namespace: 'shop' } },
  oldObject: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 's', namespace: 'shop' } },
}

/** Finds 8-character fragments of a secret outside `source`, even if encoded, reversed or in another case. */
function findLeaks(value: unknown, source: string): readonly string[] {
  const text = JSON.stringify(value).replaceAll(JSON.stringify(source).slice(1, -1), '')
  const leaks: string[] = []
  for (const secretValue of [...Object.values(secretValues), ...Object.values(encoded)])
    for (const variant of [
      secretValue,
      secretValue.toUpperCase(),
      secretValue.toLowerCase(),
      [...secretValue].reverse().join(''),
    ])
      for (let offset = 0; offset + 8 <= variant.length; offset++)
        if (text.includes(variant.slice(offset, offset + 8))) leaks.push(variant.slice(offset, offset + 8))
  return leaks
}

const secretExpressions = [
  'object.data.long',
  "object.data.long == 'x'",
  'object.data.short.substring(0, 8)',
  'object.data.short.upperAscii()',
  "object.data.long.split('n').join('').startsWith('a')",
  'bytes(object.data.short)',
  "object.data.all(k, object.data[k].startsWith('x'))",
  'object.data.map(k, object.data[k].reverse())',
  'object.data',
  'object',
  '{object.data.short: 1}',
  '[object.data.long].map(request, request.lowerAscii())',
  'object.data[object.data.short]',
  'int(object.data.short)',
  'quantity(object.data.long)',
  'object.metadata.annotations',
  'oldObject.data.long',
  'object.?data.?long',
  'object.data.long + request.name',
  'has(object.data.missing) ? object.data.short : object.data.long',
]

it.each(secretExpressions)('does not leak Secret data through %s', source => {
  const { expressions } = evaluateExpression(source, secretRequest, createClusterState())
  expect(expressions[0]?.issues).toEqual([])
  expect(findLeaks(expressions, source)).toEqual([])
})

it('shows Secret metadata, booleans, sizes and safe errors', () => {
  const traceExpression = (source: string) =>
    evaluateExpression(source, secretRequest, createClusterState()).expressions[0]
  expect(traceExpression('object.metadata.name')?.result).toEqual({ type: 'value', text: '"s"' })
  expect(traceExpression("object.metadata.labels['app'] + request.namespace")?.result).toEqual({
    type: 'value',
    text: '"webshop"',
  })
  expect(traceExpression('size(object.data.short) > 3')?.result).toEqual({ type: 'value', text: 'true' })
  expect(traceExpression('size(object.data.short)')?.result).toEqual({ type: 'value', text: '20' })
  expect(traceExpression("object.data.long == 'x'")?.explanation).toBe("object.data.long (hidden) == 'x'")
  expect(traceExpression('object.data.missing')?.result).toMatchObject({
    message: expect.stringContaining('no such key: missing'),
  })
})

const admissionObject = (name: string, kind: string, spec: object) =>
  ({
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind,
    metadata: { name },
    spec,
  }) as unknown as KubeObject
const createPolicyAndBinding = (secretVariable: string): readonly KubeObject[] => [
  admissionObject('p', 'ValidatingAdmissionPolicy', {
    ...(secretVariable === 'params' ? { paramKind: { apiVersion: 'v1', kind: 'Secret' } } : {}),
    matchConstraints: {
      resourceRules: [
        { apiGroups: [''], apiVersions: ['v1'], operations: ['*'], resources: ['secrets', 'configmaps'] },
      ],
    },
    variables: [{ name: 'v', expression: `${secretVariable}.data.long.lowerAscii()` }],
    validations: [
      { expression: "variables.v == 'x'", messageExpression: "'is ' + variables.v.substring(3, 20)" },
      { expression: `quantity(${secretVariable}.data.short).isInteger()` },
    ],
    auditAnnotations: [{ key: 'k', valueExpression: `${secretVariable}.data.short.lowerAscii()` }],
  }),
  admissionObject('b', 'ValidatingAdmissionPolicyBinding', {
    policyName: 'p',
    validationActions: ['Deny', 'Audit'],
    ...(secretVariable === 'params'
      ? { paramRef: { name: 's', namespace: 'shop', parameterNotFoundAction: 'Deny' } }
      : {}),
  }),
]

it.each([
  ['the object', 'object', secretRequest],
  ['the parameter', 'params', configMapRequest],
] as const)(
  'redacts policy messages, annotations and errors if the Secret is %s',
  (_name, secretVariable, request) => {
    const cluster = createClusterState({
      objects: [
        ...createPolicyAndBinding(secretVariable),
        secret,
        { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } },
      ],
      served: [...servedResources, resourceInfo('v1', 'secrets', 'Secret')],
    })
    const { objects, ...trace } = traceRequest(request, cluster)
    expect(objects.length).toBeGreaterThan(0)
    const step = trace.steps.find(({ name }) => name === 'p')
    expect([step?.outcome, trace.status]).toEqual(['denied', expect.objectContaining({ code: 422 })])
    expect(step?.expressions?.length).toBeGreaterThan(2)
    const comparisonTrace = step?.expressions?.find(({ source }) => source === "variables.v == 'x'")
    expect(comparisonTrace?.comparison).toEqual({ left: 'hidden', operator: '==', right: "'x'" })
    expect(findLeaks(trace, '')).toEqual([])
  },
)
