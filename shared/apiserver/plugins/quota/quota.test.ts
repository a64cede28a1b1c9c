import { describe, expect, it } from 'vitest'
import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import type { JsonObject } from '#shared/kube/index.ts'
import { createClusterState, createRequest, unreadable } from '#test/support/admission/pluginCluster.ts'
import { resourceQuota } from './resourceQuota.ts'

const quota = (hard: object, used: object, spec: object = {}, name = 'q') => ({
  metadata: { name, namespace: 'shop' },
  spec,
  status: { hard, used },
})
const runPlugin = (request: TraceRequest, ...quotas: readonly object[]) =>
  resourceQuota.run(request, request.object, createClusterState(['ResourceQuota', quotas]))
const denialMessage = (request: TraceRequest, ...quotas: readonly object[]) =>
  runPlugin(request, ...quotas).denied?.message.replace(/^\S+ "\S+" is forbidden: /, '')

const podRequest = (requests: JsonObject, podSpec: JsonObject = {}, overrides: Partial<TraceRequest> = {}) =>
  createRequest(
    { metadata: { name: 'p' }, spec: { containers: [{ name: 'c', resources: { requests } }], ...podSpec } },
    overrides,
  )
const resourceRequest = (
  group: string,
  resource: string,
  object: JsonObject,
  overrides: Partial<TraceRequest> = {},
) => createRequest(object, { resource: { group, version: 'v1', resource }, name: 'x', ...overrides })

