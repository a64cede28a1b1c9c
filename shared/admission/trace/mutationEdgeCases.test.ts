import { expect, it } from 'vitest'
import type { Trace, TraceRequest } from '#shared/apiserver/request/types.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import {
  type ClusterOptions,
  createClusterState,
  createRequest,
  mutatingBinding,
  mutatingPolicy,
  namespaceNamed,
  resourceInfo,
  rule,
  servedResources,
  toJsonObject,
  webhooks,
} from '#test/support/admission/traceCluster.ts'
import { traceRequest } from './traceRequest.ts'

const integerSchema = { type: 'integer' }
const createSchema = (depthOverrides: object): object => ({
  type: 'object',
  properties: {
    spec: {
      type: 'object',
      properties: { size: integerSchema, depth: { ...integerSchema, ...depthOverrides } },
    },
    status: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
  },
})
const crd: KubeObject = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'things.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Namespaced',
    names: { plural: 'things', kind: 'Thing' },
    versions: [
      ['v1', {}],
      ['v2', { default: 4 }],
    ].map(([name, depthOverrides]) => ({
      name,
      served: true,
      storage: name === 'v1',
      subresources: { status: {} },
      schema: { openAPIV3Schema: createSchema(depthOverrides as object) },
    })),
  },
}

const thing = (fields: object = {}): NonNullable<TraceRequest['object']> =>
  toJsonObject({
    apiVersion: 'example.com/v1',
    kind: 'Thing',
    metadata: { name: 'a', namespace: 'shop' },
    spec: { size: 1 },
    ...fields,
  })
const baseRequest: Partial<TraceRequest> = {
  resource: { group: 'example.com', version: 'v1', resource: 'things' },
  kind: { group: 'example.com', version: 'v1', kind: 'Thing' },
  object: thing(),
}
const baseOptions: ClusterOptions = {
  served: [
    ...servedResources,
    resourceInfo('example.com/v1', 'things', 'Thing', { subresources: [['status', 'Thing']] }),
  ],
}
const ruleFor = (group: string, version: string, ...resources: readonly string[]): object =>
  rule({ apiGroups: [group], apiVersions: [version], resources })

function trace(
  objects: readonly KubeObject[],
  overrides: Partial<TraceRequest>,
  clusterOptions: ClusterOptions = {},
): Trace {
  const allObjects = [namespaceNamed('shop'), crd, ...objects]
  return traceRequest(
    createRequest({ ...baseRequest, ...overrides }),
    createClusterState({ ...baseOptions, ...clusterOptions, objects: allObjects }),
  )
}

it('applies only the defaults of the webhook’s matched version after a patch', () => {
  const respondWithPatch = (path: string, op = 'add'): ClusterOptions => ({
    responses: {
      'h0.m.example.com': {
        type: 'responded',
        allowed: true,
        patch: [{ op, path, value: { injected: '1' } }],
      },
    },
  })
  const webhookForVersion = (version: string): KubeObject =>
    webhooks('Mutating', 'm', { rules: [ruleFor('example.com', version, 'things')] })
  const specOf = ({ objects }: Trace): unknown => objects.at(-1)?.spec
  expect(specOf(trace([webhookForVersion('v2')], {}, respondWithPatch('/metadata/labels')))).toEqual({
    size: 1,
    depth: 4,
  })
  expect(specOf(trace([webhookForVersion('v1')], {}, respondWithPatch('/metadata/labels')))).toEqual({
    size: 1,
  })
  const result = trace([webhookForVersion('v2')], {}, respondWithPatch('/unknown'))
  expect(result.objects.at(-1)).toMatchObject({ apiVersion: 'example.com/v1' })
  expect(result.objects.at(-1)).not.toHaveProperty('unknown')
})

it('lets a status mutation read the submitted labels, but does not store them', () => {
  const expression = "[JSONPatch{op: 'add', path: '/status/tier', value: object.metadata.labels.tier}]"
  const result = trace(
    [
      mutatingPolicy('p', expression, {
        matchConstraints: { resourceRules: [ruleFor('example.com', 'v1', 'things/status')] },
      }),
      mutatingBinding('p'),
    ],
    {
      operation: 'UPDATE',
      verb: 'patch',
      subresource: 'status',
      oldObject: thing(),
      object: thing({
        metadata: { name: 'a', namespace: 'shop', labels: { tier: 'db' } },
        spec: { size: 9 },
        status: {},
      }),
    },
  )
  expect(result.verdict).toBe('allowed')
  expect(result.objects.at(-1)).toMatchObject({ spec: { size: 1 }, status: { tier: 'db' } })
  expect(result.objects.at(-1)?.metadata).not.toHaveProperty('labels')
})

it('accepts a JSON patch but not an apply configuration for a Scale', () => {
  const scaleRequest: Partial<TraceRequest> = {
    operation: 'UPDATE',
    verb: 'update',
    subresource: 'scale',
    resource: { group: 'apps', version: 'v1', resource: 'deployments' },
    kind: { group: 'autoscaling', version: 'v1', kind: 'Scale' },
    object: toJsonObject({ apiVersion: 'autoscaling/v1', kind: 'Scale', spec: { replicas: 5 } }),
    oldObject: toJsonObject({ apiVersion: 'autoscaling/v1', kind: 'Scale', spec: { replicas: 1 } }),
  }
  const matchConstraints = { resourceRules: [ruleFor('apps', 'v1', 'deployments/scale')] }
  const applyPolicy = mutatingPolicy('p', '', {
    matchConstraints,
    mutations: [
      {
        patchType: 'ApplyConfiguration',
        applyConfiguration: { expression: 'Object{spec: Object.spec{replicas: 2}}' },
      },
    ],
  })
  expect(trace([applyPolicy, mutatingBinding('p')], scaleRequest).status).toMatchObject({
    code: 403,
    reason: 'Invalid',
    message:
      "policy 'p' with binding 'p-b' denied request: error applying patch: failed to convert patch object to typed object: no corresponding type for autoscaling/v1, Kind=Scale",
  })
  const expression = "[JSONPatch{op: 'replace', path: '/spec/replicas', value: 2}]"
  const patchPolicy = mutatingPolicy('p', expression, { matchConstraints })
  expect(trace([patchPolicy, mutatingBinding('p')], scaleRequest).objects.at(-1)).toMatchObject({
    spec: { replicas: 2 },
  })
})

it('reports invalid base64 from a policy with the decoder’s message', () => {
  const secretRequest: Partial<TraceRequest> = {
    resource: { group: '', version: 'v1', resource: 'secrets' },
    kind: { group: '', version: 'v1', kind: 'Secret' },
    object: toJsonObject({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'a', namespace: 'shop' } }),
  }
  const invalidDataPolicy = mutatingPolicy('p', '', {
    matchConstraints: { resourceRules: [ruleFor('', 'v1', 'secrets')] },
    mutations: [
      {
        patchType: 'ApplyConfiguration',
        applyConfiguration: { expression: 'Object{data: {"added": "1"}}' },
      },
    ],
  })
  expect(trace([invalidDataPolicy, mutatingBinding('p')], secretRequest).status?.message).toContain(
    'unable to convert unstructured object to /v1, Kind=Secret: error decoding from json: illegal base64 data at input byte 0',
  )
  expect(
    trace([], { ...secretRequest, object: toJsonObject({ ...secretRequest.object, data: { a: '!' } }) })
      .status,
  ).toEqual({
    code: 400,
    reason: 'BadRequest',
    message: 'Secret in version "v1" cannot be handled as a Secret: illegal base64 data at input byte 0',
  })
})
