import { describe, expect, it } from 'vitest'
import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import type { JsonObject } from '#shared/kube/index.ts'
import {
  createClusterState,
  createRequest,
  resourceInfo,
  toJsonObject,
} from '#test/support/admission/traceCluster.ts'
import { prepareBuiltIn } from './builtInStrategy.ts'

const statusSubresource = { subresources: [['status', '']] as const }
const cluster = createClusterState({
  served: [
    resourceInfo('v1', 'pods', 'Pod', statusSubresource),
    resourceInfo('v1', 'nodes', 'Node', { namespaced: false, ...statusSubresource }),
    resourceInfo('v1', 'persistentvolumeclaims', 'PersistentVolumeClaim', statusSubresource),
    resourceInfo('v1', 'namespaces', 'Namespace', { namespaced: false, ...statusSubresource }),
    resourceInfo('v1', 'configmaps', 'ConfigMap'),
    resourceInfo('apps/v1', 'deployments', 'Deployment', statusSubresource),
    resourceInfo('apps/v1', 'daemonsets', 'DaemonSet', statusSubresource),
    resourceInfo('networking.k8s.io/v1', 'servicecidrs', 'ServiceCIDR', {
      namespaced: false,
      ...statusSubresource,
    }),
    resourceInfo('apiregistration.k8s.io/v1', 'apiservices', 'APIService', {
      namespaced: false,
      ...statusSubresource,
    }),
    resourceInfo('autoscaling/v1', 'horizontalpodautoscalers', 'HorizontalPodAutoscaler', statusSubresource),
  ],
})

function prepareForStorage(
  apiVersion: string,
  resource: string,
  object: object,
  overrides: Partial<TraceRequest> = {},
): JsonObject {
  const [group = '', version = ''] = apiVersion.includes('/') ? apiVersion.split('/') : ['', apiVersion]
  const kind = cluster.servedApis.resources.find(candidate => candidate.resource === resource)?.kind ?? ''
  const withTypeMeta = (body: object): JsonObject => toJsonObject({ apiVersion, kind, ...body })
  const request = createRequest({
    resource: { group, version, resource },
    kind: { group, version, kind },
    object: withTypeMeta(object),
    ...overrides,
    ...(overrides.oldObject == null
      ? {}
      : { oldObject: withTypeMeta(overrides.oldObject), operation: 'UPDATE' }),
  })
  return prepareBuiltIn(withTypeMeta(object), request, cluster)
}

const submitted = {
  metadata: { name: 'a', labels: { b: '2' } },
  spec: { replicas: 2 },
  status: { replicas: 9 },
}
const stored = { metadata: { name: 'a', labels: { b: '1' } }, spec: { replicas: 1 }, status: { replicas: 1 } }
const oldObject = toJsonObject(stored)

describe('create', () => {
  it('resets the status', () => {
    expect(prepareForStorage('apps/v1', 'deployments', submitted)).toMatchObject({
      spec: { replicas: 2 },
      status: {},
    })
    expect(prepareForStorage('apps/v1', 'deployments', submitted).status).not.toHaveProperty('replicas')
    expect(prepareForStorage('v1', 'persistentvolumeclaims', submitted).status).toEqual({ phase: 'Pending' })
    expect(prepareForStorage('v1', 'namespaces', submitted).status).toEqual({ phase: 'Active' })
  })

  it('keeps the status for kinds that have no status subresource or accept it from the client', () => {
    for (const [apiVersion, resource] of [
      ['v1', 'configmaps'],
      ['v1', 'nodes'],
      ['networking.k8s.io/v1', 'servicecidrs'],
    ] as const)
      expect(prepareForStorage(apiVersion, resource, submitted).status).toEqual(submitted.status)
  })

  it.each([
    ['BestEffort', [{}, { limits: { cpu: '0' } }]],
    ['Burstable', [{ limits: { cpu: '1', memory: '1Gi' }, requests: { cpu: '1', memory: '1Gi' } }, {}]],
    ['Burstable', [{ limits: { cpu: '1', memory: '1Gi' }, requests: { cpu: '500m', memory: '1Gi' } }]],
    ['Burstable', [{ limits: { cpu: '1' }, requests: { cpu: '1' } }]],
    ['Guaranteed', [{ limits: { cpu: '1', memory: '1Gi' }, requests: { cpu: '1', memory: '1Gi' } }]],
  ])('derives QoS class %s from container resources', (qosClass, containerResources) => {
    const spec = { containers: containerResources.map(resources => ({ resources })) }
    expect(prepareForStorage('v1', 'pods', { spec, status: { phase: 'Failed' } }).status).toEqual({
      phase: 'Pending',
      qosClass,
    })
  })

  it('uses pod-level resources for the QoS class and tolerates malformed specs', () => {
    const quantities = { cpu: '1', memory: '1Gi' }
    const podLevelSpec = { containers: [{}], resources: { limits: quantities, requests: quantities } }
    expect(prepareForStorage('v1', 'pods', { spec: podLevelSpec }).status).toMatchObject({
      qosClass: 'Guaranteed',
    })
    for (const spec of [null, { containers: 'x' }, { containers: [null, 1, { resources: [] }] }])
      expect(prepareForStorage('v1', 'pods', { spec }).status).toMatchObject({ qosClass: 'BestEffort' })
  })
})

