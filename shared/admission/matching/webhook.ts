import type { Webhook } from '#shared/admission/model/webhooks.ts'
import type { TraceRequest, World } from '#shared/apiserver/request/types.ts'
import { apiVersionOf } from '#shared/kube/index.ts'
import { decide } from './decide.ts'
import { exemptFromWebhooks } from './exempt.ts'
import type { Match } from './result.ts'
import { matchRules, type RuleMatch } from './rule.ts'

/**
 * Matches a request against a webhook. Does not evaluate match conditions. Source: apiserver,
 * admission/plugin/webhook/generic.
 * @param request Includes mutations from earlier webhooks.
 */
export function matchWebhook(webhook: Webhook, request: TraceRequest, world: World): Match {
  const exempt = exemptFromWebhooks(request, world.minor)
  if (exempt !== null) return { type: 'notMatched', field: '', reason: exempt }
  const { rules } = webhook
  const ruled = matchRules({ rules, field: 'rules', matchPolicy: webhook.matchPolicy.value }, request, world)
  return decide(matchOf(ruled, 'rules'), webhook, request, world)
}

export function matchOf(ruled: RuleMatch, list: string): Match {
  if (ruled.type !== 'matched') return ruled
  const { index, resource, kind, isEquivalent } = ruled
  const field = `${list}[${index}]`
  const as = isEquivalent ? `, converted to ${apiVersionOf(resource)}` : ''
  return {
    type: 'matched',
    resource,
    kind,
    isEquivalent,
    dependsOnContent: false,
    field,
    reason: `Matches ${field} (${resource.resource}${as}).`,
  }
}
