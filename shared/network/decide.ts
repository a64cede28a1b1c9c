/** Evaluates one direction of a connection: admin tier, then NetworkPolicy, then baseline tier. */
import { definiteMatch, type Match, noMatch } from './matching.ts'
import type { Action, NetworkPolicy, NetworkRule, Tier } from './policies.ts'
import { allPorts } from './ports.ts'
import { intersect, type Ranges, subtract, union, unionAll } from './ranges.ts'
import type { PodFacts } from './workloads.ts'

/** A policy that selects the Pod, with how its rules match the other end. */
export interface AppliedPolicy {
  readonly policy: NetworkPolicy
  readonly selects: Match
  readonly rules: readonly { readonly rule: NetworkRule; readonly match: Match }[]
}

export interface Step {
  readonly action: Action
  readonly ports: Ranges
  /** Multiple policies for NetworkPolicy isolation; empty for the default allow. */
  readonly policies: readonly NetworkPolicy[]
  readonly rule: NetworkRule | null
  readonly uncertainty: string
}

export interface Outcome {
  /** Ports allowed under the most likely interpretation of each uncertain match. */
  readonly allowed: Ranges
  /** Ports that may be either allowed or denied. */
  readonly uncertain: Ranges
}

const tieMessage = 'Another policy has the same priority, so the network plugin chooses between them.'

/** Every step that may decide a port. `policies` is sorted by priority. */
export function possibleSteps(
  policies: readonly AppliedPolicy[],
  destination: PodFacts | null,
): readonly Step[] {
  const steps: Step[] = []
  const ofTier = (tier: Tier): readonly AppliedPolicy[] =>
    policies.filter(({ policy }) => policy.tier === tier)
  let remaining = applyOrderedTier(ofTier('admin'), allPorts, destination, steps)
  remaining = applyNamespaceTier(ofTier('namespace'), remaining, destination, steps)
  remaining = applyOrderedTier(ofTier('baseline'), remaining, destination, steps)
  steps.push({ action: 'allow', ports: remaining, policies: [], rule: null, uncertainty: '' })
  return steps.filter(({ ports }) => ports.length > 0)
}

export function evaluatePolicies(policies: readonly AppliedPolicy[], destination: PodFacts | null): Outcome {
  const portsWith = (action: Action, steps: readonly Step[]): Ranges =>
    unionAll(steps.filter(step => step.action === action).map(({ ports }) => ports))
  const steps = possibleSteps(policies, destination)
  const uncertain = intersect(portsWith('allow', steps), portsWith('deny', steps))
  if (uncertain.length === 0) return { allowed: portsWith('allow', steps), uncertain }
  // Resolve each uncertain match to its likely value, and break ties by order.
  const likely = policies
    .filter(({ selects }) => selects.matches)
    .map(({ policy, rules }, priority) => ({
      policy: { ...policy, priority },
      selects: definiteMatch,
      rules: rules.map(({ rule, match }) => ({ rule, match: match.matches ? definiteMatch : noMatch })),
    }))
  return { allowed: portsWith('allow', possibleSteps(likely, destination)), uncertain }
}

/** Adds the steps of one policy's rules, and returns the ports that they certainly match. */
function applyRules(
  { policy, selects, rules }: AppliedPolicy,
  remaining: Ranges,
  destination: PodFacts | null,
  steps: Step[],
): Ranges {
  let matched: Ranges = []
  for (const { rule, match } of rules) {
    if (match === noMatch) continue
    const ports = subtract(intersect(remaining, resolveRulePorts(rule, destination)), matched)
    steps.push({
      action: rule.action,
      ports,
      policies: [policy],
      rule,
      uncertainty: selects.uncertainty || match.uncertainty,
    })
    if (match === definiteMatch) matched = union(matched, ports)
  }
  return selects === definiteMatch ? matched : []
}

export function resolveRulePorts({ ports, namedPorts }: NetworkRule, destination: PodFacts | null): Ranges {
  const named = (destination?.ports ?? []).filter(port =>
    namedPorts.some(
      ({ name, protocol }) => name === port.name && (protocol === '' || protocol === port.protocol),
    ),
  )
  return unionAll([ports, ...named.map(({ port }) => port)])
}

/** The first matching rule decides. Returns the ports that may reach the next tier. */
function applyOrderedTier(
  policies: readonly AppliedPolicy[],
  inputPorts: Ranges,
  destination: PodFacts | null,
  steps: Step[],
): Ranges {
  let remaining = inputPorts
  let passed: Ranges = []
  for (const priority of new Set(policies.map(({ policy }) => policy.priority))) {
    const prioritySteps: Step[] = []
    const samePriority = policies.filter(({ policy }) => policy.priority === priority)
    remaining = subtract(
      remaining,
      unionAll(samePriority.map(applied => applyRules(applied, remaining, destination, prioritySteps))),
    )
    for (const step of prioritySteps) {
      const isTied = prioritySteps.some(
        other =>
          other.policies[0] !== step.policies[0] &&
          other.action !== step.action &&
          intersect(other.ports, step.ports).length > 0,
      )
      steps.push(isTied ? { ...step, uncertainty: tieMessage } : step)
      if (step.action === 'pass') passed = union(passed, step.ports)
    }
  }
  return union(remaining, passed)
}

/** NetworkPolicies are additive and deny all else. Returns the ports that may reach the next tier. */
function applyNamespaceTier(
  policies: readonly AppliedPolicy[],
  remaining: Ranges,
  destination: PodFacts | null,
  steps: Step[],
): Ranges {
  if (policies.length === 0) return remaining
  // A policy that only probably selects the Pod is assumed to, so the ports it allows are not denied.
  const isIsolated = policies.some(({ selects }) => selects === definiteMatch)
  const assumeSelected = (applied: AppliedPolicy): AppliedPolicy =>
    isIsolated || !applied.selects.matches ? applied : { ...applied, selects: definiteMatch }
  const allowed = unionAll(
    policies.map(applied => applyRules(assumeSelected(applied), remaining, destination, steps)),
  )
  const uncertainty = isIsolated ? '' : (policies[0]?.selects.uncertainty ?? '')
  steps.push({
    action: 'deny',
    ports: subtract(remaining, allowed),
    policies: policies.map(({ policy }) => policy),
    rule: null,
    uncertainty,
  })
  return isIsolated ? [] : remaining
}