describe('update', () => {
  it('keeps the stored status, even if it is absent', () => {
    expect(prepareForStorage('apps/v1', 'deployments', submitted, { oldObject })).toMatchObject({
      spec: submitted.spec,
      status: stored.status,
      metadata: submitted.metadata,
    })
    const withoutStatus = toJsonObject({ spec: {} })
    expect(
      prepareForStorage('apps/v1', 'daemonsets', submitted, { oldObject: withoutStatus }),
    ).not.toHaveProperty('status')
  })

  it('keeps the spec and kind-specific metadata on a status write', () => {
    const writeStatus = (apiVersion: string, resource: string, object: object = submitted): JsonObject =>
      prepareForStorage(apiVersion, resource, object, { oldObject, subresource: 'status' })
    const expected = { spec: stored.spec, status: submitted.status }
    expect(writeStatus('apps/v1', 'daemonsets')).toMatchObject({
      ...expected,
      metadata: { labels: { b: '2' } },
    })
    expect(writeStatus('apps/v1', 'deployments')).toMatchObject({
      ...expected,
      metadata: { labels: { b: '1' } },
    })
    const annotated = { ...submitted, metadata: { annotations: { a: 'b' }, finalizers: ['x'] } }
    expect(writeStatus('apiregistration.k8s.io/v1', 'apiservices', annotated).metadata).toEqual({
      labels: { b: '1' },
    })
    expect(writeStatus('v1', 'pods', { ...submitted, metadata: { ownerReferences: [{}] } }).metadata).toEqual(
      {},
    )
  })

  it('leaves writes to other subresources unchanged', () => {
    expect(prepareForStorage('v1', 'pods', submitted, { oldObject, subresource: 'eviction' })).toMatchObject(
      submitted,
    )
  })

  it('treats the status annotations of a v1 HPA as status', () => {
    const annotation = 'autoscaling.alpha.kubernetes.io/conditions'
    const conditions = JSON.stringify([{ type: 'AbleToScale', status: 'True', lastTransitionTime: null }])
    const createHpa = (annotations: object, status: object): object => ({
      metadata: { name: 'a', annotations },
      spec: { maxReplicas: 2, scaleTargetRef: { kind: 'Deployment', name: 'd' } },
      status,
    })
    const updated = createHpa({ team: 'shop' }, { currentReplicas: 5, desiredReplicas: 5 })
    const before = toJsonObject(
      createHpa({ [annotation]: conditions }, { currentReplicas: 1, desiredReplicas: 1 }),
    )
    const result = prepareForStorage('autoscaling/v1', 'horizontalpodautoscalers', updated, {
      oldObject: before,
    })
    expect(result).toMatchObject({
      apiVersion: 'autoscaling/v1',
      metadata: { annotations: { team: 'shop', [annotation]: expect.stringContaining('AbleToScale') } },
      status: { currentReplicas: 1 },
    })
    const newHpa = createHpa({ [annotation]: conditions }, { currentReplicas: 5, desiredReplicas: 5 })
    const created = prepareForStorage('autoscaling/v1', 'horizontalpodautoscalers', newHpa)
    expect(created.metadata).not.toHaveProperty(`annotations.${annotation}`)
    expect(created).toMatchObject({ status: { currentReplicas: 0, desiredReplicas: 0 } })
  })
})
