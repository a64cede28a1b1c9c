import { describe, expect, it } from 'vitest'
import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import {
  binding,
  type ClusterOptions,
  createClusterState,
  createRequest,
  namespaceNamed,
  policy,
  resourceInfo,
  rule,
  servedResources,
  toJsonObject,
  webhooks,
} from '#test/support/admission/traceCluster.ts'
import { traceRequest } from './traceRequest.ts'

const shopNamespace = namespaceNamed('shop')
const trace = (
  objects: readonly KubeObject[],
  request: Partial<TraceRequest> = {},
  clusterOptions: ClusterOptions = {},
) =>
  traceRequest(
    createRequest(request),
    createClusterState({ objects: [shopNamespace, ...objects], ...clusterOptions }),
  )

const error: AppErrorBody = { kind: 'denied', message: 'No permission to list webhook configurations.' }

describe('the verdict', () => {
  it('is allowed if no step denies the request', () => {
    const result = trace([])
    expect([result.verdict, result.status, result.gaps, result.dependencies]).toEqual([
      'allowed',
      null,
      [],
      [],
    ])
  })

  it('is incomplete if relevant objects are unreadable', () => {
    const lists = { MutatingWebhookConfiguration: { state: 'unreadable', error } } as const
    expect(trace([], {}, { lists })).toMatchObject({ verdict: 'incomplete', gaps: [error] })
    const denyingPolicy = [policy('p', { validations: [{ expression: 'false' }] }), binding('p')]
    expect(trace(denyingPolicy, {}, { lists }).verdict).toBe('incomplete')
  })

  it('is denied if the unreadable objects only affect steps after the denial', () => {
    const lists = { ValidatingWebhookConfiguration: { state: 'unreadable', error } } as const
    const denyingPolicy = [policy('p', { validations: [{ expression: 'false' }] }), binding('p')]
    expect(trace(denyingPolicy, {}, { lists }).verdict).toBe('denied')
  })

  it('is incomplete while objects are loading', () => {
    const result = trace([], {}, { lists: { ValidatingAdmissionPolicy: { state: 'loading' } } })
    expect([result.verdict, result.dependencies]).toEqual([
      'incomplete',
      [
        {
          type: 'objects',
          query: {
            group: 'admissionregistration.k8s.io',
            version: '',
            kind: 'ValidatingAdmissionPolicy',
            namespace: '',
            name: '',
          },
        },
      ],
    ])
  })

  it('is unknown while the schema is loading and lists it as a dependency', () => {
    const result = trace([], {}, { schema: () => ({ state: 'loading' }) })
    expect(result.verdict).toBe('unknown')
    expect(result.dependencies).toContainEqual({
      type: 'schema',
      kind: { group: '', version: 'v1', kind: 'ConfigMap' },
    })
  })
})

const namespaceRequest = {
  resource: { group: '', version: 'v1', resource: 'namespaces' },
  kind: { group: '', version: 'v1', kind: 'Namespace' },
}

describe('between the mutating and the validating chain', () => {
  it('adds the finalizer and name label to a new Namespace', () => {
    const object = toJsonObject({ apiVersion: 'v1', kind: 'Namespace', metadata: { generateName: 'gen-' } })
    const result = trace([], { ...namespaceRequest, name: '', namespace: '', object })
    expect(result.objects.at(-1)).toMatchObject({
      metadata: { name: 'gen-xxxxx', labels: { 'kubernetes.io/metadata.name': 'gen-xxxxx' } },
      spec: { finalizers: ['kubernetes'] },
    })
    expect(result.assumptions.join()).toContain('the last five characters')
  })

  it('keeps the finalizers of an updated Namespace', () => {
    const metadata = { name: 'shop', labels: { 'kubernetes.io/metadata.name': 'shop' } }
    const oldObject = toJsonObject({
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata,
      spec: { finalizers: ['kubernetes', 'x/y'] },
    })
    const object = toJsonObject({ apiVersion: 'v1', kind: 'Namespace', metadata })
    const result = trace([], { ...namespaceRequest, operation: 'UPDATE', name: 'shop', object, oldObject })
    expect(result.objects.at(-1)).toMatchObject({ spec: { finalizers: ['kubernetes', 'x/y'] } })
  })

  it('warns about deleting a Job without a propagation policy', () => {
    const job = {
      resource: { group: 'batch', version: 'v1', resource: 'jobs' },
      kind: { group: 'batch', version: 'v1', kind: 'Job' },
    }
    const request = {
      ...job,
      operation: 'DELETE',
      verb: 'delete',
      object: null,
      oldObject: createRequest().object,
    } as const
    expect(trace([], request).warnings.join()).toContain('child pods are preserved by default')
    const rules = [rule({ apiGroups: ['batch'], resources: ['jobs'] })]
    const denied = trace([webhooks('Mutating', 'm', { rules })], request, {
      responses: { 'h0.m.example.com': { type: 'responded', allowed: false } },
    })
    expect(denied).toMatchObject({
      verdict: 'denied',
      warnings: [expect.stringContaining('child pods are preserved by default')],
    })
    expect(
      trace([], { ...request, options: toJsonObject({ propagationPolicy: 'Background' }) }).warnings,
    ).toEqual([])
  })
})

