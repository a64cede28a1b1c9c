import { at, fieldsOf, type KubeObject, listAt, listOf } from '#shared/kube/index.ts'
import { matchesSelector, toInteger, toText } from '../tables/index.ts'
import {
  type ControllerClient,
  isPodFinished,
  isTerminating,
  newControllerRef,
  resourceTypes,
} from './controllerClient.ts'
import { isReady } from './replicas.ts'

const serviceNameLabel = 'kubernetes.io/service-name'

/** Maintains a single EndpointSlice for a Service's Pods. */
export function reconcileService(cluster: ControllerClient, service: KubeObject): void {
  const selector = fieldsOf(at(service, 'spec', 'selector'))
  if (isTerminating(service) || Object.keys(selector).length === 0) return
  const { name, namespace = '' } = service.metadata
  const pods = cluster.store
    .list(resourceTypes.pods, namespace)
    .filter(pod => matchesSelector({ matchLabels: selector }, pod) && !isPodFinished(pod))
    .filter(pod => toText(at(pod, 'status', 'podIP')) !== '')
  const [slice] = cluster.store
    .list(resourceTypes.endpointSlices, namespace)
    .filter(({ metadata }) => metadata.labels?.[serviceNameLabel] === name)
  const endpoints = pods.map(toEndpoint)
  if (slice === undefined)
    cluster.create(resourceTypes.endpointSlices, newSlice(cluster, service, pods[0], endpoints))
  else if (hasChanged(slice, endpoints)) cluster.update(resourceTypes.endpointSlices, { ...slice, endpoints })
}

function toEndpoint(pod: KubeObject): object {
  const { name, namespace, uid } = pod.metadata
  const ready = isReady(pod)
  return {
    addresses: [at(pod, 'status', 'podIP')],
    conditions: { ready, serving: ready, terminating: isTerminating(pod) },
    targetRef: { kind: 'Pod', namespace, name, uid },
    nodeName: at(pod, 'spec', 'nodeName'),
  }
}

/** Whether the Pods or their readiness differ from the slice. */
function hasChanged(slice: KubeObject, endpoints: readonly object[]): boolean {
  const toKey = (item: unknown): string =>
    `${toText(at(item, 'targetRef', 'uid'))} ${at(item, 'conditions', 'ready') !== false}`
  const before = listOf(slice.endpoints).map(toKey).sort()
  return before.join() !== endpoints.map(toKey).sort().join()
}

function newSlice(
  cluster: ControllerClient,
  service: KubeObject,
  pod: KubeObject | undefined,
  endpoints: readonly object[],
): KubeObject {
  const { name, namespace = '', labels, uid = '' } = service.metadata
  const ports = listAt(service, 'spec', 'ports').map(port => ({
    name: toText(at(port, 'name')),
    protocol: toText(at(port, 'protocol'), 'TCP'),
    port: resolvePort(at(port, 'targetPort') ?? at(port, 'port'), pod),
  }))
  return {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: {
      name: `${name}-${cluster.hashSuffix(5, 'slice', uid)}`,
      namespace,
      generation: 1,
      labels: {
        ...labels,
        'endpointslice.kubernetes.io/managed-by': 'endpointslice-controller.k8s.io',
        [serviceNameLabel]: name,
      },
      ownerReferences: [newControllerRef(service)],
    },
    addressType: 'IPv4',
    endpoints,
    ports,
  }
}

/** Resolves a named port against the Pod's containers. */
function resolvePort(port: unknown, pod: KubeObject | undefined): number | null {
  if (typeof port === 'number') return port
  const ports = listAt(pod, 'spec', 'containers').flatMap(item => listAt(item, 'ports'))
  const namedPort = ports.find(item => at(item, 'name') === port)
  return toInteger(at(namedPort, 'containerPort')) || null
}
