import type { Binding, MatchResources, Policy } from '#shared/admission/model/policies.ts'
import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import { applySelectors } from './applySelectors.ts'
import { getPolicyExemption } from './exempt.ts'
import type { Match } from './result.ts'
import { matchRules } from './rule.ts'
import { toMatch } from './webhook.ts'

/** Operations that mutating policies handle. Source: apiserver, policy/mutating/plugin.go. */
const mutatingOperations: readonly string[] = ['CREATE', 'UPDATE', 'CONNECT']

/** Matches a request against a policy's constraints. Does not evaluate match conditions. */
export function matchPolicy(policy: Policy, request: TraceRequest, cluster: ClusterState): Match {
  const exemptionReason = getPolicyExemption(request)
  if (exemptionReason !== null) return { type: 'notMatched', field: '', reason: exemptionReason }
  if (policy.flavor === 'mutating' && !mutatingOperations.includes(request.operation))
    return {
      type: 'notMatched',
      field: '',
      reason: `Mutating policies are not evaluated for ${request.operation}.`,
    }
  return matchResources(policy.match, request, cluster)
}

/** A binding without `matchResources` matches every request. */
export function matchBinding(binding: Binding, request: TraceRequest, cluster: ClusterState): Match {
  if (binding.match === null) return matchAll(request)
  return matchResources(binding.match, request, cluster)
}

function matchAll({ resource, kind }: TraceRequest): Match {
  const reason = 'The binding matches every request that the policy matches.'
  return { type: 'matched', resource, kind, isEquivalent: false, dependsOnContent: false, field: '', reason }
}

/** Source: apiserver, admission/plugin/policy/matching. */
function matchResources(criteria: MatchResources, request: TraceRequest, cluster: ClusterState): Match {
  const matchPolicy = criteria.matchPolicy.value
  const exclusionMatch = matchRules(
    { rules: criteria.excludeRules, field: 'excludeResourceRules', matchPolicy },
    request,
    cluster,
  )
  if (exclusionMatch.type === 'matched') {
    const field = `excludeResourceRules[${exclusionMatch.index}]`
    const reason = `${field} excludes ${request.resource.resource}.`
    return { type: 'notMatched', field, reason }
  }
  const ruleMatch =
    criteria.rules.length === 0
      ? matchAll(request)
      : toMatch(
          matchRules({ rules: criteria.rules, field: 'resourceRules', matchPolicy }, request, cluster),
          'resourceRules',
        )
  const combinedMatch =
    exclusionMatch.type === 'unknown' && ruleMatch.type === 'matched' ? exclusionMatch : ruleMatch
  return applySelectors(combinedMatch, criteria, request, cluster)
}
