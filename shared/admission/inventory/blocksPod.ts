import { selectorMatches } from '#shared/admission/model/selectors.ts'
import type { Webhook } from '#shared/admission/model/webhooks.ts'
import type { Labels } from '#shared/kube/index.ts'
import { webhookMatches } from './chains.ts'

export const podCreateRequest = {
  operation: 'CREATE',
  group: '',
  version: 'v1',
  resource: 'pods',
  subresource: '',
  namespaced: true,
}

/**
 * Whether such a Pod cannot be created while the webhook is down. Match conditions are assumed to be true.
 * Returns null if the answer depends on namespace labels that are unknown, or on an invalid selector.
 */
export function blocksPodWhenDown(
  webhook: Webhook,
  podLabels: Labels,
  namespaceLabels: Labels | null,
): boolean | null {
  if (webhook.failurePolicy.value === 'Ignore' || !webhookMatches(webhook, podCreateRequest)) return false
  return (
    selectorMatches(webhook.objectSelector, podLabels) &&
    namespaceLabels &&
    selectorMatches(webhook.namespaceSelector, namespaceLabels)
  )
}
