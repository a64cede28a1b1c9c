import type { Binding, MatchResources, Policy } from '#shared/admission/model/policies.ts'
import type { TraceRequest, World } from '#shared/apiserver/request/types.ts'
import { decide } from './decide.ts'
import { exemptFromPolicies } from './exempt.ts'
import type { Match } from './result.ts'
import { matchRules } from './rule.ts'
import { matchOf } from './webhook.ts'

/** Operations that mutating policies handle. Source: apiserver, policy/mutating/plugin.go. */
const mutatingOperations: readonly string[] = ['CREATE', 'UPDATE', 'CONNECT']

/** Matches a request against a policy's constraints. Does not evaluate match conditions. */
export function matchPolicy(policy: Policy, request: TraceRequest, world: World): Match {
  const exempt = exemptFromPolicies(request)
  if (exempt !== null) return { type: 'notMatched', field: '', reason: exempt }
  if (policy.flavour === 'mutating' && !mutatingOperations.includes(request.operation))
    return {
      type: 'notMatched',
      field: '',
      reason: `Mutating policies are not evaluated for ${request.operation}.`,
    }
  return matchResources(policy.match, request, world)
}

/** A binding without `matchResources` matches every request. */
export function matchBinding(binding: Binding, request: TraceRequest, world: World): Match {
  if (binding.match === null) return everything(request)
  return matchResources(binding.match, request, world)
}

function everything({ resource, kind }: TraceRequest): Match {
  const reason = 'The binding matches every request that the policy matches.'
  return { type: 'matched', resource, kind, isEquivalent: false, dependsOnContent: false, field: '', reason }
}

/** Source: apiserver, admission/plugin/policy/matching. */
function matchResources(match: MatchResources, request: TraceRequest, world: World): Match {
  const matchPolicy = match.matchPolicy.value
  const excluded = matchRules(
    { rules: match.excludeRules, field: 'excludeResourceRules', matchPolicy },
    request,
    world,
  )
  if (excluded.type === 'matched') {
    const field = `excludeResourceRules[${excluded.index}]`
    const reason = `${field} excludes ${request.resource.resource}.`
    return { type: 'notMatched', field, reason }
  }
  const ruled =
    match.rules.length === 0
      ? everything(request)
      : matchOf(
          matchRules({ rules: match.rules, field: 'resourceRules', matchPolicy }, request, world),
          'resourceRules',
        )
  const unsure = excluded.type === 'unknown' && ruled.type === 'matched' ? excluded : ruled
  return decide(unsure, match, request, world)
}
