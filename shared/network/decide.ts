/** Evaluates one direction of a connection: admin tier, then NetworkPolicy, then baseline tier. */
import { definiteMatch, type Match, noMatch } from './matching.ts'
import type { Action, NetworkPolicy, NetworkRule, Tier } from './policies.ts'
import { allPorts } from './ports.ts'
import { intersect, type Ranges, subtract, union, unionAll } from './ranges.ts'
import type { PodNetworkInfo } from './workloads.ts'

/**
 * A policy that applies to a Pod. `subjectMatch` is whether the policy selects that Pod, and each rule's
 * `match` is whether the rule matches the remote peer.
 */
export interface AppliedPolicy {
  readonly policy: NetworkPolicy
  readonly subjectMatch: Match
  readonly rules: readonly { readonly rule: NetworkRule; readonly match: Match }[]
}

export interface PortDecision {
  readonly action: Action
  readonly ports: Ranges
  /**
   * The policies that cause this action. A NetworkPolicy default deny lists every policy that selects the
   * Pod, and the default allow lists none.
   */
  readonly policies: readonly NetworkPolicy[]
  readonly rule: NetworkRule | null
  readonly uncertainty: string // Why this decision may not apply. Empty if it is certain.
}

export interface Outcome {
  /** The allowed ports, assuming that each uncertain selector match has its most likely result. */
  readonly allowed: Ranges
  /** Ports that may be either allowed or denied. */
  readonly uncertain: Ranges
}

const tieMessage = 'Another policy has the same priority, so the network plugin chooses between them.'

/**
 * Lists the allow, deny and pass decisions in evaluation order, each with the ports it covers. A port can be
 * both allowed and denied if a match is uncertain. `policies` must be sorted by priority.
 */
export function getPossibleDecisions(
  policies: readonly AppliedPolicy[],
  destination: PodNetworkInfo | null,
): readonly PortDecision[] {
  const decisions: PortDecision[] = []
  const filterByTier = (tier: Tier): readonly AppliedPolicy[] =>
    policies.filter(({ policy }) => policy.tier === tier)
  let remaining = applyOrderedTier(filterByTier('admin'), allPorts, destination, decisions)
  remaining = applyNamespaceTier(filterByTier('namespace'), remaining, destination, decisions)
  remaining = applyOrderedTier(filterByTier('baseline'), remaining, destination, decisions)
  decisions.push({ action: 'allow', ports: remaining, policies: [], rule: null, uncertainty: '' })
  return decisions.filter(({ ports }) => ports.length > 0)
}

export function evaluatePolicies(
  policies: readonly AppliedPolicy[],
  destination: PodNetworkInfo | null,
): Outcome {
  const getPortsForAction = (action: Action, decisions: readonly PortDecision[]): Ranges =>
    unionAll(decisions.filter(decision => decision.action === action).map(({ ports }) => ports))
  const decisions = getPossibleDecisions(policies, destination)
  const uncertain = intersect(getPortsForAction('allow', decisions), getPortsForAction('deny', decisions))
  if (uncertain.length === 0) return { allowed: getPortsForAction('allow', decisions), uncertain }
  // Evaluate again with each uncertain match set to its most likely result. List order breaks priority ties.
  const resolvedPolicies = policies
    .filter(({ subjectMatch }) => subjectMatch.matches)
    .map(({ policy, rules }, priority) => ({
      policy: { ...policy, priority },
      subjectMatch: definiteMatch,
      rules: rules.map(({ rule, match }) => ({ rule, match: match.matches ? definiteMatch : noMatch })),
    }))
  return {
    allowed: getPortsForAction('allow', getPossibleDecisions(resolvedPolicies, destination)),
    uncertain,
  }
}

/**
 * Appends a decision for each of the policy's rules that may match. Returns the ports that definitely match a
 * rule.
 */
function applyRules(
  { policy, subjectMatch, rules }: AppliedPolicy,
  remaining: Ranges,
  destination: PodNetworkInfo | null,
  decisions: PortDecision[],
): Ranges {
  let matched: Ranges = []
  for (const { rule, match } of rules) {
    if (match === noMatch) continue
    const ports = subtract(intersect(remaining, resolveRulePorts(rule, destination)), matched)
    decisions.push({
      action: rule.action,
      ports,
      policies: [policy],
      rule,
      uncertainty: subjectMatch.uncertainty || match.uncertainty,
    })
    if (match === definiteMatch) matched = union(matched, ports)
  }
  return subjectMatch === definiteMatch ? matched : []
}

export function resolveRulePorts(
  { ports, namedPorts }: NetworkRule,
  destination: PodNetworkInfo | null,
): Ranges {
  const resolvedPorts = (destination?.ports ?? []).filter(port =>
    namedPorts.some(
      ({ name, protocol }) => name === port.name && (protocol === '' || protocol === port.protocol),
    ),
  )
  return unionAll([ports, ...resolvedPorts.map(({ port }) => port)])
}

/** The first matching rule decides. Returns the ports that may reach the next tier. */
function applyOrderedTier(
  policies: readonly AppliedPolicy[],
  inputPorts: Ranges,
  destination: PodNetworkInfo | null,
  decisions: PortDecision[],
): Ranges {
  let remaining = inputPorts
  let passedPorts: Ranges = []
  for (const priority of new Set(policies.map(({ policy }) => policy.priority))) {
    const priorityDecisions: PortDecision[] = []
    const samePriority = policies.filter(({ policy }) => policy.priority === priority)
    remaining = subtract(
      remaining,
      unionAll(samePriority.map(applied => applyRules(applied, remaining, destination, priorityDecisions))),
    )
    for (const decision of priorityDecisions) {
      const isTied = priorityDecisions.some(
        other =>
          other.policies[0] !== decision.policies[0] &&
          other.action !== decision.action &&
          intersect(other.ports, decision.ports).length > 0,
      )
      decisions.push(isTied ? { ...decision, uncertainty: tieMessage } : decision)
      if (decision.action === 'pass') passedPorts = union(passedPorts, decision.ports)
    }
  }
  return union(remaining, passedPorts)
}

/**
 * A port is allowed if any NetworkPolicy allows it, and denied otherwise. Returns the ports that may reach
 * the next tier.
 */
function applyNamespaceTier(
  policies: readonly AppliedPolicy[],
  remaining: Ranges,
  destination: PodNetworkInfo | null,
  decisions: PortDecision[],
): Ranges {
  if (policies.length === 0) return remaining
  // If no policy definitely selects the Pod (for example, with hostNetwork), treat likely matches as
  // definite. Otherwise, the ports that they allow would also be reported as denied.
  const isIsolated = policies.some(({ subjectMatch }) => subjectMatch === definiteMatch)
  const assumeSelected = (applied: AppliedPolicy): AppliedPolicy =>
    isIsolated || !applied.subjectMatch.matches ? applied : { ...applied, subjectMatch: definiteMatch }
  const allowed = unionAll(
    policies.map(applied => applyRules(assumeSelected(applied), remaining, destination, decisions)),
  )
  const uncertainty = isIsolated ? '' : (policies[0]?.subjectMatch.uncertainty ?? '')
  decisions.push({
    action: 'deny',
    ports: subtract(remaining, allowed),
    policies: policies.map(({ policy }) => policy),
    rule: null,
    uncertainty,
  })
  return isIsolated ? [] : remaining
}
