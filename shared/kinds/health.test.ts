import { describe, expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import { conditionTone, healthLabel, healthOf, healthTone, rowHealthOf, statusTextTone } from './health.ts'
import { kindInfo } from './info.ts'

const groupPrefixes: Record<string, string> = {
  Deployment: 'apps/',
  ReplicaSet: 'apps/',
  DaemonSet: 'apps/',
  StatefulSet: 'apps/',
  Job: 'batch/',
  Certificate: 'example.com/',
  Widget: 'example.com/',
  EndpointSlice: 'discovery.k8s.io/',
}

const kubeObject = (kind: string, rest: Record<string, unknown>, metadata = {}): KubeObject => ({
  apiVersion: `${groupPrefixes[kind] ?? ''}v1`,
  kind,
  metadata: { name: 'x', ...metadata },
  ...rest,
})
const status = (value: Record<string, unknown>) => ({ status: value })
const rollingStatefulSet = (partition: number) =>
  kubeObject('StatefulSet', {
    spec: { replicas: 3, updateStrategy: { rollingUpdate: { partition } } },
    status: { readyReplicas: 3, updatedReplicas: 1, currentRevision: 'a', updateRevision: 'b' },
  })

describe('health', () => {
  it.each<[string, KubeObject, string, string | null]>([
    [
      'a partially ready deployment',
      kubeObject('Deployment', {
        spec: { replicas: 3 },
        ...status({ readyReplicas: 2, updatedReplicas: 3 }),
      }),
      '2/3',
      'warning',
    ],
    [
      'a deployment without pods',
      kubeObject('Deployment', { spec: { replicas: 3 }, ...status({ observedGeneration: 1 }) }),
      '0/3',
      'bad',
    ],
    ['a deployment scaled to zero', kubeObject('Deployment', { spec: { replicas: 0 } }), '0/0', null],
    [
      'a deployment with the default replica count',
      kubeObject('Deployment', status({ readyReplicas: 1, updatedReplicas: 1 })),
      '1/1',
      'good',
    ],
    [
      'an old ReplicaSet',
      kubeObject('ReplicaSet', { spec: { replicas: 0 }, status: { replicas: 0 } }),
      '0/0',
      null,
    ],
    [
      'a DaemonSet',
      kubeObject(
        'DaemonSet',
        status({ desiredNumberScheduled: 2, numberReady: 2, updatedNumberScheduled: 2 }),
      ),
      '2/2',
      'good',
    ],
    [
      'a DaemonSet whose ready pods are all old',
      kubeObject('DaemonSet', status({ observedGeneration: 2, desiredNumberScheduled: 2, numberReady: 2 })),
      '2/2, 0 updated',
      'warning',
    ],
    ['a StatefulSet with a stalled rollout', rollingStatefulSet(0), '3/3, 1 updated', 'warning'],
    ['a StatefulSet rolled out up to its partition', rollingStatefulSet(2), '3/3', 'good'],
    [
      'a pod without a node',
      kubeObject(
        'Pod',
        status({
          phase: 'Pending',
          conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable' }],
        }),
      ),
      'Unschedulable',
      'warning',
    ],
    [
      'a starting pod',
      kubeObject(
        'Pod',
        status({
          phase: 'Pending',
          containerStatuses: [{ state: { waiting: { reason: 'ContainerCreating' } } }],
        }),
      ),
      'ContainerCreating',
      'warning',
    ],
    [
      'an init container that fails',
      kubeObject(
        'Pod',
        status({
          phase: 'Pending',
          initContainerStatuses: [{ state: { waiting: { reason: 'CrashLoopBackOff' } } }],
        }),
      ),
      'Init:CrashLoopBackOff',
      'bad',
    ],
    [
      'a killed container',
      kubeObject(
        'Pod',
        status({
          phase: 'Running',
          containerStatuses: [{ state: { terminated: { exitCode: 137, reason: 'OOMKilled' } } }],
        }),
      ),
      'OOMKilled',
      'bad',
    ],
    ['an evicted pod', kubeObject('Pod', status({ phase: 'Failed', reason: 'Evicted' })), 'Evicted', 'bad'],
    ['a completed pod', kubeObject('Pod', status({ phase: 'Succeeded' })), 'Completed', 'good'],
    [
      'a failed job',
      kubeObject(
        'Job',
        status({ conditions: [{ type: 'Failed', status: 'True', reason: 'BackoffLimitExceeded' }] }),
      ),
      'BackoffLimitExceeded',
      'bad',
    ],
    [
      'a cordoned node',
      kubeObject('Node', {
        spec: { unschedulable: true },
        ...status({ conditions: [{ type: 'Ready', status: 'True' }] }),
      }),
      'Cordoned',
      'warning',
    ],
    [
      'an unresponsive node',
      kubeObject('Node', status({ conditions: [{ type: 'Ready', status: 'Unknown' }] })),
      'NotReady',
      'bad',
    ],
    ['a lost PVC', kubeObject('PersistentVolumeClaim', status({ phase: 'Lost' })), 'Lost', 'bad'],
    ['a slice without endpoints', kubeObject('EndpointSlice', { endpoints: null }), '0/0 ready', null],
    [
      'a custom resource by its Ready condition',
      kubeObject(
        'Certificate',
        status({ conditions: [{ type: 'Ready', status: 'False', reason: 'Expired' }] }),
      ),
      'Expired',
      'bad',
    ],
    ['a kind without a status', kubeObject('Widget', {}), '', null],
    [
      'a terminating object',
      kubeObject('Pod', status({ phase: 'Running' }), { deletionTimestamp: '2026-01-01T00:00:00Z' }),
      'Terminating',
      'warning',
    ],
    [
      'a malformed status',
      kubeObject('Pod', { status: { phase: 3, containerStatuses: 'x' } }),
      'Unknown',
      'unknown',
    ],
  ])('evaluates %s', (_name, resource, label, tone) => {
    const health = healthOf(resource)
    expect([healthLabel(health), healthTone(health.state)]).toEqual([label, tone])
  })
})

it('does not apply the rules of a built-in kind to a custom resource with the same name', () => {
  const job = {
    ...kubeObject('Job', status({ state: { phase: 'Completed' } })),
    apiVersion: 'batch.volcano.sh/v1alpha1',
  }
  expect(healthOf(job)).toEqual({ state: 'healthy', reason: 'Completed', ready: '' })
})

it.each([
  ['', 'Node', 'Ready', 'False', 'bad'],
  ['', 'Node', 'KernelDeadlock', 'True', 'bad'],
  ['', 'Node', 'MemoryPressure', 'False', 'good'],
  ['', 'Node', 'Ready', 'Unknown', 'unknown'],
  ['autoscaling', 'HorizontalPodAutoscaler', 'ScalingLimited', 'False', null],
  ['autoscaling', 'HorizontalPodAutoscaler', 'ScalingActive', 'False', 'bad'],
  ['example.com', 'Widget', 'Progressing', 'False', null],
  ['example.com', 'Widget', 'Overheated', 'True', null],
])('in API group %j, the %s condition %s=%s has tone %s', (group, kind, type, value, tone) => {
  expect(conditionTone({ group, kind }, type, value)).toBe(tone)
})

it.each([
  ['Running', '1/1', '<none>', 'healthy'],
  ['Running', '1/2', '<none>', 'progressing'],
  ['Running', '1/1', '0/1', 'progressing'],
  ['Init:0/2', '0/1', '<none>', 'progressing'],
  ['Init:ExitCode:1', '0/1', '<none>', 'degraded'],
  ['ExitCode:137', '0/1', '<none>', 'degraded'],
  ['ErrImagePull', '0/1', '<none>', 'degraded'],
  ['Unknown', '0/1', '<none>', 'unknown'],
])(
  'a Pod row with status %s, ready %s and readiness gates %s is %s',
  (statusText, ready, readinessGates, state) => {
    const cells: Record<string, string> = { status: statusText, ready, 'readiness gates': readinessGates }
    const pod = kindInfo({ group: '', kind: 'Pod' })
    expect(rowHealthOf(pod, { deleting: false }, column => cells[column] ?? '')?.state).toBe(state)
  },
)

it('reports no health for a Deployment row without its object', () => {
  expect(
    rowHealthOf(kindInfo({ group: 'apps', kind: 'Deployment' }), { deleting: false }, () => '3/3'),
  ).toBeUndefined()
})

it.each([
  ['Running', null],
  ['Pending', 'warning'],
  ['Ready,SchedulingDisabled', 'warning'],
  ['CreateContainerConfigError', 'bad'],
  ['NotReady', 'bad'],
  ['Unknown', 'unknown'],
  ['ClusterIP', null],
  ['constructor', null],
])('maps the status text %j to tone %s for a kind without health rules', (statusText, tone) => {
  expect(statusTextTone(statusText)).toBe(tone)
})
