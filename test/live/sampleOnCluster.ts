import { sampleObjects } from '#main/offline/sample/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { eventually } from './operationsEngine.ts'

/** Removes the metadata that cannot be copied to another cluster. */
function stripServerFields({ metadata, ...rest }: KubeObject): object {
  const {
    uid: _uid,
    managedFields: _fields,
    ownerReferences: _owners,
    resourceVersion: _version,
    ...clientMetadata
  } = metadata
  return { ...rest, metadata: clientMetadata }
}

/** Kinds that the cluster or its controllers create. */
const controllerManagedKinds = new Set([
  'ControllerRevision',
  'Job',
  'Node',
  'Pod',
  'ReplicaSet',
  'EndpointSlice',
  'Lease',
])

/** Copies the sample cluster to a real server with webhooks disabled, and adds Pods in unusual states. */
export async function loadSample(cluster: Cluster): Promise<void> {
  const objects = sampleObjects(Date.now()).filter(({ kind, metadata }) => {
    if (kind === 'Namespace') return !metadata.name.startsWith('kube-') && metadata.name !== 'default'
    // This binding blocks one of the sample's rollouts, and all of them must finish here.
    if (kind === 'MutatingAdmissionPolicyBinding' && metadata.name === 'ship-logs') return false
    // The API server creates these two FlowSchemas and priority levels.
    if (['exempt', 'catch-all'].includes(metadata.name)) return false
    return !controllerManagedKinds.has(kind) && metadata.name !== 'default'
  })
  const isPrerequisite = ({ kind }: KubeObject): boolean =>
    ['Namespace', 'CustomResourceDefinition', 'PriorityClass', 'ServiceAccount'].includes(kind)
  const isWebhookConfiguration = ({ kind }: KubeObject): boolean => kind.endsWith('WebhookConfiguration')
  // The sample's webhooks have no backend, so make them match nothing. Only their count is compared.
  const disableWebhooks = (object: KubeObject): KubeObject =>
    isWebhookConfiguration(object)
      ? {
          ...object,
          webhooks: (object.webhooks as readonly object[]).map(hook => ({
            ...hook,
            failurePolicy: 'Ignore',
            namespaceSelector: { matchLabels: { none: 'none' } },
            rules: [
              { apiGroups: ['none.example'], apiVersions: ['v1'], operations: ['*'], resources: ['*'] },
            ],
          })),
        }
      : object
  await createAll(cluster, objects.filter(isPrerequisite).map(stripServerFields))
  // Custom resources, and policies that use them as params, need their CRD in discovery.
  const crds = objects.filter(({ kind }) => kind === 'CustomResourceDefinition')
  await eventually('discovery lists the CRDs', async () => {
    const names = (await cluster.kubectl(['api-resources', '-o', 'name'])).stdout.split('\n')
    return crds.every(({ metadata }) => names.includes(metadata.name))
  })
  const remaining = objects.filter(object => !isPrerequisite(object))
  await createAll(cluster, remaining.map(disableWebhooks).map(stripServerFields))
  // Pods are rejected until their ServiceAccount exists.
  await cluster.kubectl(['wait', '--for=create', 'serviceaccount/default', '-n', 'default', '--timeout=20s'])
  await createAll(
    cluster,
    statusPods.map(({ pod }) => pod),
  )
  for (const { pod, status } of statusPods)
    await cluster.kubectl([
      'patch',
      'pod',
      '-n',
      'default',
      pod.metadata.name,
      '--subresource=status',
      '--type=merge',
      '-p',
      JSON.stringify({ status }),
    ])
  await cluster.kubectl(['wait', '--for=condition=Available', 'deployment', '--all', '-A', '--timeout=20s'])
}

async function createAll(cluster: Cluster, items: readonly object[]): Promise<void> {
  const input = JSON.stringify({ apiVersion: 'v1', kind: 'List', items })
  await cluster.kubectl(['create', '-f', '-'], { input })
}

/** These Pods are never scheduled, so they keep the status that is set here. */
const statusPods = [
  podWithStatus('crashing', {
    containerStatuses: [
      {
        state: { waiting: { reason: 'CrashLoopBackOff' } },
        lastState: { terminated: { exitCode: 1, finishedAt: '2026-01-01T00:00:00Z' } },
        restartCount: 7,
        ready: false,
      },
    ],
  }),
  podWithStatus('killed', {
    containerStatuses: [{ state: { terminated: { exitCode: 0, signal: 9 } }, restartCount: 0, ready: false }],
  }),
  podWithStatus(
    'failed',
    { containerStatuses: [{ state: { terminated: { exitCode: 3 } }, restartCount: 0, ready: false }] },
    'Failed',
  ),
  podWithStatus('evicted', { reason: 'Evicted' }, 'Failed'),
  podWithStatus(
    'succeeded',
    {
      containerStatuses: [
        { state: { terminated: { exitCode: 0, reason: 'Completed' } }, restartCount: 0, ready: false },
      ],
    },
    'Succeeded',
  ),
  podWithStatus(
    'starting',
    { initContainerStatuses: [{ name: 'first', state: { running: {} }, restartCount: 0, ready: false }] },
    'Pending',
    true,
  ),
  podWithStatus(
    'init-failing',
    {
      initContainerStatuses: [
        { name: 'first', state: { terminated: { exitCode: 2 } }, restartCount: 3, ready: false },
      ],
    },
    'Pending',
    true,
  ),
  podWithStatus(
    'init-waiting',
    {
      initContainerStatuses: [
        { name: 'first', state: { waiting: { reason: 'ImagePullBackOff' } }, restartCount: 0, ready: false },
      ],
    },
    'Pending',
    true,
  ),
  podWithStatus(
    'gated',
    { conditions: [{ type: 'PodScheduled', status: 'False', reason: 'SchedulingGated' }] },
    'Pending',
  ),
] as const

function podWithStatus(name: string, status: Record<string, unknown>, phase = 'Running', hasInit = false) {
  const withDefaults = (entry: object): object => ({
    name: 'main',
    image: 'i',
    imageID: '',
    lastState: {},
    ...entry,
  })
  const lists = Object.fromEntries(
    ['containerStatuses', 'initContainerStatuses'].flatMap(key =>
      status[key] === undefined ? [] : [[key, (status[key] as readonly object[]).map(withDefaults)]],
    ),
  )
  const container = { name: 'main', image: 'i' }
  const spec = {
    schedulerName: 'missing-scheduler',
    containers: [container],
    ...(hasInit ? { initContainers: [{ ...container, name: 'first' }] } : {}),
  }
  return {
    pod: { apiVersion: 'v1', kind: 'Pod', metadata: { name, namespace: 'default' }, spec },
    status: { phase, ...status, ...lists },
  }
}
