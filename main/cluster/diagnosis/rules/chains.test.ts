import { expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import { createModel, diagnose } from '#test/support/clusterModel.ts'
import { container, object } from '#test/support/platform/objects.ts'
import { completeChain } from './chains.ts'

const earlier = '2026-01-01T23:00:00Z'
const template = (spec = {}) => ({
  metadata: { labels: { app: 'db' } },
  spec: { containers: [container], ...spec },
})
const status = {
  observedGeneration: 1,
  replicas: 1,
  readyReplicas: 1,
  updatedReplicas: 1,
  availableReplicas: 1,
}
const statefulSet = (spec = {}) =>
  object(
    'apps/v1',
    'StatefulSet',
    'shop/db',
    { spec: { replicas: 1, template: template(spec) }, status },
    { generation: 1 },
  )
const service = (name: string, spec: object) => object('v1', 'Service', `shop/${name}`, { spec })
const slice = (manager: string, address: string) =>
  object(
    'discovery.k8s.io/v1',
    'EndpointSlice',
    `shop/${manager}`,
    { endpoints: [{ addresses: [address] }] },
    {
      labels: { 'kubernetes.io/service-name': 'db', 'endpointslice.kubernetes.io/managed-by': manager },
    },
  )
const abandoned = slice('endpointslice-controller.k8s.io', '10.0.0.1')
const limitRange = (name: string, limit: object) =>
  object('v1', 'LimitRange', `shop/${name}`, { spec: { limits: [{ type: 'Container', ...limit }] } })
const rejected = (message: string) =>
  object('apps/v1', 'ReplicaSet', 'shop/db', {
    spec: { replicas: 1, template: template() },
    status: {
      conditions: [{ type: 'ReplicaFailure', status: 'True', message, lastTransitionTime: earlier }],
    },
  })

const gatedPod = object(
  'v1',
  'Pod',
  'shop/db-0',
  {
    spec: template().spec,
    status: {
      phase: 'Pending',
      conditions: [{ type: 'PodScheduled', status: 'False', reason: 'SchedulingGated' }],
    },
  },
  {
    labels: { app: 'db' },
    creationTimestamp: earlier,
    ownerReferences: [{ apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db', controller: true }],
  },
)

function daemonSet(...disks: string[]) {
  const templates = disks.map(disk => template({ nodeSelector: { disk } }))
  const managedFields = [
    { manager: 'helm', time: earlier, fieldsType: 'FieldsV1', fieldsV1: { 'f:spec': {} } },
  ]
  const ownerReferences = [
    { apiVersion: 'apps/v1', kind: 'DaemonSet', name: 'db', uid: 'db', controller: true },
  ]
  return [
    object(
      'v1',
      'Node',
      'a',
      { status: { conditions: [{ type: 'Ready', status: 'True' }] } },
      { labels: { disk: 'ssd' } },
    ),
    object(
      'apps/v1',
      'DaemonSet',
      'shop/db',
      {
        spec: { template: templates.at(-1) },
        status: { observedGeneration: 2, desiredNumberScheduled: 0, numberReady: 0 },
      },
      { uid: 'db', generation: 2, managedFields },
    ),
    ...templates.map((item, index) =>
      object(
        'apps/v1',
        'ControllerRevision',
        `shop/db-${index}`,
        { revision: index + 1, data: { spec: { template: item } } },
        { ownerReferences, creationTimestamp: earlier },
      ),
    ),
  ]
}

function listChains(objects: readonly KubeObject[]) {
  const model = createModel([object('v1', 'Namespace', 'shop', { status: { phase: 'Active' } }), ...objects])
  return diagnose(model).problems.map(problem =>
    completeChain(model, problem)
      .chain.map(({ kind, name }) => `${kind}/${name}`)
      .join(' '),
  )
}

it.each([
  ['StatefulSet/db ServiceAccount/gone', [statefulSet({ serviceAccountName: 'gone' })]],
  [
    'Service/peers StatefulSet/db',
    [statefulSet(), service('peers', { clusterIP: 'None', selector: { app: 'ddb' } })],
  ],
  ['Service/db StatefulSet/db', [statefulSet(), service('db', {}), abandoned]],
  [
    'StatefulSet/db',
    [
      { ...statefulSet({ schedulingGates: [{ name: 'hold' }] }), status: { ...status, readyReplicas: 0 } },
      gatedPod,
    ],
  ],
  [
    'PodDisruptionBudget/db StatefulSet/db',
    [
      statefulSet(),
      gatedPod,
      object('policy/v1', 'PodDisruptionBudget', 'shop/db', {
        spec: { selector: { matchLabels: { app: 'db' } } },
        status: { expectedPods: 0 },
      }),
    ],
  ],
  ['DaemonSet/db', daemonSet('ssd', 'nvme')],
  [
    'ReplicaSet/db LimitRange/b',
    [
      limitRange('a', { max: { cpu: '4' } }),
      limitRange('b', { max: { cpu: '1' } }),
      rejected('pods "db-a" is forbidden: maximum cpu usage per Container is 1, but limit is 2'),
    ],
  ],
  [
    'ReplicaSet/db LimitRange/a',
    [
      limitRange('a', { default: { cpu: '80m' } }),
      rejected(
        'Pod "db-a" is invalid: spec.containers[0].resources.requests: Invalid value: "1": must be less than or equal to cpu limit of 80m',
      ),
    ],
  ],
])('finds the chain %s', (chain, objects) => {
  expect(listChains(objects)).toEqual([chain])
})

it.each([
  [
    'a headless Service for Pods that are not installed',
    [statefulSet(), service('etcd', { clusterIP: 'None', selector: { app: 'etcd' } })],
  ],
  [
    'a Service that was moved to manual endpoints',
    [statefulSet(), service('db', {}), abandoned, slice('manual', '10.9.9.9')],
  ],
  ['a DaemonSet that never matched a node', daemonSet('gpu', 'nvme')],
])('reports nothing for %s', (_title, objects) => {
  expect(listChains(objects)).toEqual([])
})

const quotaError =
  'pods "db-a" is forbidden: exceeded quota: q, requested: pods=1, used: pods=2, limited: pods=2'
const quota = (pods: string) => object('v1', 'ResourceQuota', 'shop/q', { spec: { hard: { pods } } })

it.each([
  ['quota', quotaError, quota('2')],
  ['retry', quotaError, quota('3')],
  ['missing', 'serviceaccount "db" not found', object('v1', 'ServiceAccount', 'shop/other')],
  ['retry', 'serviceaccount "db" not found', object('v1', 'ServiceAccount', 'shop/db')],
])('reports %s for the last error %s', (code, message, existing) => {
  expect(diagnose(createModel([rejected(message), existing])).problems).toMatchObject([{ code }])
})