describe('ResourceQuota', () => {
  it('denies a request over quota and reports the requested, used and limit values', () => {
    const request = podRequest({ cpu: '600m', memory: '1Gi' })
    const result = runPlugin(
      request,
      quota({ 'requests.cpu': '2', pods: '5' }, { 'requests.cpu': '1500m', pods: '1' }),
    )
    expect(result.denied).toEqual({
      code: 403,
      reason: 'Forbidden',
      message:
        'pods "p" is forbidden: exceeded quota: q, requested: requests.cpu=600m, used: requests.cpu=1500m, limited: requests.cpu=2',
    })
    expect(result.steps).toMatchObject([
      { outcome: 'denied', name: 'q', field: 'status.hard["requests.cpu"]' },
    ])
  })

  it('reports the charge for a request within quota', () => {
    const { steps } = runPlugin(
      podRequest({ cpu: '500m' }),
      quota({ cpu: '2', pods: '5' }, { cpu: '1', pods: '1' }),
    )
    expect(steps).toMatchObject([
      {
        outcome: 'passed',
        reason:
          'The request counts cpu=500m,pods=1 against ResourceQuota q. Used: cpu=1,pods=1 of cpu=2,pods=5.',
      },
    ])
  })

  it.each<[string, TraceRequest, object, object, string | undefined]>([
    [
      'requires containers to specify tracked resources',
      podRequest({}),
      { 'limits.cpu': '1', memory: '1' },
      {},
      'failed quota: q: must specify limits.cpu for: c; memory for: c',
    ],
    [
      'accepts pod-level resources instead of container resources',
      podRequest({}, { resources: { requests: { cpu: '1' } } }),
      { cpu: '1' },
      { cpu: '0' },
      undefined,
    ],
    [
      'denies if current usage is unknown',
      podRequest({ cpu: '1' }),
      { cpu: '1', pods: '1' },
      { cpu: '0' },
      'status unknown for quota: q, resources: cpu,pods',
    ],
    [
      'counts extended resources as requests',
      podRequest({ 'example.com/gpu': '2' }),
      { 'requests.example.com/gpu': '1' },
      { 'requests.example.com/gpu': '0' },
      'exceeded quota: q, requested: requests.example.com/gpu=2, used: requests.example.com/gpu=0, limited: requests.example.com/gpu=1',
    ],
    [
      'counts pod overhead',
      podRequest({ cpu: '1' }, { overhead: { cpu: '1' } }),
      { cpu: '1' },
      { cpu: '0' },
      'exceeded quota: q, requested: cpu=2, used: cpu=0, limited: cpu=1',
    ],
    ['ignores quotas for other resources', podRequest({}), { services: '0' }, { services: '0' }, undefined],
  ])('%s', (_, request, hard, used, expected) => {
    expect(denialMessage(request, quota(hard, used))).toBe(expected)
  })

  const exhaustedStatus = { hard: { pods: '0' }, used: { pods: '0' } }
  const scopeSelectorSpec = (scopeName: string, operator: string, values?: readonly string[]) => ({
    scopeSelector: {
      matchExpressions: [{ scopeName, operator, ...(values === undefined ? {} : { values }) }],
    },
  })
  it.each<[string, object, JsonObject, boolean]>([
    ['Terminating', { scopes: ['Terminating'] }, { activeDeadlineSeconds: 0 }, true],
    ['Terminating without a deadline', { scopes: ['Terminating'] }, {}, false],
    ['NotTerminating', { scopes: ['NotTerminating'] }, {}, true],
    ['BestEffort', { scopes: ['BestEffort'] }, { containers: [{ name: 'c' }] }, true],
    ['NotBestEffort', { scopes: ['NotBestEffort'] }, { containers: [{ name: 'c' }] }, false],
    ['only one of two scopes matches', { scopes: ['BestEffort', 'Terminating'] }, { containers: [] }, false],
    [
      'In with a listed priority class',
      scopeSelectorSpec('PriorityClass', 'In', ['high']),
      { priorityClassName: 'high' },
      true,
    ],
    [
      'In with an unlisted priority class',
      scopeSelectorSpec('PriorityClass', 'In', ['high']),
      { priorityClassName: 'low' },
      false,
    ],
    ['NotIn without a priority class', scopeSelectorSpec('PriorityClass', 'NotIn', ['high']), {}, true],
    ['Exists without a priority class', scopeSelectorSpec('PriorityClass', 'Exists'), {}, false],
    ['DoesNotExist without a priority class', scopeSelectorSpec('PriorityClass', 'DoesNotExist'), {}, true],
    [
      'affinity across namespaces',
      { scopes: ['CrossNamespacePodAffinity'] },
      {
        affinity: {
          podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ namespaceSelector: {} }] },
        },
      },
      true,
    ],
    [
      'affinity within a namespace',
      { scopes: ['CrossNamespacePodAffinity'] },
      { affinity: { podAffinity: {} } },
      false,
    ],
  ])('evaluates quota scopes: %s', (_, spec, podSpec, applies) => {
    const result = runPlugin(podRequest({ cpu: '1' }, podSpec), {
      ...quota({}, {}, spec),
      status: exhaustedStatus,
    })
    expect(result.denied !== undefined).toBe(applies)
    if (!applies) expect(result.steps).toMatchObject([{ outcome: 'notMatched', name: 'q' }])
  })

  it.each<[string, TraceRequest, string, string]>([
    ['objects of any kind', resourceRequest('apps', 'deployments', {}), 'count/deployments.apps', '1'],
    ['legacy resource aliases', resourceRequest('', 'secrets', {}), 'secrets', '1'],
    ['services', resourceRequest('', 'services', { spec: {} }), 'services', '1'],
    [
      'node ports',
      resourceRequest('', 'services', { spec: { type: 'NodePort', ports: [{}, {}] } }),
      'services.nodeports',
      '2',
    ],
    [
      'load balancers',
      resourceRequest('', 'services', { spec: { type: 'LoadBalancer', ports: [{}] } }),
      'services.loadbalancers',
      '1',
    ],
    [
      'explicit node ports of a load balancer',
      resourceRequest('', 'services', {
        spec: {
          type: 'LoadBalancer',
          allocateLoadBalancerNodePorts: false,
          ports: [{ nodePort: 30000 }, {}],
        },
      }),
      'services.nodeports',
      '1',
    ],
    ['PVCs', resourceRequest('', 'persistentvolumeclaims', { spec: {} }), 'persistentvolumeclaims', '1'],
    [
      'storage per StorageClass, rounded up to whole bytes',
      resourceRequest('', 'persistentvolumeclaims', {
        spec: { storageClassName: 'gold', resources: { requests: { storage: '1500m' } } },
      }),
      'gold.storageclass.storage.k8s.io/requests.storage',
      '2',
    ],
  ])('counts %s', (_, request, resource, quantity) => {
    expect(denialMessage(request, quota({ [resource]: '0' }, { [resource]: '0' }))).toBe(
      `exceeded quota: q, requested: ${resource}=${quantity}, used: ${resource}=0, limited: ${resource}=0`,
    )
  })

  it('charges an update only for the increase', () => {
    const claim = (storage: string) => ({
      metadata: { resourceVersion: '1' },
      spec: { resources: { requests: { storage } } },
    })
    const request = resourceRequest('', 'persistentvolumeclaims', claim('3Gi'), {
      operation: 'UPDATE',
      oldObject: claim('1Gi'),
    })
    const limit = { 'requests.storage': '4Gi', persistentvolumeclaims: '1' }
    const { steps } = runPlugin(
      request,
      quota(limit, { 'requests.storage': '1Gi', persistentvolumeclaims: '1' }),
    )
    expect(steps).toMatchObject([
      {
        reason:
          'The request counts requests.storage=2Gi against ResourceQuota q. Used: requests.storage=1Gi of requests.storage=4Gi.',
      },
    ])
  })

  it.each<[string, TraceRequest]>([
    ['cluster-scoped objects', resourceRequest('', 'nodes', {}, { namespace: '' })],
    ['events', resourceRequest('events.k8s.io', 'events', {})],
    ['access reviews', resourceRequest('authorization.k8s.io', 'selfsubjectaccessreviews', {})],
    ['a delete', podRequest({}, {}, { operation: 'DELETE' })],
    ['a pod update', podRequest({}, {}, { operation: 'UPDATE', oldObject: { spec: {} } })],
    [
      'a status update',
      resourceRequest('apps', 'deployments', {}, { operation: 'UPDATE', subresource: 'status' }),
    ],
  ])('does not count %s', (_, request) => {
    const zeroCounts = { pods: '0', 'count/deployments.apps': '0', 'count/events.events.k8s.io': '0' }
    expect(runPlugin(request, quota(zeroCounts, zeroCounts)).steps).toEqual([])
  })

  it('counts finished pods only toward count/pods', () => {
    const finishedPod = createRequest({ metadata: {}, spec: { containers: [] }, status: { phase: 'Failed' } })
    expect(denialMessage(finishedPod, quota({ pods: '0' }, { pods: '0' }))).toBeUndefined()
    expect(denialMessage(finishedPod, quota({ 'count/pods': '0' }, { 'count/pods': '0' }))).toMatch(
      /^exceeded/,
    )
  })

  it('reports unknown if quotas are unreadable or usage depends on an object that is not provided', () => {
    const cluster = createClusterState(['ResourceQuota', unreadable('resourcequotas')])
    const request = podRequest({})
    expect(resourceQuota.run(request, request.object, cluster)).toMatchObject({
      steps: [{ outcome: 'unknown' }],
      gaps: [{ resource: 'resourcequotas' }],
    })
    const objectlessRequest = { ...request, isObjectKnown: false }
    expect(runPlugin(objectlessRequest, quota({ pods: '0' }, { pods: '0' })).steps).toMatchObject([
      { outcome: 'unknown' },
    ])
    const deployment = resourceRequest('apps', 'deployments', {}, { isObjectKnown: false })
    expect(
      denialMessage(deployment, quota({ 'count/deployments.apps': '0' }, { 'count/deployments.apps': '0' })),
    ).toMatch(/^exceeded/)
  })
})
