/** Checks whether a source can reach a destination port, and reports the rules that allow or deny it. */
import {
  at,
  type KubeObject,
  type LabelSelector,
  listAt,
  stringMapAt,
  stringOf,
  textAt,
} from '#shared/kube/index.ts'
import { parseCidrBlock, toCidrs } from './addresses.ts'
import { getExternalPeers, type PeerRef } from './connections.ts'
import type { PortDecision } from './decide.ts'
import { type Endpoint, getNodeOverlap } from './matching.ts'
import type { NetworkModel, Peer } from './model.ts'
import type { Action, Direction } from './policies.ts'
import { allPorts, type Ports, portRange, toPorts } from './ports.ts'
import { covers, intersect, overlaps, type Ranges, subtract, unionAll } from './ranges.ts'
import { type NetworkRef, refId, refOf } from './refs.ts'
import { findTopOwner } from './workloads.ts'

/** The source or destination endpoint of a query, and the queried ports. */
export interface ConnectionEnd {
  readonly peer: Peer
  readonly endpoint: Endpoint
  readonly ports: Ranges
  /** Reached through a Service's cluster IP. */
  readonly isProxied?: boolean
}

/**
 * Why ports are allowed or denied: a rule (`field` is set), isolation by `policies` (`field` is empty), or
 * the default allow (`policies` is empty).
 */
export interface Decision {
  readonly action: Action
  readonly ports: Ports
  readonly policies: readonly NetworkRef[]
  readonly field: string
  readonly ruleName: string
  /** Why the decision is uncertain, such as a malformed rule, or empty. */
  readonly uncertainty: string
}

/** `partial`: only some of the queried ports, Pods or addresses are allowed. */
export type NetworkVerdict = 'allowed' | 'denied' | 'partial' | 'unknown'

export interface NetworkPath extends Readonly<Record<Direction, readonly Decision[]>> {
  readonly from: PeerRef
  readonly to: PeerRef
  readonly verdict: NetworkVerdict
  /** The ports that are certainly allowed. */
  readonly ports: Ports
  /** Set if some or all of the traffic is allowed regardless of policy. */
  readonly exemption?: string
}

export interface ReachabilityResult {
  readonly verdict: NetworkVerdict
  readonly paths: readonly NetworkPath[]
}

/**
 * Resolves `NAMESPACE/KIND/NAME` of a workload or Service, an address or a CIDR block. A Service's ports are
 * translated to its target ports. Returns a message if nothing can be evaluated.
 */
export function findTargets(
  model: NetworkModel,
  text: string,
  ports: Ranges = allPorts,
): readonly ConnectionEnd[] | string {
  const toTargets = (peers: readonly Peer[]): readonly ConnectionEnd[] =>
    peers.flatMap(peer => peer.endpoints.map(endpoint => ({ peer, endpoint, ports })))
  const addresses = parseCidrBlock(text)
  const name = addresses === null ? resolveName(model, text) : ''
  const matchesName = (ref: NetworkRef): boolean => refId(ref).toLowerCase() === name
  const isSingleIp = addresses !== null && (addresses[1] ?? 0n) - (addresses[0] ?? 0n) === 1n
  const service = model.services.find(
    candidate =>
      matchesName(refOf(candidate)) || (isSingleIp && overlaps(addresses, getClusterIps(candidate))),
  )
  if (service !== undefined)
    return getServiceTargets(model, service, ports, isHeadless(service) && !covers(ports, allPorts))
  const workloads = toTargets(model.workloads).filter(({ peer, endpoint }) =>
    addresses === null
      ? peer.ref !== null && matchesName(peer.ref)
      : isSingleIp && endpoint.pod?.isHostNetwork === false && covers(endpoint.addresses, addresses),
  )
  if (workloads.length > 0) return workloads
  if (addresses !== null) return toTargets(getExternalPeers(model, addresses))
  const owner = findTopOwner(model.ungroupedWorkloads, matchesName)
  if (owner !== null) return `${text} is listed under its owner. Use ${refId(owner)}.`
  return `No single workload or Service matches ${text}. Use NAMESPACE/KIND/NAME, an address or a CIDR block.`
}

function getClusterIps({ spec }: KubeObject): Ranges {
  const addresses = [at(spec, 'clusterIP'), ...listAt(spec, 'clusterIPs')]
  return unionAll(addresses.map(address => parseCidrBlock(stringOf(address)) ?? []))
}

/**
 * Expands `NAME` or `NAMESPACE/NAME` to a full ID if it matches exactly one workload. Services are searched
 * if no workload matches.
 */
function resolveName(model: NetworkModel, text: string): string {
  const filterByName = (refs: readonly NetworkRef[]): readonly NetworkRef[] =>
    refs.filter(({ namespace, name }) => text === name || text === `${namespace}/${name}`)
  const workloads = filterByName(model.workloads.map(({ ref }) => ref))
  const [first, ...others] = workloads.length > 0 ? workloads : filterByName(model.services.map(refOf))
  return (first === undefined || others.length > 0 ? text : refId(first)).toLowerCase()
}

/** Clients of a headless Service connect directly to its Pods, so no port is translated. */
export const isHeadless = (service: KubeObject): boolean => at(service, 'spec', 'clusterIP') === 'None'

