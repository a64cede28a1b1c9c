import type { Webhook } from '#shared/admission/model/webhooks.ts'
import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import { apiVersionOf } from '#shared/kube/index.ts'
import { applySelectors } from './applySelectors.ts'
import { getWebhookExemption } from './exempt.ts'
import type { Match } from './result.ts'
import { matchRules, type RuleMatch } from './rule.ts'

/**
 * Matches a request against a webhook. Does not evaluate match conditions. Source: apiserver,
 * admission/plugin/webhook/generic.
 * @param request Includes mutations from earlier webhooks.
 */
export function matchWebhook(webhook: Webhook, request: TraceRequest, cluster: ClusterState): Match {
  const exemption = getWebhookExemption(request, cluster.minor)
  if (exemption !== null) return { type: 'notMatched', field: '', reason: exemption }
  const { rules } = webhook
  const ruleMatch = matchRules(
    { rules, field: 'rules', matchPolicy: webhook.matchPolicy.value },
    request,
    cluster,
  )
  return applySelectors(toMatch(ruleMatch, 'rules'), webhook, request, cluster)
}

export function toMatch(ruleMatch: RuleMatch, rulesField: string): Match {
  if (ruleMatch.type !== 'matched') return ruleMatch
  const { index, resource, kind, isEquivalent } = ruleMatch
  const field = `${rulesField}[${index}]`
  const conversionNote = isEquivalent ? `, converted to ${apiVersionOf(resource)}` : ''
  return {
    type: 'matched',
    resource,
    kind,
    isEquivalent,
    dependsOnContent: false,
    field,
    reason: `Matches ${field} (${resource.resource}${conversionNote}).`,
  }
}
