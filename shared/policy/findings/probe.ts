import { webhookMatches } from '#shared/admission/inventory/chains.ts'
import { isEmptySelector, selectorMatches } from '#shared/admission/model/selectors.ts'
import type { Webhook } from '#shared/admission/model/webhooks.ts'
import { identityOf, itemsOf, type Labels } from '#shared/kube/index.ts'
import type { FindingSources } from './checkInput.ts'
import type { ProbeRequest } from './probeRequest.ts'

/** Always includes `kubernetes.io/metadata.name`, even if the namespace is unknown. */
export function getNamespaceLabels(sources: FindingSources, name: string): Labels {
  const namespace = itemsOf(sources.namespaces).find(object => identityOf(object).name === name)
  return {
    'kubernetes.io/metadata.name': name,
    ...(namespace === undefined ? {} : identityOf(namespace).labels),
  }
}

/**
 * Whether a webhook is definitely called for `probe`, a synthetic request for an object without labels.
 * Returns false if the result is unknown, such as when it depends on the authorizer.
 */
export function isWebhookCalled(sources: FindingSources, webhook: Webhook, probe: ProbeRequest): boolean {
  const { group, version, resource } = probe.resource
  const namespaced = probe.namespace !== ''
  const request = { operation: probe.operation, group, version, resource, subresource: '', namespaced }
  if (!webhookMatches(webhook, request)) return false
  if (!isEmptySelector(webhook.objectSelector) && selectorMatches(webhook.objectSelector, {}) !== true)
    return false
  if (namespaced) {
    const labels = getNamespaceLabels(sources, probe.namespace)
    if (selectorMatches(webhook.namespaceSelector, labels) !== true) return false
  }
  if (webhook.matchConditions.length === 0) return true
  return sources.expressions.matchesRequest(webhook, probe, sources.minor)
}
