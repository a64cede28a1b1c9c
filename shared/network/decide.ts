/** Evaluates one direction of a connection: admin tier, then NetworkPolicy, then baseline tier. */
import { type Match, no, yes } from './matching.ts'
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
  let open = orderedTier(ofTier('admin'), allPorts, destination, steps)
  open = namespaceTier(ofTier('namespace'), open, destination, steps)
  open = orderedTier(ofTier('baseline'), open, destination, steps)
  steps.push({ action: 'allow', ports: open, policies: [], rule: null, uncertainty: '' })
  return steps.filter(({ ports }) => ports.length > 0)
}

export function decide(policies: readonly AppliedPolicy[], destination: PodFacts | null): Outcome {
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
      selects: yes,
      rules: rules.map(({ rule, match }) => ({ rule, match: match.matches ? yes : no })),
    }))
  return { allowed: portsWith('allow', possibleSteps(likely, destination)), uncertain }
}

/** Adds the steps of one policy's rules, and returns the ports that they certainly match. */
function applyRules(
  { policy, selects, rules }: AppliedPolicy,
  open: Ranges,
  destination: PodFacts | null,
  steps: Step[],
): Ranges {
  let matched: Ranges = []
  for (const { rule, match } of rules) {
    if (match === no) continue
    const ports = subtract(intersect(open, resolveRulePorts(rule, destination)), matched)
    steps.push({
      action: rule.action,
      ports,
      policies: [policy],
      rule,
      uncertainty: selects.uncertainty || match.uncertainty,
    })
    if (match === yes) matched = union(matched, ports)
  }
  return selects === yes ? matched : []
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
function orderedTier(
  policies: readonly AppliedPolicy[],
  reached: Ranges,
  destination: PodFacts | null,
  steps: Step[],
): Ranges {
  let open = reached
  let passed: Ranges = []
  for (const priority of new Set(policies.map(({ policy }) => policy.priority))) {
    const prioritySteps: Step[] = []
    const peers = policies.filter(({ policy }) => policy.priority === priority)
    open = subtract(
      open,
      unionAll(peers.map(applied => applyRules(applied, open, destination, prioritySteps))),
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
  return union(open, passed)
}

/** NetworkPolicies are additive and deny all else. Returns the ports that may reach the next tier. */
function namespaceTier(
  policies: readonly AppliedPolicy[],
  open: Ranges,
  destination: PodFacts | null,
  steps: Step[],
): Ranges {
  if (policies.length === 0) return open
  // A policy that only probably selects the Pod is assumed to, so the ports it allows are not denied.
  const isIsolated = policies.some(({ selects }) => selects === yes)
  const assumeSelected = (applied: AppliedPolicy): AppliedPolicy =>
    isIsolated || !applied.selects.matches ? applied : { ...applied, selects: yes }
  const allowed = unionAll(
    policies.map(applied => applyRules(assumeSelected(applied), open, destination, steps)),
  )
  const uncertainty = isIsolated ? '' : (policies[0]?.selects.uncertainty ?? '')
  steps.push({
    action: 'deny',
    ports: subtract(open, allowed),
    policies: policies.map(({ policy }) => policy),
    rule: null,
    uncertainty,
  })
  return isIsolated ? [] : open
}
