import type { KubeObject } from '#shared/kube/index.ts'
import { createObject, ownedPodRef, type SeedObject } from './objects.ts'

const { namespace } = ownedPodRef
const replicas = 12
const objectsPerApplication = replicas + 8
const startTime = '2026-01-01T00:00:00Z'

/** About `count` objects in one namespace, twenty for each Helm release. Every twentieth release has a crashing Pod. */
export function applicationObjects(count: number): readonly SeedObject[] {
  if (count === 0) return []
  const objects = [
    createObject('v1', 'Namespace', '', namespace, null),
    ...Array.from({ length: count / objectsPerApplication }, (_, index) =>
      application(index === 0 ? 'everything' : `service-${index}`, index % 20 === 0),
    ).flat(),
  ]
  return objects.map(object => ({
    resource: {
      group: object.apiVersion === 'v1' ? '' : (object.apiVersion.split('/')[0] ?? ''),
      resource: `${object.kind.toLowerCase()}s`,
    },
    object,
  }))
}

/** Adds nodes, and spreads the Pods among `objects` over them. */
export function withNodes(objects: readonly SeedObject[], count: number): readonly SeedObject[] {
  if (count === 0) return objects
  const status = {
    allocatable: { cpu: '16', memory: '64Gi', pods: '110' },
    conditions: [{ type: 'Ready', status: 'True' }],
  }
  const nodes = Array.from({ length: count }, (_, index) => ({
    resource: { group: '', resource: 'nodes' },
    object: { ...createObject('v1', 'Node', '', `worker-${index}`, null), spec: {}, status },
  }))
  let podCount = 0
  const schedule = (pod: KubeObject): KubeObject => ({
    ...pod,
    spec: { ...(pod.spec as object), nodeName: `worker-${podCount++ % count}` },
  })
  return [
    ...nodes,
    ...objects.map(item => (item.object.kind === 'Pod' ? { ...item, object: schedule(item.object) } : item)),
  ]
}

function application(name: string, isFailing: boolean): readonly KubeObject[] {
  const selector = { 'app.kubernetes.io/name': name, 'app.kubernetes.io/instance': name }
  const labels = { ...selector, 'app.kubernetes.io/version': '1.4.2', 'app.kubernetes.io/managed-by': 'Helm' }
  const createReleaseObject = (
    apiVersion: string,
    kind: string,
    suffix: string,
    owner: KubeObject | null,
    fields: object,
  ): KubeObject => {
    const { metadata } = createObject(apiVersion, kind, namespace, name + suffix, owner)
    const annotations = { 'meta.helm.sh/release-name': name, 'meta.helm.sh/release-namespace': namespace }
    return { apiVersion, kind, metadata: { ...metadata, labels, annotations }, ...fields }
  }
  const spec = podSpec(name)
  const workload = (desired: number, ready: number) => ({
    spec: {
      replicas: desired,
      selector: { matchLabels: selector },
      template: { metadata: { labels }, spec },
    },
    status: { replicas: desired, readyReplicas: ready, updatedReplicas: desired, availableReplicas: ready },
  })
  const currentWorkload = workload(replicas, replicas - Number(isFailing))
  const deployment = createReleaseObject('apps/v1', 'Deployment', '', null, currentWorkload)
  const replicaSet = createReleaseObject('apps/v1', 'ReplicaSet', '-new', deployment, currentWorkload)
  const service = createReleaseObject('v1', 'Service', '', null, {
    spec: { selector, ports: [{ port: 80, targetPort: 8080 }] },
  })
  const pods = Array.from({ length: replicas }, (_, index) =>
    createReleaseObject('v1', 'Pod', `-${index}`, replicaSet, {
      spec,
      status: podStatus(isFailing && index === 0),
    }),
  )
  const endpoints = pods.map((pod, index) => ({
    addresses: [`10.0.0.${index}`],
    targetRef: { kind: 'Pod', name: pod.metadata.name },
  }))
  return [
    deployment,
    replicaSet,
    createReleaseObject('apps/v1', 'ReplicaSet', '-old', deployment, workload(0, 0)),
    service,
    ...pods,
    createReleaseObject('discovery.k8s.io/v1', 'EndpointSlice', '-x', service, {
      addressType: 'IPv4',
      endpoints,
    }),
    ...['ConfigMap', 'Secret', 'ServiceAccount'].map(kind => createReleaseObject('v1', kind, '', null, {})),
  ]
}

function podSpec(name: string): object {
  const probe = {
    httpGet: { path: '/healthz', port: 8080, scheme: 'HTTP' },
    periodSeconds: 10,
    timeoutSeconds: 1,
  }
  const container = {
    name: 'app',
    image: `registry.example.com/shop/${name}:1.4.2`,
    ports: [{ name: 'http', containerPort: 8080, protocol: 'TCP' }],
    env: Array.from({ length: 8 }, (_, index) => ({ name: `SETTING_${index}`, value: `value-${index}` })),
    envFrom: [{ secretRef: { name } }],
    resources: { requests: { cpu: '100m', memory: '128Mi' }, limits: { memory: '256Mi' } },
    volumeMounts: [{ name: 'config', mountPath: '/etc/app' }],
    livenessProbe: probe,
    readinessProbe: probe,
  }
  return {
    serviceAccountName: name,
    containers: [container],
    volumes: [{ name: 'config', configMap: { name } }],
  }
}

function podStatus(isCrashing: boolean): object {
  const state = isCrashing
    ? { waiting: { reason: 'CrashLoopBackOff' } }
    : { running: { startedAt: startTime } }
  return {
    phase: 'Running',
    conditions: ['Initialized', 'Ready', 'ContainersReady', 'PodScheduled'].map(type => ({
      type,
      status: isCrashing && type.endsWith('Ready') ? 'False' : 'True',
      lastTransitionTime: startTime,
    })),
    containerStatuses: [{ name: 'app', ready: !isCrashing, restartCount: 0, state }],
  }
}
