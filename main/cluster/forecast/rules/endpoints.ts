/** Derives the endpoints of Services from their selectors. Source: k8s.io/endpointslice. */

import { endpointSliceKind, type GraphResource, linkByName, podKind } from '#main/cluster/model/index.ts'
import { findServiceSlices, getSliceEndpoints, kinds, podPorts } from '#shared/kinds/index.ts'
import { at, isEqual, type KubeObject, type LabelSelector, listAt, textAt } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import { type ClusterSide, changedObject } from './clusterSide.ts'
import { isActivePod, isServingPod } from './workloads.ts'

export interface PortEndpoints {
  readonly port: unknown
  /** The ready Pods behind the port. */
  readonly pods: readonly GraphResource[]
}

export function selectorOfService({ links }: GraphResource): LabelSelector | null {
  return links.find(({ selector }) => selector !== null)?.selector ?? null
}

/** The Pods and workloads that the Service selects. Without a selector, the Pods that its EndpointSlices name. */
export function findSelected(cluster: ClusterSide, service: GraphResource): readonly GraphResource[] {
  const selector = selectorOfService(service)
  if (selector !== null) return cluster.select(service.namespace, selector)
  return listSlices(cluster, service)
    .flatMap(getSliceEndpoints)
    .flatMap(
      ({ pod }) => (pod && cluster.find(linkByName(cluster.model, podKind, pod.namespace, pod.name))) ?? [],
    )
}

function listSlices(cluster: ClusterSide, { kind, namespace, name }: GraphResource): readonly KubeObject[] {
  if (kind.key !== '/Service') return []
  return findServiceSlices({ ...kind, namespace, name }, [
    ...cluster.objects(endpointSliceKind, namespace).values(),
  ])
}

/** The container port that receives the traffic. Undefined if the Pod has no port of that name and protocol. */
export function resolveTarget(port: unknown, { pod }: GraphResource): number | undefined {
  const target = at(port, 'targetPort') || at(port, 'port')
  if (typeof target !== 'string') return Number(target)
  return podPorts(pod?.spec).find(
    ({ name, protocol }) => name === target && protocol === (textAt(port, 'protocol') || 'TCP'),
  )?.number
}

export function findPublishedPods(cluster: ClusterSide, service: GraphResource): readonly GraphResource[] {
  const includesUnready = at(service.networkSpec, 'publishNotReadyAddresses') === true
  return findSelected(cluster, service).filter(
    item => isServingPod(item) || (includesUnready && isActivePod(item) && item.pod?.phase === 'Running'),
  )
}

export function findEndpoints(
  cluster: ClusterSide,
  service: GraphResource | undefined,
): readonly PortEndpoints[] {
  if (service === undefined) return []
  const pods = findPublishedPods(cluster, service)
  const ports = listAt(service.networkSpec, 'ports')
  // A headless Service needs no ports.
  if (ports.length === 0) return [{ port: {}, pods }]
  return ports.map(port => ({ port, pods: pods.filter(pod => resolveTarget(port, pod) !== undefined) }))
}

/** The Services that are changed, or that select a changed Pod or workload on either side. */
export function findTouchedServices(
  before: ClusterSide,
  after: ClusterSide,
  changes: readonly ObjectChange[],
): readonly GraphResource[] {
  const ids = new Set(changes.map(change => after.linkTo(changedObject(change)).id))
  const resources = [...ids].flatMap(id => [before, after].flatMap(({ model }) => model.graph.get(id) ?? []))
  const namespaces = new Set(
    resources
      .filter(({ podLabels, kind }) => podLabels !== null || kind.key === '/Service')
      .map(({ namespace }) => namespace),
  )
  const isChanged = ({ id }: GraphResource): boolean => ids.has(id)
  return [...namespaces].flatMap(namespace =>
    after.resources(kinds.service, namespace).filter(service => {
      const selector = selectorOfService(service)
      if (isChanged(service)) return true
      return selector === null
        ? findSelected(before, service).some(isChanged)
        : [before, after].some(({ model }) => model.graph.select(namespace, selector).some(isChanged))
    }),
  )
}

/** Replaces the EndpointSlices of each Service with a port that gains its first endpoint or loses its last. */
export function deriveSlices(
  before: ClusterSide,
  after: ClusterSide,
  services: readonly GraphResource[],
): readonly ObjectChange[] {
  const listServed = (ports: readonly PortEndpoints[]): readonly unknown[] =>
    ports.filter(({ pods }) => pods.length > 0).map(({ port }) => port)
  return services.flatMap((service): readonly ObjectChange[] => {
    const oldPorts = findEndpoints(before, before.model.graph.get(service.id))
    if (selectorOfService(service) === null && after.model.graph.isPlanned(service.id)) return []
    const allPorts = findEndpoints(after, service)
    const broken = findBrokenPorts(oldPorts, allPorts)
    const ports = allPorts.filter(port => !broken.includes(port))
    if (isEqual(listServed(ports), listServed(oldPorts))) return []
    const stored = listSlices(after, service)
    return [
      ...stored.map(slice => ({ before: slice, after: null })),
      { before: null, after: createSlice(service, ports) },
    ]
  })
}

function createSlice({ namespace, name }: GraphResource, ports: readonly PortEndpoints[]): KubeObject {
  return {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { namespace, name: `${name}-next`, labels: { 'kubernetes.io/service-name': name } },
    addressType: 'IPv4',
    ports: ports.flatMap(({ port, pods: [pod] }) =>
      pod === undefined
        ? []
        : {
            name: textAt(port, 'name'),
            protocol: textAt(port, 'protocol') || 'TCP',
            port: resolveTarget(port, pod),
          },
    ),
    endpoints: [...new Set(ports.flatMap(({ pods }) => pods))].map(pod => ({
      addresses: [],
      conditions: { ready: true },
      targetRef: { kind: 'Pod', namespace, name: pod.name },
    })),
  }
}

/** The ports that reached a Pod before, and now reach none, or a port that the Pods do not declare. */
export function findBrokenPorts(
  before: readonly PortEndpoints[],
  after: readonly PortEndpoints[],
): readonly PortEndpoints[] {
  return after.filter(current => {
    const old = before.find(
      ({ port, pods }) =>
        pods.length > 0 &&
        (after.length === 1 || ['name', 'port'].some(field => at(port, field) === at(current.port, field))),
    )
    return old !== undefined && (current.pods.length === 0 || missesDeclaredPort(old, current))
  })
}

/** Declaring ports is optional, so this needs a target that matched a declaration until one of the two moved. */
function missesDeclaredPort(old: PortEndpoints, current: PortEndpoints): boolean {
  const listDeclared = ({ pods }: PortEndpoints): readonly (number | undefined)[] =>
    pods.flatMap(({ pod }) => podPorts(pod?.spec).map(({ number }) => number))
  const targetOf = ({ port, pods: [pod] }: PortEndpoints): number | undefined =>
    pod && resolveTarget(port, pod)
  // A headless Service without ports only publishes addresses.
  if (at(current.port, 'port') === undefined) return false
  if (
    targetOf(old) === targetOf(current) &&
    old.pods.length === current.pods.length &&
    old.pods.every((pod, index) => pod === current.pods[index])
  )
    return false
  const oldDeclared = listDeclared(old)
  const declared = listDeclared(current)
  if (!oldDeclared.includes(targetOf(old)) || declared.length === 0 || declared.includes(targetOf(current)))
    return false
  return targetOf(old) !== targetOf(current) || declared.some(number => !oldDeclared.includes(number))
}