export function getServiceTargets(
  model: NetworkModel,
  service: KubeObject,
  queriedPorts: Ranges,
  skipPortMapping = false,
): readonly ConnectionEnd[] | string {
  const { namespace, name } = refOf(service)
  if (at(service, 'spec', 'type') === 'ExternalName')
    return `Service ${namespace}/${name} is a DNS alias. Ask about the address of its external name.`
  const selector = Object.entries(stringMapAt(service, 'spec', 'selector') ?? {})
  if (selector.length === 0)
    return `Service ${namespace}/${name} has no selector. Ask about the address of its backend.`
  const toPortRange = (entry: unknown, port: unknown): Ranges =>
    portRange(textAt(entry, 'protocol') || 'TCP', port ?? 0, port ?? 0) ?? []
  const servicePorts = listAt(service, 'spec', 'ports').filter(entry =>
    overlaps(queriedPorts, toPortRange(entry, at(entry, 'port'))),
  )
  if (!skipPortMapping && servicePorts.length === 0)
    return `Service ${namespace}/${name} does not expose that port.`
  const toSelector = (labels: readonly (readonly [string, string])[]): LabelSelector =>
    labels.map(([key, value]) => ({ key, operator: 'in', values: [value] }))
  const namespaces = toSelector([['kubernetes.io/metadata.name', namespace]])
  const selectedPods = model.select({ type: 'pods', namespaces, pods: toSelector(selector) }, 'namespace')
  const targets = selectedPods.flatMap(({ peer, endpoint }): ConnectionEnd | [] => {
    if (endpoint.pod?.isFinished) return []
    if (skipPortMapping) return { peer, endpoint, ports: queriedPorts }
    const ports = unionAll(
      servicePorts.map(entry => {
        const target = at(entry, 'targetPort') || at(entry, 'port')
        if (typeof target !== 'string') return toPortRange(entry, target)
        return (
          endpoint.pod?.ports.find(
            port => port.name === target && port.protocol === (textAt(entry, 'protocol') || 'TCP'),
          )?.port ?? []
        )
      }),
    )
    return ports.length === 0 ? [] : { peer, endpoint, ports, isProxied: !isHeadless(service) }
  })
  if (targets.length > 0) return targets
  return selectedPods.every(({ endpoint }) => endpoint.pod?.isFinished)
    ? `Service ${namespace}/${name} selects no Pods.`
    : `Service ${namespace}/${name} selects no Pods that have its target port.`
}

export function checkReachability(
  model: NetworkModel,
  sources: readonly ConnectionEnd[],
  targets: readonly ConnectionEnd[],
): ReachabilityResult {
  const paths = sources.flatMap(source =>
    targets.map((target): NetworkPath => {
      const endpoints = [source.endpoint, target.endpoint] as const
      const { allowed, uncertain } =
        getNodeOverlap(...endpoints) === 'all'
          ? model.evaluateDirection('egress', ...endpoints)
          : model.evaluateEndpoints(...endpoints)
      const allowedPorts = intersect(target.ports, subtract(allowed, uncertain))
      const isUncertain = overlaps(uncertain, target.ports)
      return withExemption(model, source, target, {
        from: toPeerRef(source),
        to: toPeerRef(target),
        verdict: covers(allowedPorts, target.ports)
          ? 'allowed'
          : allowedPorts.length > 0
            ? 'partial'
            : isUncertain
              ? 'unknown'
              : 'denied',
        ports: toPorts(allowedPorts),
        egress: toDecisions(model.getSteps('egress', source.endpoint, target.endpoint), target.ports),
        ingress: toDecisions(model.getSteps('ingress', target.endpoint, source.endpoint), target.ports),
      })
    }),
  )
  const verdicts = new Set(paths.map(({ verdict }) => verdict))
  const [first = 'unknown'] = verdicts
  return { verdict: verdicts.size <= 1 ? first : verdicts.has('unknown') ? 'unknown' : 'partial', paths }
}

function withExemption(
  model: NetworkModel,
  source: ConnectionEnd,
  target: ConnectionEnd,
  path: NetworkPath,
): NetworkPath {
  const isSelf = source.endpoint === target.endpoint && !target.isProxied
  const nodeOverlap = getNodeOverlap(source.endpoint, target.endpoint)
  if (!isSelf && (nodeOverlap === 'none' || model.policiesFor('ingress', target.endpoint).length === 0))
    return path
  const exemption = isSelf
    ? 'A Pod can always reach itself.'
    : 'A Pod always accepts traffic from its own node.'
  if (isSelf && source.peer.ref?.kind === 'Pod')
    return { ...path, exemption, verdict: 'allowed', ports: toPorts(target.ports), egress: [], ingress: [] }
  if (nodeOverlap === 'all') return { ...path, exemption, ingress: [] }
  return { ...path, exemption, verdict: path.verdict === 'denied' ? 'partial' : path.verdict }
}

/** Returns the phrase that precedes a decision's policies, such as `allowed by`. */
export function describeDecision({ action, policies, field }: Decision, isIncomplete: boolean): string {
  if (policies.length === 0)
    return isIncomplete
      ? 'unknown, because not all policies were evaluated'
      : 'allowed, because no policy restricts it'
  if (field === '') return 'denied, because there is no matching rule in'
  return { allow: 'allowed by', deny: 'denied by', pass: 'passed to the next tier by' }[action]
}

function toPeerRef({ peer, endpoint }: ConnectionEnd): PeerRef {
  return peer.ref ?? { cidr: toCidrs(endpoint.addresses).join(', ') }
}

function toDecisions(steps: readonly PortDecision[], queriedPorts: Ranges): readonly Decision[] {
  return steps
    .filter(({ ports }) => overlaps(ports, queriedPorts))
    .map(({ action, ports, policies, rule, uncertainty }) => ({
      action,
      ports: toPorts(intersect(ports, queriedPorts)),
      policies: policies.map(({ ref }) => ref),
      field: rule?.field ?? '',
      ruleName: rule?.name ?? '',
      uncertainty,
    }))
}
