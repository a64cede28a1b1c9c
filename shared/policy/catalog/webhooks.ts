import { getFailureReason } from '#shared/admission/health/health.ts'
import type { WebhookHealth } from '#shared/admission/health/types.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { describeMatchLimits, toSelectorConditions } from './match.ts'
import type { CatalogPolicy, Outcome } from './types.ts'

/** Converts a webhook to a catalog policy so that the Coverage view can list it. */
export function webhookAsPolicy(entry: WebhookEntry, health?: WebhookHealth): CatalogPolicy {
  const { id, ref, webhook, reach, problems } = entry
  const kind = webhook.phase === 'mutating' ? 'Mutating webhook' : 'Validating webhook'
  const override = getOverride(entry, getFailureReason(entry, health))
  return {
    id: `webhook/${id}`,
    engine: kind,
    kind,
    name: webhook.name,
    ref,
    resourceRules: webhook.rules,
    excludedRules: [],
    rules: [],
    bindings: [
      {
        id,
        name: webhook.configuration,
        role: 'Configuration',
        ref,
        actions: ['Call'],
        namespaces: reach.hasNamespacedKinds
          ? toSelectorConditions('namespaceSelector', webhook.namespaceSelector)
          : null,
        limits: describeMatchLimits([webhook.objectSelector], webhook.matchConditions, webhook.failurePolicy),
        ...(override && { override }),
        parameter: null,
        resourceRules: [],
        excludedRules: [],
        fields: [],
        problems: [],
      },
    ],
    fields: [],
    problems,
    tools: [],
  }
}

function getOverride({ webhook, problems }: WebhookEntry, failure: string | undefined): Outcome | null {
  if (webhook.rules.length === 0 || problems.some(({ matchesNothing }) => matchesNothing))
    return { state: 'inactive', reason: 'The webhook’s rules match no served resource.' }
  if (failure === undefined) return null
  const reason =
    webhook.failurePolicy.value === 'Ignore'
      ? `The webhook is failing: ${failure}. With failurePolicy Ignore, requests are allowed unchecked.`
      : `The webhook is failing: ${failure}. With failurePolicy Fail, matching requests are denied.`
  return { state: 'failing', reason }
}
