import { type GroupKind, getRouteBackends, routeKinds } from '#shared/kinds/index.ts'
import { at, fieldsOf, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import { parseCidrBlock, privateAddresses } from '#shared/network/addresses.ts'
import { isNetworkPolicy } from '#shared/network/model.ts'
import { overlaps } from '#shared/network/ranges.ts'

export function isRoute({ group, kind }: GroupKind): boolean {
  return routeKinds.some(item => item.kind === kind && item.group === group)
}

/** Extracts the fields needed to check routes against network policies. Null for unrelated kinds. */
export function extractNetworkSpec(kind: GroupKind, object: KubeObject): unknown {
  const { hostNetwork, type, selector, ports, publishNotReadyAddresses, externalIPs, ingressClassName } =
    fieldsOf(object.spec)
  if (kind.kind === 'Pod') {
    const containers = [...listAt(object.spec, 'containers'), ...listAt(object.spec, 'initContainers')]
    // Keep only whether the Pod IP is private, so that all replicas produce the same result.
    const isPrivate = overlaps(parseCidrBlock(textAt(object, 'status', 'podIP')) ?? [], privateAddresses)
    return {
      hostNetwork,
      isPrivate,
      probedPorts: containers.flatMap(listProbedPorts),
      containers: [{ ports: containers.flatMap(item => listAt(item, 'ports')) }],
    }
  }
  if (kind.kind === 'Service') return { type, selector, ports, publishNotReadyAddresses, externalIPs }
  if (!isRoute(kind)) return kind.kind === 'IngressClass' || isNetworkPolicy(object) ? object.spec : null
  const className = ingressClassName ?? textAt(object.metadata.annotations, 'kubernetes.io/ingress.class')
  return { className, backends: getRouteBackends(object).filter(item => at(item, 'weight') !== 0) }
}

function listProbedPorts(container: unknown): readonly unknown[] {
  const { readinessProbe, livenessProbe, startupProbe } = fieldsOf(container)
  return [readinessProbe, livenessProbe, startupProbe]
    .filter(Boolean)
    .map(probe => at(probe, 'httpGet', 'port') ?? at(probe, 'tcpSocket', 'port') ?? at(probe, 'grpc', 'port'))
}
