import { describe, expect, it } from 'vitest'
import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import type { JsonObject } from '#shared/kube/index.ts'
import { createClusterState, createRequest, unreadable } from '#test/support/admission/pluginCluster.ts'
import type { AdmissionPlugin } from '../admissionPlugin.ts'
import { limitRangerMutation, limitRangerValidation } from './limitRanger.ts'
import { serviceAccount, serviceAccountValidation } from './serviceAccount.ts'

const runPlugin = (plugin: AdmissionPlugin, request: TraceRequest, cluster: ClusterState) =>
  plugin.run(request, request.object, cluster)
const podRequest = (spec: JsonObject, metadata: JsonObject = { name: 'p' }) =>
  createRequest({ metadata, spec })
const specOf = (object: JsonObject | null) => object?.spec as JsonObject
const account = (overrides: object = {}) => ({
  metadata: { name: 'default', namespace: 'shop' },
  ...overrides,
})
const clusterWithAccounts = (...items: readonly object[]) => createClusterState(['ServiceAccount', items])
const container = (name: string, overrides: JsonObject = {}): JsonObject => ({ name, ...overrides })

describe('ServiceAccount', () => {
  it('sets the default account and mounts its token in every container', () => {
    const request = podRequest({ containers: [container('a')], initContainers: [container('i')] })
    const result = runPlugin(serviceAccount, request, clusterWithAccounts(account()))
    const mount = {
      name: 'kube-api-access-xxxxx',
      readOnly: true,
      mountPath: '/var/run/secrets/kubernetes.io/serviceaccount',
    }
    expect(specOf(result.object)).toMatchObject({
      serviceAccountName: 'default',
      serviceAccount: 'default',
      containers: [{ volumeMounts: [mount] }],
      initContainers: [{ volumeMounts: [mount] }],
      volumes: [{ name: 'kube-api-access-xxxxx', projected: { defaultMode: 420 } }],
    })
    expect(result.assumptions).toEqual([
      'The API server generates a random suffix for the token volume name. The trace shows the name as kube-api-access-xxxxx.',
    ])
  })

  it.each([
    ['does not mount the token if the pod opts out', { automountServiceAccountToken: false }, {}, false],
    ['does not mount the token if the account opts out', {}, { automountServiceAccountToken: false }, false],
    [
      'mounts the token if the pod opts in and the account opts out',
      { automountServiceAccountToken: true },
      { automountServiceAccountToken: false },
      true,
    ],
    [
      'adds no token volume if every container already uses the mount path',
      {
        containers: [
          container('a', { volumeMounts: [{ mountPath: '/var/run/secrets/kubernetes.io/serviceaccount' }] }),
        ],
      },
      {},
      false,
    ],
  ])('%s', (_, spec, overrides, isMounted) => {
    const request = podRequest({ containers: [container('a')], ...spec })
    const { object } = runPlugin(serviceAccount, request, clusterWithAccounts(account(overrides)))
    expect(specOf(object).volumes !== undefined).toBe(isMounted)
  })

  it('reuses an existing token volume', () => {
    const request = podRequest({ containers: [container('a')], volumes: [{ name: 'kube-api-access-abcde' }] })
    const { object } = runPlugin(serviceAccount, request, clusterWithAccounts(account()))
    expect(specOf(object)).toMatchObject({
      volumes: [{ name: 'kube-api-access-abcde' }],
      containers: [{ volumeMounts: [{ name: 'kube-api-access-abcde' }] }],
    })
  })

  it('copies pull secrets to a pod that has none', () => {
    const cluster = clusterWithAccounts(account({ imagePullSecrets: [{ name: 's' }] }))
    expect(specOf(runPlugin(serviceAccount, podRequest({}), cluster).object).imagePullSecrets).toEqual([
      { name: 's' },
    ])
    const podWithSecret = podRequest({ imagePullSecrets: [{ name: 'app-secret' }] })
    expect(specOf(runPlugin(serviceAccount, podWithSecret, cluster).object).imagePullSecrets).toEqual([
      { name: 'app-secret' },
    ])
  })

  it.each([
    [
      'a missing account',
      { serviceAccountName: 'missing' },
      'error looking up service account shop/missing: serviceaccount "missing" not found',
    ],
    [
      'an unlisted secret in a volume',
      { serviceAccountName: 'strict', volumes: [{ name: 'v', secret: { secretName: 'other' } }] },
      'volume with secret.secretName="other" is not allowed because service account strict does not reference that secret',
    ],
    [
      'an unlisted secret in env',
      {
        serviceAccountName: 'strict',
        containers: [
          container('a', { env: [{ name: 'E', valueFrom: { secretKeyRef: { name: 'other' } } }] }),
        ],
      },
      'container a with envVar E referencing secret.secretName="other" is not allowed because service account strict does not reference that secret',
    ],
    [
      'an unlisted secret in envFrom of an init container',
      {
        serviceAccountName: 'strict',
        initContainers: [container('i', { envFrom: [{ secretRef: { name: 'other' } }] })],
      },
      'init container i with envFrom referencing secret.secretName="other" is not allowed because service account strict does not reference that secret',
    ],
    [
      'an unlisted pull secret',
      { serviceAccountName: 'strict', imagePullSecrets: [{ name: 'other' }] },
      'imagePullSecrets[0].name="other" is not allowed because service account strict does not reference that imagePullSecret',
    ],
  ])('rejects %s', (_, spec, detail) => {
    const strictAccount = {
      metadata: {
        name: 'strict',
        namespace: 'shop',
        annotations: { 'kubernetes.io/enforce-mountable-secrets': 'true' },
      },
      secrets: [{ name: 'app-secret' }],
    }
    const message = `pods "p" is forbidden: ${detail}`
    expect(
      runPlugin(serviceAccount, podRequest(spec), clusterWithAccounts(strictAccount)).denied?.message,
    ).toBe(message)
    expect(
      runPlugin(serviceAccountValidation, podRequest(spec), clusterWithAccounts(strictAccount)).denied
        ?.message,
    ).toBe(message)
  })

  it.each([
    ['an account', { serviceAccountName: 'x' }, 'a mirror pod may not reference service accounts'],
    ['a secret', { volumes: [{ secret: { secretName: 's' } }] }, 'a mirror pod may not reference secrets'],
    [
      'a token',
      { volumes: [{ projected: { sources: [{ serviceAccountToken: {} }] } }] },
      'a mirror pod may not use ServiceAccountToken volume projections',
    ],
    ['nothing', { containers: [container('a')] }, undefined],
  ])('validates a mirror pod that references %s', (_, spec, detail) => {
    const mirror = podRequest(spec, { name: 'p', annotations: { 'kubernetes.io/config.mirror': 'x' } })
    const result = runPlugin(serviceAccount, mirror, clusterWithAccounts())
    expect(result.denied?.message).toBe(detail === undefined ? undefined : `pods "p" is forbidden: ${detail}`)
    expect(result.object).toBe(mirror.object)
  })

  it('is unknown if ServiceAccounts are unreadable', () => {
    const result = runPlugin(
      serviceAccount,
      podRequest({}),
      createClusterState(['ServiceAccount', unreadable('serviceaccounts')]),
    )
    expect(result).toMatchObject({ steps: [{ outcome: 'unknown' }], gaps: [{ resource: 'serviceaccounts' }] })
  })
})

