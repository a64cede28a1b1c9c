import { getOrCreate } from '#shared/async/index.ts'
import { type GroupKind, kindOf } from '#shared/kinds/index.ts'
import { at, type KubeObject, type Labels, parseApiVersion, stringMapAt } from '#shared/kube/index.ts'
import { allIpv4, allIpv6 } from './addresses.ts'
import {
  type AppliedPolicy,
  evaluatePolicies,
  getPossibleDecisions,
  type Outcome,
  type PortDecision,
} from './decide.ts'
import { EndpointIndex } from './endpointIndex.ts'
import { definiteMatch, type Endpoint, type Match, matchPeer, matchRule, noMatch } from './matching.ts'
import {
  type Direction,
  type NetworkPolicy,
  type NetworkRule,
  type PeerSelector,
  readNetworkPolicy,
  type Tier,
} from './policies.ts'
import { allPorts } from './ports.ts'
import { intersect, overlaps, pairsOf, type Ranges, subtract, union, unionAll } from './ranges.ts'
import { type NetworkRef, refId, refOf } from './refs.ts'
import { groupWorkloads, portsKey, type WorkloadInfo } from './workloads.ts'

export const policyKinds = [
  { group: 'networking.k8s.io', kind: 'NetworkPolicy' },
  ...['ClusterNetworkPolicy', 'AdminNetworkPolicy', 'BaselineAdminNetworkPolicy'].map(kind => ({
    group: 'policy.networking.k8s.io',
    kind,
  })),
]

const networkKindPattern =
  /(net|network|egress|ingress|fqdn|securitygroup)policy$|gress\w*firewall$|networkattachmentdefinition|userdefinednetwork/i

/** Whether a kind looks like a CNI plugin's policy or a secondary network. These are not evaluated. */
export function isUnevaluatedKind({ group, kind }: GroupKind): boolean {
  return (
    networkKindPattern.test(kind) &&
    !policyKinds.some(policyKind => policyKind.group === group && policyKind.kind === kind)
  )
}

export interface NetworkInput {
  /** Namespaces, Services, and objects of `policyKinds` and unevaluated kinds. Others are ignored. */
  readonly objects: readonly KubeObject[]
  readonly workloads: readonly WorkloadInfo[]
}

/** A workload, or a range of external addresses if `ref` is null. */
export interface Peer {
  readonly ref: NetworkRef | null
  readonly endpoints: readonly Endpoint[]
}

export interface Workload extends Peer {
  readonly ref: NetworkRef
}

/**
 * Caches outcomes for one endpoint and direction. Each tree level is keyed by whether one rule matches the
 * remote peer, so peers that match the same rules share an outcome.
 */
interface OutcomeTree {
  readonly children: Map<Match | string, OutcomeTree>
  outcome?: Outcome
}

interface EndpointPolicies {
  readonly policies: readonly Pick<AppliedPolicy, 'policy' | 'subjectMatch'>[]
  readonly rules: readonly {
    readonly rule: NetworkRule
    readonly tier: Tier
    /** Cached match results, indexed by the remote endpoint's ID in `#endpointIds`. */
    readonly matches: Match[]
  }[]
  readonly hasNamedPorts: boolean
  readonly tree: OutcomeTree
  possiblePeers?: readonly Endpoint[] | null
}

const allowAll: Outcome = { allowed: allPorts, uncertain: [] }

const hasKind = (kinds: readonly GroupKind[], object: KubeObject): boolean =>
  kinds.some(({ group, kind }) => kind === object.kind && group === parseApiVersion(object.apiVersion).group)

export const isNetworkPolicy = (object: KubeObject): boolean => hasKind(policyKinds, object)

