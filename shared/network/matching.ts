import { type Labels, matchesLabels } from '#shared/kube/index.ts'
import { allIpv4, allIpv6, privateAddresses } from './addresses.ts'
import type { NetworkRule, PeerSelector, Tier } from './policies.ts'
import { covers, intersect, overlaps, type Ranges } from './ranges.ts'
import type { PodNetworkInfo } from './workloads.ts'

/**
 * The source or destination of a connection: either external addresses, or a group of Pods that no policy
 * distinguishes.
 */
export interface Endpoint {
  readonly addresses: Ranges
  /** Null for external addresses. */
  readonly pod: PodNetworkInfo | null
  /** A cache key that is the same for Pods with the same named ports. */
  readonly portsKey: string
  readonly namespace: string
  readonly namespaceLabels: Labels
}

/**
 * The result of matching a selector. If `uncertainty` is not empty, `matches` is a best guess and
 * `uncertainty` explains why.
 */
export interface Match {
  readonly matches: boolean
  readonly uncertainty: string
}

export const definiteMatch: Match = { matches: true, uncertainty: '' }
export const noMatch: Match = { matches: false, uncertainty: '' }

// Matches are constants, so that results can be cached by their identity.
const malformedMatch: Match = {
  matches: false,
  uncertainty: 'The policy is malformed here, so its effect is unknown.',
}
const hostNetworkMatch: Match = {
  matches: true,
  uncertainty: 'The Pod uses the host network. Many network plugins treat it as its node instead.',
}
const podInIpBlockMatch: Match = {
  matches: false,
  uncertainty: 'The ipBlock contains the Pod’s address. Only some network plugins apply ipBlock to Pods.',
}
const unknownAddressMatch: Match = {
  matches: false,
  uncertainty: 'The Pod’s address is unknown, and the rule’s address range may contain it.',
}
const partialAddressMatch: Match = {
  matches: true,
  uncertainty: 'The rule’s address range contains only some addresses of these Pods.',
}
const unresolvedMatch: Match = {
  matches: false,
  uncertainty: 'The rule selects nodes or domain names, and Gatehouse does not resolve their addresses.',
}

export function matchPeer(selector: PeerSelector, tier: Tier, endpoint: Endpoint): Match {
  const { pod, addresses } = endpoint
  switch (selector.type) {
    case 'any':
      return definiteMatch
    case 'malformed':
      return malformedMatch
    case 'unresolved':
      return pod === null || (pod.isHostNetwork && selector.field === 'nodes') ? unresolvedMatch : noMatch
    case 'pods':
      if (pod === null || !matchesLabels(selector.namespaces, endpoint.namespaceLabels)) return noMatch
      if (!matchesLabels(selector.pods, pod.labels)) return noMatch
      return pod.isHostNetwork ? (tier === 'namespace' ? hostNetworkMatch : noMatch) : definiteMatch
    case 'addresses':
      if (addresses.length === 0)
        return overlaps(selector.addresses, privateAddresses) ? unknownAddressMatch : noMatch
      if (!overlaps(selector.addresses, addresses)) return noMatch
      if (pod !== null && tier === 'namespace') return podInIpBlockMatch
      return covers(selector.addresses, addresses) ? definiteMatch : partialAddressMatch
  }
}

/**
 * Returns whether the source is the node of all, some or none of the target Pods. A Pod always accepts
 * traffic from its own node.
 */
export function getNodeOverlap(source: Endpoint, { pod }: Endpoint): 'all' | 'some' | 'none' {
  if (source.pod?.isHostNetwork === false || pod === null || pod.isHostNetwork) return 'none'
  const sourceNodes = source.pod?.nodeAddresses ?? source.addresses
  if (source.pod !== null && (sourceNodes.length === 0 || pod.nodeAddresses.length === 0)) return 'some'
  if (!covers(pod.nodeAddresses, sourceNodes))
    return source.pod !== null && overlaps(pod.nodeAddresses, sourceNodes) ? 'some' : 'none'
  const nodeIpsByFamily = [allIpv4, allIpv6].map(family => intersect(pod.nodeAddresses, family))
  return nodeIpsByFamily.every(ranges => (ranges.at(-1) ?? 0n) - (ranges[0] ?? 0n) <= 1n) ? 'all' : 'some'
}

/** A rule matches if any of its peers does. */
export function matchRule({ peers }: NetworkRule, tier: Tier, endpoint: Endpoint): Match {
  const results = peers.map(peer => matchPeer(peer, tier, endpoint))
  return results.includes(definiteMatch)
    ? definiteMatch
    : (results.find(match => match.matches) ?? results.find(match => match !== noMatch) ?? noMatch)
}