const clusterWithLimit = (limit: JsonObject) =>
  createClusterState([
    'LimitRange',
    [{ metadata: { name: 'limits', namespace: 'shop' }, spec: { limits: [limit] } }],
  ])
const containerWithResources = (requests: JsonObject, limits: JsonObject = {}, name = 'a') =>
  container(name, { resources: { requests, limits } })

describe('LimitRanger', () => {
  it('applies defaults and records them in an annotation', () => {
    const request = podRequest({
      containers: [containerWithResources({ cpu: '1' })],
      initContainers: [container('i')],
    })
    const limit = { type: 'Container', default: { cpu: '2', memory: '1Gi' }, defaultRequest: { cpu: '100m' } }
    const { object, steps } = runPlugin(limitRangerMutation, request, clusterWithLimit(limit))
    expect(object).toMatchObject({
      metadata: {
        annotations: {
          'kubernetes.io/limit-ranger':
            'LimitRanger plugin set: cpu, memory limit for container a; cpu request for init container i; cpu, memory limit for init container i',
        },
      },
      spec: {
        containers: [{ resources: { requests: { cpu: '1' }, limits: { cpu: '2', memory: '1Gi' } } }],
        initContainers: [{ resources: { requests: { cpu: '100m' } } }],
      },
    })
    expect(steps).toMatchObject([{ name: 'limits', outcome: 'mutated' }])
  })

  it.each([
    [
      'no request',
      {},
      {},
      { min: { cpu: '1' } },
      'minimum cpu usage per Container is 1.  No request is specified',
    ],
    [
      'request below the minimum',
      { cpu: '500m' },
      {},
      { min: { cpu: '1' } },
      'minimum cpu usage per Container is 1, but request is 500m',
    ],
    [
      'limit below the minimum',
      { cpu: '1' },
      { cpu: '0.5' },
      { min: { cpu: '1' } },
      'minimum cpu usage per Container is 1, but limit is 500m',
    ],
    [
      'no limit',
      { cpu: '1' },
      {},
      { max: { cpu: '1' } },
      'maximum cpu usage per Container is 1.  No limit is specified',
    ],
    [
      'limit above the maximum',
      {},
      { memory: '2Gi' },
      { max: { memory: '1Gi' } },
      'maximum memory usage per Container is 1Gi, but limit is 2Gi',
    ],
    [
      'request above the maximum',
      { cpu: '2' },
      { cpu: '1' },
      { max: { cpu: '1' } },
      'maximum cpu usage per Container is 1, but request is 2',
    ],
    [
      'ratio above the maximum',
      { cpu: '1' },
      { cpu: '3' },
      { maxLimitRequestRatio: { cpu: '2' } },
      'cpu max limit to request ratio per Container is 2, but provided ratio is 3.000000',
    ],
    [
      'ratio without a request',
      {},
      { cpu: '3' },
      { maxLimitRequestRatio: { cpu: '2' } },
      'cpu max limit to request ratio per Container is 2, but no request is specified or request is 0',
    ],
    ['values within bounds', { cpu: '1' }, { cpu: '2' }, { min: { cpu: '1' }, max: { cpu: '2' } }, undefined],
  ])('checks container bounds: %s', (_, requests, limits, limit, detail) => {
    const request = podRequest({ containers: [containerWithResources(requests, limits)] })
    const result = runPlugin(
      limitRangerValidation,
      request,
      clusterWithLimit({ type: 'Container', ...limit }),
    )
    expect(result.denied?.message).toBe(detail === undefined ? undefined : `pods "p" is forbidden: ${detail}`)
  })

  it('uses the larger of the container sum and the largest init container', () => {
    const spec = {
      containers: [containerWithResources({ cpu: '1' }), containerWithResources({ cpu: '1' }, {}, 'b')],
      initContainers: [containerWithResources({ cpu: '3' })],
    }
    const denied = runPlugin(
      limitRangerValidation,
      podRequest(spec),
      clusterWithLimit({ type: 'Pod', min: { cpu: '4' } }),
    ).denied
    expect(denied?.message).toMatch(/per Pod is 4, but request is 3$/)
    const withSidecar = {
      ...spec,
      initContainers: [{ ...containerWithResources({ cpu: '3' }), restartPolicy: 'Always' }],
    }
    const sidecarDenial = runPlugin(
      limitRangerValidation,
      podRequest(withSidecar),
      clusterWithLimit({ type: 'Pod', min: { cpu: '6' } }),
    ).denied
    expect(sidecarDenial?.message).toMatch(/per Pod is 6, but request is 5$/)
  })

  it('checks the storage request of a PVC', () => {
    const claim = createRequest(
      { spec: { resources: { requests: { storage: '5Gi' } } } },
      { resource: { group: '', version: 'v1', resource: 'persistentvolumeclaims' }, name: 'data' },
    )
    const limit = { type: 'PersistentVolumeClaim', max: { storage: '2Gi' } }
    expect(runPlugin(limitRangerValidation, claim, clusterWithLimit(limit)).denied?.message).toBe(
      'persistentvolumeclaims "data" is forbidden: maximum storage usage per PersistentVolumeClaim is 2Gi, but request is 5Gi',
    )
  })

  it.each([
    ['skips an update', { operation: 'UPDATE' as const }, 0],
    ['checks a resize', { operation: 'UPDATE' as const, subresource: 'resize' }, 1],
    ['skips a terminating pod', { oldObject: { metadata: { deletionTimestamp: 'x' } } }, 0],
  ])('%s', (_, overrides, stepCount) => {
    const request = { ...podRequest({ containers: [] }), ...overrides }
    expect(
      runPlugin(limitRangerValidation, request, clusterWithLimit({ type: 'Container' })).steps,
    ).toHaveLength(stepCount)
  })

  it('is unknown if LimitRanges are unreadable and skipped if there are none', () => {
    expect(
      runPlugin(
        limitRangerMutation,
        podRequest({}),
        createClusterState(['LimitRange', unreadable('limitranges')]),
      ).gaps,
    ).toHaveLength(1)
    expect(runPlugin(limitRangerMutation, podRequest({}), createClusterState()).steps).toEqual([])
  })

  it('is unknown if the request object is unknown', () => {
    const objectlessRequest = { ...podRequest({}), isObjectKnown: false }
    expect(
      runPlugin(limitRangerMutation, objectlessRequest, clusterWithLimit({ type: 'Container' })).steps,
    ).toMatchObject([{ outcome: 'unknown' }])
  })
})
