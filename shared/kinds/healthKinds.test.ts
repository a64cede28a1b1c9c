import { describe, expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import { canHaveHealth, healthLabel, healthOf } from './health.ts'
import { kindRegistry } from './kindRegistry.ts'

/** @param type for example `apps/Deployment` */
function createObject(type: string, fields: object): KubeObject {
  const [group, kind = ''] = type.split('/')
  return { apiVersion: group ? `${group}/v1` : 'v1', kind, metadata: { name: 'x', generation: 2 }, ...fields }
}

/** Each text has the form `Type=Status` or `Type=Status:Reason`. */
const conditions = (...texts: readonly string[]) => ({
  conditions: texts.map(text => {
    const [type, status, reason] = text.split(/[=:]/)
    return { type, status, reason }
  }),
})

/** Formats the health as `<state> <label>`. The state `null` means that the object has no health state. */
function describeHealth(type: string, status: unknown, fields: object = {}): string {
  const health = healthOf(createObject(type, { status, ...fields }))
  return `${health.state} ${healthLabel(health)}`.trim()
}

type Case = [type: string, status: unknown, expected: string, fields?: object]
const expectHealth = (...[type, status, expected, fields]: Case): void =>
  expect(describeHealth(type, status, fields)).toBe(expected)

const hpa = 'autoscaling/HorizontalPodAutoscaler'
const pdb = 'policy/PodDisruptionBudget'
const crd = 'apiextensions.k8s.io/CustomResourceDefinition'
const csr = 'certificates.k8s.io/CertificateSigningRequest'
const resourceClaim = 'resource.k8s.io/ResourceClaim'
const loadBalancerFields = { spec: { type: 'LoadBalancer' } }

it.each<Case>([
  ['apps/Deployment', undefined, 'unknown No status'],
  ['apps/Deployment', {}, 'unknown No status'],
  ['apps/StatefulSet', { replicas: 0, availableReplicas: 0 }, 'unknown No status'],
  ['apps/DaemonSet', undefined, 'unknown No status'],
  ['apps/ReplicaSet', undefined, 'unknown No status'],
  ['batch/Job', undefined, 'progressing No status'],
  [
    'apps/ReplicaSet',
    { readyReplicas: 1, ...conditions('ReplicaFailure=True:FailedCreate') },
    'degraded 1/2, FailedCreate',
    { spec: { replicas: 2 } },
  ],
  ['/Node', conditions('Ready=True', 'DiskPressure=True'), 'degraded DiskPressure'],
  ['/Node', conditions('Ready=True', 'DiskPressure=False'), 'healthy Ready'],
  ['/Service', { loadBalancer: {} }, 'null'],
  ['/Service', { loadBalancer: {} }, 'progressing Address pending', loadBalancerFields],
  [
    '/Service',
    { loadBalancer: { ingress: [{ ip: '192.0.2.1' }] } },
    'healthy Address assigned',
    loadBalancerFields,
  ],
  [
    '/Service',
    { loadBalancer: { ingress: [{ ports: [{ error: 'PortInUse' }] }] } },
    'degraded PortInUse',
    loadBalancerFields,
  ],
  [hpa, conditions('AbleToScale=True', 'ScalingActive=True', 'ScalingLimited=True'), 'healthy ScalingActive'],
  [hpa, conditions('AbleToScale=False:FailedGetScale'), 'degraded FailedGetScale'],
  [
    hpa,
    conditions('AbleToScale=True', 'ScalingActive=False:FailedGetResourceMetric'),
    'degraded FailedGetResourceMetric',
  ],
  [hpa, conditions('AbleToScale=True', 'ScalingActive=False:ScalingDisabled'), 'suspended ScalingDisabled'],
  [pdb, { expectedPods: 3, currentHealthy: 1, desiredHealthy: 2 }, 'degraded 1/2, InsufficientPods'],
  [pdb, { expectedPods: 1, currentHealthy: 1, desiredHealthy: 1 }, 'healthy No disruptions allowed'],
  [pdb, { observedGeneration: 2, expectedPods: 0, desiredHealthy: 1 }, 'null No matching Pods'],
  [
    'apiregistration.k8s.io/APIService',
    conditions('Available=False:MissingEndpoints'),
    'degraded MissingEndpoints',
  ],
  [crd, conditions('NamesAccepted=True', 'Established=True'), 'healthy Established'],
  [
    crd,
    conditions('Established=True'),
    'null Established',
    { spec: { conversion: { strategy: 'Webhook' } } },
  ],
  [crd, conditions('NamesAccepted=True', 'Established=False:Installing'), 'progressing Installing'],
  [crd, conditions('NamesAccepted=False:KindConflict', 'Established=False'), 'degraded KindConflict'],
  [csr, {}, 'progressing Pending'],
  [csr, conditions('Denied=True'), 'degraded Denied'],
  [csr, { certificate: 'abc', ...conditions('Approved=True') }, 'healthy Issued'],
  [resourceClaim, {}, 'progressing Pending'],
  [resourceClaim, { allocation: {}, reservedFor: [{}] }, 'healthy Reserved'],
  [resourceClaim, { allocation: {}, devices: [conditions('Ready=False:LinkDown')] }, 'degraded LinkDown'],
  ['storage.k8s.io/VolumeAttachment', { attachError: { message: 'timeout' } }, 'degraded AttachError'],
  [
    'discovery.k8s.io/EndpointSlice',
    undefined,
    'degraded 0/1 ready',
    { endpoints: [{ conditions: { ready: false } }] },
  ],
  ['/ResourceQuota', { used: { pods: '1' } }, 'null'],
])('built-in %s with status %j has health %j', expectHealth)

it.each<[status: unknown, expected: string, fields?: object]>([
  [undefined, 'null'],
  [{ endpoint: 'db:5432' }, 'null'],
  [{}, 'progressing Waiting for status'],
  [conditions('Ready=True:Reconciled'), 'healthy Ready'],
  [conditions('Ready=False:NoReason'), 'degraded NoReason'],
  [conditions('Ready=False:WaitingForVolume'), 'progressing WaitingForVolume'],
  [conditions('Ready=Unknown'), 'progressing Ready: Unknown'],
  [conditions('Ready=False:Down', 'Reconciling=True:NewSpec'), 'progressing NewSpec'],
  [conditions('Ready=False:ProvisioningFailed', 'Reconciling=True'), 'degraded ProvisioningFailed'],
  [conditions('Ready=True', 'BackupFailed=True'), 'degraded BackupFailed'],
  [conditions('Ready=True', 'BackupFailed=False', 'NoErrors=True', 'TLSConfigured=False'), 'healthy Ready'],
  [conditions('Ready=True', 'Synced=False:ReconcileError'), 'degraded ReconcileError'],
  [conditions('Available=True', 'Progressing=True:RolloutComplete'), 'healthy Available'],
  [conditions('Failed=True', 'Ready=True', 'Failed=False'), 'healthy Ready'],
  [conditions('Overheated=True'), 'null'],
  [{ conditions: [{ type: 'Ready', status: true }] }, 'healthy Ready'],
  [{ ...conditions('Ready=True'), observedGeneration: 1 }, 'progressing Updating'],
  [{ ...conditions('Stalled=True'), observedGeneration: 1 }, 'degraded Stalled'],
  [{ ...conditions('Ready=True'), observedGeneration: 0 }, 'healthy Ready'],
  [conditions('Ready=True'), 'suspended Paused', { spec: { suspend: true } }],
  [{ phase: 'CREATE_IN_PROGRESS' }, 'progressing CREATE_IN_PROGRESS'],
  [{ state: 'ConfigError' }, 'degraded ConfigError'],
  [{ phase: 'NotReady' }, 'degraded NotReady'],
  [{ phase: 'Hibernated' }, 'suspended Hibernated'],
  [{ phase: 'Custom' }, 'unknown Custom'],
  [{ phase: 'Running', backupStatus: 'Disabled' }, 'healthy Running'],
  [{ phase: 'Running', history: [{ phase: 'Failed' }] }, 'healthy Running'],
  [{ readyReplicas: 2 }, 'progressing 2/3', { spec: { replicas: 3 } }],
  [{ readyReplicas: 3, updatedReplicas: 1 }, 'progressing 3/3, 1 updated', { spec: { replicas: 3 } }],
  [{ readyReplicas: 0 }, 'degraded 0/3', { spec: { replicas: 3 } }],
  [{ readyReplicas: 0 }, 'null 0/0', { spec: { replicas: 0 } }],
  [{ zones: [conditions('Accepted=True'), conditions('Accepted=False:NoRoom')] }, 'degraded NoRoom'],
])('an unknown kind with status %j has health %j', (status, expected, fields = {}) =>
  expectHealth('example.com/Widget', status, expected, fields),
)

const application = 'argoproj.io/Application'

it.each<Case>([
  [application, { health: { status: 'Healthy' }, sync: { status: 'OutOfSync' } }, 'healthy Healthy'],
  [application, { health: { status: 'Missing' } }, 'unknown Missing'],
  [
    application,
    { health: { status: 'Healthy' }, conditions: [{ type: 'ComparisonError' }] },
    'degraded ComparisonError',
  ],
  [
    application,
    { health: { status: 'Healthy' }, operationState: { phase: 'Failed' } },
    'degraded SyncFailed',
  ],
  ['argoproj.io/AppProject', undefined, 'null'],
  ['argoproj.io/Workflow', { phase: 'Running' }, 'progressing Running'],
  [
    'helm.toolkit.fluxcd.io/HelmRelease',
    conditions('Ready=False:RollbackSucceeded', 'Reconciling=True'),
    'degraded RollbackSucceeded',
  ],
  ['source.toolkit.fluxcd.io/HelmRepository', {}, 'null', { spec: { type: 'oci' } }],
  ['cert-manager.io/Certificate', undefined, 'progressing Waiting for status'],
  [
    'gateway.networking.k8s.io/HTTPRoute',
    { parents: [conditions('Accepted=True', 'ResolvedRefs=False:BackendNotFound')] },
    'degraded BackendNotFound',
  ],
  ['gateway.networking.k8s.io/ReferenceGrant', undefined, 'null'],
  ['cluster.x-k8s.io/MachineHealthCheck', { expectedMachines: 3, currentHealthy: 2 }, 'degraded 2/3'],
  [
    's3.aws.upbound.io/Bucket',
    conditions('Synced=True'),
    'progressing Waiting for status',
    { spec: { forProvider: {} } },
  ],
  ['apiextensions.crossplane.io/Composition', undefined, 'null'],
  ['wgpolicyk8s.io/PolicyReport', undefined, 'degraded 2 failed', { summary: { pass: 5, fail: 2 } }],
])('%s with status %j has health %j', expectHealth)

describe('health message', () => {
  const lastTransitionTime = '2026-01-01T00:00:00Z'
  const healthWithReady = (status: string) =>
    healthOf(
      createObject('example.com/Widget', {
        status: { conditions: [{ type: 'Ready', status, message: 'x'.repeat(9000), lastTransitionTime }] },
      }),
    )

  it('comes from the failing condition and is truncated to 500 characters', () => {
    expect(healthWithReady('False').since).toBe(Date.parse(lastTransitionTime))
    expect(healthWithReady('False').message).toHaveLength(500)
  })

  it('is absent for a healthy object', () => {
    expect(healthWithReady('True')).toEqual({ state: 'healthy', reason: 'Ready', ready: '' })
  })
})

it('reports which kinds have health rules', () => {
  const kinds = ['Secret', 'ConfigMap', 'Event', 'Pod', 'Service']
  expect(kinds.filter(kind => canHaveHealth({ group: '', kind }))).toEqual(['Pod', 'Service'])
  expect(canHaveHealth({ group: 'example.com', kind: 'Secret' })).toBe(true)
})

it('never throws on malformed objects', () => {
  let seed = 18
  const randomInt = (limit: number): number => {
    seed = (seed * 48_271) % 2_147_483_647
    return seed % limit
  }
  const pick = <Item>(items: readonly Item[]): Item => items[randomInt(items.length)] as Item
  const keys =
    'conditions type status reason message phase state health replicas readyReplicas observedGeneration generation annotations containerStatuses initContainerStatuses waiting terminated devices allocation loadBalancer ingress ports parents statuses errors error deletionTimestamp lastTransitionTime toString constructor __proto__'.split(
      ' ',
    )
  const scalars = [
    null,
    true,
    false,
    0,
    -1,
    3,
    1e308,
    2n ** 64n,
    '',
    'True',
    'False',
    'Ready',
    'Failed',
    'LoadBalancer',
    'constructor',
  ]
  const randomValue = (depth: number): unknown => {
    if (depth === 0 || randomInt(5) === 0) return pick(scalars)
    const children = Array.from({ length: randomInt(6) }, () => randomValue(depth - 1))
    return randomInt(3) === 0 ? children : Object.fromEntries(children.map(child => [pick(keys), child]))
  }
  const types = [
    ...Object.keys(kindRegistry),
    'example.com/Widget',
    'cluster.x-k8s.io/Machine',
    'gloo.solo.io/Upstream',
    'wgpolicyk8s.io/PolicyReport',
  ]
  for (let run = 0; run < 20_000; run++) {
    const fields = {
      spec: randomValue(2),
      status: randomValue(4),
      [pick(['metadata', 'kind', 'apiVersion', 'a', 'b', 'c'])]: randomValue(2),
    }
    const { reason, ready } = healthOf(createObject(pick(types), fields))
    if (typeof reason !== 'string' || typeof ready !== 'string')
      expect.fail(`Run ${run} returned a non-string field.`)
  }
}, 30_000)

it.each([
  ['Initialized', 'unknown'],
  ['Ready', 'healthy'],
])('reports an unrecognized phase with %s=True as %s', (type, state) => {
  const status = { phase: 'Unbound', conditions: [{ type, status: 'True' }] }
  expect(
    healthOf({ apiVersion: 'example.com/v1', kind: 'Disk', metadata: { name: 'a' }, status }).state,
  ).toBe(state)
})