/** Network reachability for one cluster state. Results are computed on demand and cached. */
export class NetworkModel {
  readonly policies: readonly NetworkPolicy[]
  readonly workloads: readonly Workload[]
  /** All Pods and workloads, before they are grouped by top-level owner. */
  readonly ungroupedWorkloads: readonly WorkloadInfo[]
  readonly services: readonly KubeObject[]
  /** Objects that may affect the results but are not evaluated. */
  readonly unevaluated: readonly NetworkRef[]
  /** All IPv4 addresses, plus all IPv6 addresses if a policy or Pod uses IPv6. */
  readonly addressSpace: Ranges
  readonly #addressBounds: readonly bigint[]
  readonly #index: EndpointIndex
  readonly #workloadByEndpoint: ReadonlyMap<Endpoint, Workload>
  readonly #hostNetworkEndpoints: readonly Endpoint[]
  /** The policies that may select each endpoint, sorted by priority. */
  readonly #policiesByEndpoint = new Map<Endpoint, NetworkPolicy[]>()
  readonly #policyCache = {
    ingress: new Map<Endpoint, EndpointPolicies>(),
    egress: new Map<Endpoint, EndpointPolicies>(),
  }
  readonly #sharedPolicyCache = new Map<string, EndpointPolicies>()
  readonly #endpointIds = new Map<Endpoint, number>()
  readonly #matchesByRule = new Map<NetworkRule, Match[]>()
  /** Keyed by the allowed and the uncertain ports, separated by a space. */
  readonly #internedOutcomes = new Map<string, Outcome>([[`${allPorts} `, allowAll]])
  readonly #combinedOutcomes = new Map<Outcome, Map<Outcome, Outcome>>()

  constructor({ objects, workloads }: NetworkInput) {
    this.ungroupedWorkloads = workloads
    this.policies = objects
      .filter(isNetworkPolicy)
      .map(readNetworkPolicy)
      .sort((a, b) => a.priority - b.priority || (a.ref.name < b.ref.name ? -1 : 1))
    this.services = objects.filter(object => hasKind([{ group: '', kind: 'Service' }], object))
    this.unevaluated = objects.filter(object => isUnevaluatedKind(kindOf(object))).map(refOf)
    const selectors = this.policies.flatMap(({ subject, rules }) => [
      subject,
      ...[...(rules.ingress ?? []), ...(rules.egress ?? [])].flatMap(({ peers }) => peers),
    ])
    const labelKeys = new Set([
      ...selectors.flatMap(item => (item.type === 'pods' ? item.pods.map(({ key }) => key) : [])),
      ...this.services.flatMap(service => Object.keys(stringMapAt(service, 'spec', 'selector') ?? {})),
    ])
    const labelsByNamespace = new Map(
      objects
        .filter(({ kind }) => kind === 'Namespace')
        .map(object => [object.metadata.name, at(object, 'metadata', 'labels') as Labels | undefined]),
    )
    this.workloads = groupWorkloads(workloads, labelKeys).map(({ ref, pods }) => {
      const { namespace } = ref
      const namespaceLabels = {
        ...labelsByNamespace.get(namespace),
        'kubernetes.io/metadata.name': namespace,
      }
      return {
        ref,
        endpoints: pods.map(pod => ({
          pod,
          addresses: pod.addresses,
          portsKey: portsKey(pod),
          namespace,
          namespaceLabels,
        })),
      }
    })
    const ipBlocks = selectors.flatMap(item => (item.type === 'addresses' ? [item.addresses] : []))
    const usedAddresses = [
      ...ipBlocks,
      ...this.workloads.flatMap(({ endpoints }) => endpoints.map(({ addresses }) => addresses)),
    ]
    this.addressSpace = usedAddresses.some(item => overlaps(item, allIpv6))
      ? union(allIpv4, allIpv6)
      : allIpv4
    this.#addressBounds = [...new Set(ipBlocks.flat())].sort((a, b) => (a < b ? -1 : 1))
    this.#workloadByEndpoint = new Map(
      this.workloads.flatMap(item => item.endpoints.map(endpoint => [endpoint, item])),
    )
    const endpoints = [...this.#workloadByEndpoint.keys()]
    this.#index = new EndpointIndex(endpoints)
    this.#hostNetworkEndpoints = endpoints.filter(({ pod }) => pod?.isHostNetwork)
    for (const policy of this.policies)
      for (const endpoint of this.#index.findMatches(policy.subject, policy.tier))
        if (policy.ref.namespace === '' || policy.ref.namespace === endpoint.namespace)
          getOrCreate(this.#policiesByEndpoint, endpoint, () => []).push(policy)
  }

  /** The endpoints of workloads that a selector matches or may match. */
  select(
    selector: PeerSelector,
    tier: Tier,
  ): readonly { readonly peer: Workload; readonly endpoint: Endpoint }[] {
    return this.#index.findMatches(selector, tier).flatMap(endpoint => {
      const peer = this.#workloadByEndpoint.get(endpoint)
      return peer === undefined ? [] : { peer, endpoint }
    })
  }

  /**
   * Returns the candidate Pods that `endpoint` might connect with. Returns null if the policies rule out too
   * few Pods for the list to be useful.
   */
  possiblePeers(direction: Direction, endpoint: Endpoint): readonly Endpoint[] | null {
    const entry = this.#getEndpointPolicies(direction, endpoint)
    if (entry.possiblePeers === undefined) entry.possiblePeers = this.#findPossiblePeers(direction, entry)
    return entry.possiblePeers
  }

  /** The Pods that rules select. Null if traffic may be allowed by default or by a catch-all rule. */
  #findPossiblePeers(
    direction: Direction,
    { policies, rules }: EndpointPolicies,
  ): readonly Endpoint[] | null {
    const catchAllRules = rules.map(({ rule }) => rule).filter(({ peers }) => peers.some(matchesEveryPod))
    if (catchAllRules.some(({ namedPorts }) => namedPorts.length > 0)) return null
    const applied = policies.map(entry => ({
      ...entry,
      rules: (entry.policy.rules[direction] ?? []).map(rule => ({
        rule,
        match: catchAllRules.includes(rule) ? definiteMatch : noMatch,
      })),
    }))
    const { allowed, uncertain } = evaluatePolicies(applied, null)
    if (allowed.length + uncertain.length > 0) return null
    const matchedEndpoints = rules
      .filter(({ rule }) => !catchAllRules.includes(rule))
      .flatMap(({ rule, tier }) => rule.peers.map(peer => this.#index.findMatches(peer, tier)))
    if (matchedEndpoints.some(({ length }) => length > this.#workloadByEndpoint.size / 2)) return null
    // Always include host-network Pods: their matches are uncertain, and they reach their node's Pods.
    return [...new Set([...matchedEndpoints.flat(), ...this.#hostNetworkEndpoints])]
  }

  /** Splits external addresses into ranges that each rule matches either fully or not at all. */
  getExternalEndpoints(addresses: Ranges = this.addressSpace): readonly Endpoint[] {
    return pairsOf(addresses).flatMap(([start, end]) => {
      const starts = [start, ...this.#addressBounds.filter(bound => bound > start && bound < end)]
      return starts.map((first, index) => ({
        addresses: [first, starts[index + 1] ?? end],
        pod: null,
        portsKey: '',
        namespace: '',
        namespaceLabels: {},
      }))
    })
  }

  /**
   * Returns the ports on which any endpoint of `from` can reach any endpoint of `to`. Outcomes are interned,
   * so they can be compared by identity.
   */
  evaluatePeers(from: Peer, to: Peer): Outcome {
    let result: Outcome | undefined
    for (const source of from.endpoints)
      for (const target of to.endpoints) {
        const outcome = this.evaluateEndpoints(source, target)
        if (result !== undefined && result !== outcome) {
          const allowed = union(result.allowed, outcome.allowed)
          const differing = subtract(allowed, intersect(result.allowed, outcome.allowed))
          result = this.#intern({
            allowed,
            uncertain: unionAll([result.uncertain, outcome.uncertain, differing]),
          })
        } else result = outcome
      }
    return result ?? this.#intern({ allowed: [], uncertain: [] })
  }

  /** Both the source's egress and the target's ingress must allow a port. */
  evaluateEndpoints(source: Endpoint, target: Endpoint): Outcome {
    const egress = this.evaluateDirection('egress', source, target)
    const ingress = this.evaluateDirection('ingress', target, source)
    if (egress === allowAll || ingress === allowAll) return egress === allowAll ? ingress : egress
    const byIngress =
      this.#combinedOutcomes.get(egress) ??
      setAndReturn(this.#combinedOutcomes, egress, new Map<Outcome, Outcome>())
    return (
      byIngress.get(ingress) ??
      setAndReturn(byIngress, ingress, this.#intern(intersectOutcomes(egress, ingress)))
    )
  }

  /** Returns the policy decisions for the ingress or egress traffic between `endpoint` and `other`. */
  getSteps(direction: Direction, endpoint: Endpoint, other: Endpoint): readonly PortDecision[] {
    return getPossibleDecisions(
      this.#getAppliedPolicies(direction, endpoint, other),
      (direction === 'egress' ? other : endpoint).pod,
    )
  }

  /** The policies that select, or may select, an endpoint for a direction. */
  policiesFor(direction: Direction, endpoint: Endpoint): readonly NetworkPolicy[] {
    return this.#getEndpointPolicies(direction, endpoint).policies.map(({ policy }) => policy)
  }

  /** Returns the ports that the ingress or egress policies of `endpoint` allow for `other`. */
  evaluateDirection(direction: Direction, endpoint: Endpoint, other: Endpoint): Outcome {
    const { policies, rules, hasNamedPorts, tree } = this.#getEndpointPolicies(direction, endpoint)
    if (policies.length === 0) return allowAll
    const index =
      this.#endpointIds.get(other) ?? setAndReturn(this.#endpointIds, other, this.#endpointIds.size)
    let node = tree
    for (const { rule, tier, matches } of rules) {
      matches[index] ??= matchRule(rule, tier, other)
      const match = matches[index]
      node = node.children.get(match) ?? setAndReturn(node.children, match, newTree())
    }
    const { pod, portsKey } = direction === 'egress' ? other : endpoint
    if (hasNamedPorts) node = node.children.get(portsKey) ?? setAndReturn(node.children, portsKey, newTree())
    node.outcome ??= this.#intern(evaluatePolicies(this.#getAppliedPolicies(direction, endpoint, other), pod))
    return node.outcome
  }

  #getAppliedPolicies(direction: Direction, endpoint: Endpoint, other: Endpoint): readonly AppliedPolicy[] {
    return this.#getEndpointPolicies(direction, endpoint).policies.map(({ policy, subjectMatch }) => ({
      policy,
      subjectMatch,
      rules: (policy.rules[direction] ?? []).map(rule => ({
        rule,
        match: matchRule(rule, policy.tier, other),
      })),
    }))
  }

  #getEndpointPolicies(direction: Direction, endpoint: Endpoint): EndpointPolicies {
    const existing = this.#policyCache[direction].get(endpoint)
    if (existing !== undefined) return existing
    const policies = (this.#policiesByEndpoint.get(endpoint) ?? [])
      .filter(({ rules }) => rules[direction] !== null)
      .map(policy => ({ policy, subjectMatch: matchPeer(policy.subject, policy.tier, endpoint) }))
    const rules = policies.flatMap(({ policy }) =>
      (policy.rules[direction] ?? []).map(rule => ({
        rule,
        tier: policy.tier,
        matches: getOrCreate(this.#matchesByRule, rule, () => []),
      })),
    )
    // Endpoints that are selected by the same policies share one cache entry.
    const key = [
      direction,
      ...policies.map(({ policy, subjectMatch }) => refId(policy.ref) + subjectMatch.uncertainty),
    ].join('\n')
    const entry = getOrCreate(this.#sharedPolicyCache, key, () => ({
      policies,
      rules,
      hasNamedPorts: rules.some(({ rule }) => rule.namedPorts.length > 0),
      tree: newTree(),
    }))
    return setAndReturn(this.#policyCache[direction], endpoint, entry)
  }

  #intern(outcome: Outcome): Outcome {
    return getOrCreate(this.#internedOutcomes, `${outcome.allowed} ${outcome.uncertain}`, () => outcome)
  }
}

function matchesEveryPod(peer: PeerSelector): boolean {
  return peer.type === 'any' || (peer.type === 'pods' && peer.namespaces.length + peer.pods.length === 0)
}

const newTree = (): OutcomeTree => ({ children: new Map() })

function intersectOutcomes(a: Outcome, b: Outcome): Outcome {
  const possible = intersect(union(a.allowed, a.uncertain), union(b.allowed, b.uncertain))
  return {
    allowed: intersect(a.allowed, b.allowed),
    uncertain: intersect(possible, union(a.uncertain, b.uncertain)),
  }
}

/** Hot loops use this instead of `getOrCreate`, which would allocate a closure on each call. */
function setAndReturn<Key, Value>(map: Map<Key, Value>, key: Key, value: Value): Value {
  map.set(key, value)
  return value
}
