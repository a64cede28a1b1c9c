/** A network policy that definitely blocks an Ingress or Gateway proxy from reaching a Service. */
import { at, type KubeObject, listAt } from '#shared/kube/index.ts'
import { getAllowedPeers } from './checks.ts'
import type { NetworkModel } from './model.ts'
import type { Direction } from './policies.ts'
import { formatPorts, portRange, toPorts } from './ports.ts'
import { overlaps, unionAll } from './ranges.ts'
import { type ConnectionEnd, checkReachability, getServiceTargets } from './reachability.ts'
import type { NetworkRef } from './refs.ts'

export interface BlockingPolicy {
  readonly direction: Direction
  /** The denying policy with the most rules, because a default-deny policy is rarely the cause. */
  readonly policy: NetworkRef
  /** The Pods' ports, such as `TCP 8080`. */
  readonly ports: string
}

/** Istio's ambient mode and Linkerd can deliver traffic to these ports instead of the application's. */
const meshPorts = [15_008, 4143].map(port => portRange('TCP', port, port) ?? [])

/**
 * Returns null if any Pod of the Service may be reachable.
 * @param port the number or name of a Service port
 * @param proxies the proxy workloads. If empty, the port counts as blocked only if no source can reach it.
 */
export function findBlockingPolicy(
  model: NetworkModel,
  service: KubeObject,
  port: unknown,
  proxies: readonly ConnectionEnd['peer'][],
): BlockingPolicy | null {
  const namedPort = listAt(service, 'spec', 'ports').find(entry => at(entry, 'name') === port)
  const portNumber = at(namedPort, 'port') ?? port ?? 0
  const backends = getServiceTargets(model, service, portRange('TCP', portNumber, portNumber) ?? [])
  // A string is the reason why the Service could not be resolved to Pods.
  if (typeof backends === 'string' || model.policies.some(({ problems }) => problems.length > 0)) return null
  const peers = proxies.length > 0 ? proxies : [{ ref: null, endpoints: model.getExternalEndpoints() }]
  const sources = peers.flatMap(peer => peer.endpoints.map(endpoint => ({ peer, endpoint, ports: [] })))
  for (const backend of backends) {
    const policies = model.policiesFor('ingress', backend.endpoint)
    const rulePorts = policies.flatMap(({ rules }) => rules.ingress ?? []).flatMap(({ ports }) => ports)
    const ports = unionAll([backend.ports, ...meshPorts.filter(([start = 0n]) => rulePorts.includes(start))])
    if (proxies.length === 0 && getAllowedPeers(policies, backend.endpoint, ports).length > 0) return null
    if (checkReachability(model, sources, [{ ...backend, ports }]).verdict !== 'denied') return null
  }
  const [[source], [target]] = [sources, backends]
  if (source === undefined || target === undefined) return null
  const { allowed, uncertain } = model.evaluateDirection('ingress', target.endpoint, source.endpoint)
  const direction = overlaps(unionAll([allowed, uncertain]), target.ports) ? 'egress' : 'ingress'
  const [local, remote] = direction === 'egress' ? [source, target] : [target, source]
  const [policy] = model
    .getSteps(direction, local.endpoint, remote.endpoint)
    .flatMap(step => (step.action === 'deny' && overlaps(step.ports, target.ports) ? step.policies : []))
    .sort((a, b) => (b.rules[direction]?.length ?? 0) - (a.rules[direction]?.length ?? 0))
  return policy ? { direction, policy: policy.ref, ports: formatPorts(toPorts(target.ports)) } : null
}