describe('kind-specific validation', () => {
  const aggregatedRequest = {
    resource: { group: 'metrics.example.com', version: 'v1', resource: 'samples' },
    kind: { group: 'metrics.example.com', version: 'v1', kind: 'Sample' },
  }

  it('reports that aggregated kinds are not validated', () => {
    const result = trace([], aggregatedRequest, {
      served: [...servedResources, resourceInfo('metrics.example.com/v1', 'samples', 'Sample')],
    })
    expect(result.verdict).toBe('unknown')
    expect(result.assumptions.join()).toContain('Sample is served by an aggregated API server')
  })

  it('validates webhook configurations', () => {
    const configuration = webhooks('Validating', 'w', { name: 'foo' })
    const groupVersion = { group: 'admissionregistration.k8s.io', version: 'v1' }
    const result = trace([], {
      resource: { ...groupVersion, resource: 'validatingwebhookconfigurations' },
      kind: { ...groupVersion, kind: configuration.kind },
      namespace: '',
      name: 'w',
      object: toJsonObject(configuration),
    })
    expect(result.status).toMatchObject({
      code: 422,
      reason: 'Invalid',
      message:
        'ValidatingWebhookConfiguration.admissionregistration.k8s.io "w" is invalid: webhooks[0].name: Invalid value: "foo": should be a domain with at least three segments separated by dots',
    })
  })

  it('uses the subresource kind for a custom resource’s subresource', () => {
    const scale = {
      resource: { group: 'example.com', version: 'v2', resource: 'things' },
      kind: { group: 'autoscaling', version: 'v1', kind: 'Scale' },
      subresource: 'scale',
      operation: 'UPDATE',
      verb: 'update',
      object: toJsonObject({
        apiVersion: 'autoscaling/v1',
        kind: 'Scale',
        metadata: { name: 'a', namespace: 'shop' },
        spec: { replicas: 1 },
      }),
    } as const
    const webhook = webhooks('Validating', 'w', {
      name: 'h',
      rules: [rule({ apiGroups: ['example.com'], apiVersions: ['v2'], resources: ['*/scale'] })],
    })
    const result = trace(
      [webhook],
      { ...scale, oldObject: scale.object },
      { responses: { h: { type: 'responded', allowed: true } } },
    )
    expect(result.verdict).toBe('allowed')
  })
})

describe('writing a webhook configuration', () => {
  const traceWrite = (name: string) => {
    const { webhooks: _, ...object } = webhooks('Validating', name)
    return trace([], {
      resource: {
        group: 'admissionregistration.k8s.io',
        version: 'v1',
        resource: 'validatingwebhookconfigurations',
      },
      kind: { group: 'admissionregistration.k8s.io', version: 'v1', kind: 'ValidatingWebhookConfiguration' },
      namespace: '',
      name,
      object: toJsonObject({ ...object, metadata: { name, namespace: 'ignored' } }),
    })
  }

  it('drops the namespace', () => {
    const result = traceWrite('w')
    expect([result.verdict, result.objects.at(-1)?.metadata]).toEqual(['allowed', { name: 'w' }])
  })

  it('warns about a name reserved for static manifests', () => {
    expect(traceWrite('w').warnings).toEqual([])
    expect(traceWrite('w.static.k8s.io').warnings).toEqual([
      expect.stringContaining('reserved for static manifest-based configurations'),
    ])
  })

  it('requires a valid name', () => {
    expect(traceWrite('').status?.message).toContain('metadata.name: Required value')
    expect(traceWrite('Upper').status?.message).toContain('metadata.name: Invalid value: "Upper"')
  })
})

it('warns about a deprecated version', () => {
  const crd: KubeObject = {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'things.example.com' },
    spec: {
      group: 'example.com',
      names: { kind: 'Thing', plural: 'things' },
      scope: 'Namespaced',
      versions: [{ name: 'v2', served: true, storage: true, deprecated: true, schema: {} }],
    },
  }
  const result = trace([crd], {
    resource: { group: 'example.com', version: 'v2', resource: 'things' },
    kind: { group: 'example.com', version: 'v2', kind: 'Thing' },
    object: toJsonObject({
      apiVersion: 'example.com/v2',
      kind: 'Thing',
      metadata: { name: 'a', namespace: 'shop' },
    }),
  })
  expect(result.warnings).toEqual(['example.com/v2 Thing is deprecated'])
})
