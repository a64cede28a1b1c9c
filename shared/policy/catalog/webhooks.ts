import { getFailureReason } from '#shared/admission/health/health.ts'
import type { WebhookHealth } from '#shared/admission/health/types.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { toSelectorConditions } from '#shared/admission/model/selectors.ts'
import { describeRestrictions } from './match.ts'
import type { CatalogPolicy, CoverageOutcome } from './types.ts'

/** Converts a webhook to a catalog policy so that the Coverage view can list it. */
export function webhookAsPolicy(entry: WebhookEntry, health?: WebhookHealth): CatalogPolicy {
  const { id, ref, webhook, matchScope, problems } = entry
  const kind = webhook.phase === 'mutating' ? 'Mutating webhook' : 'Validating webhook'
  const outcomeOverride = getOutcomeOverride(entry, getFailureReason(entry, health))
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
        caption: 'Configuration',
        ref,
        actions: ['Call'],
        namespaces: matchScope.hasNamespacedKinds
          ? toSelectorConditions('namespaceSelector', webhook.namespaceSelector)
          : null,
        restrictions: describeRestrictions(
          [webhook.objectSelector],
          webhook.matchConditions,
          webhook.failurePolicy,
        ),
        ...(outcomeOverride && { outcomeOverride }),
        parameter: null,
        resourceRules: [],
        excludedRules: [],
        fields: [],
        problems: [],
      },
    ],
    fields: [],
    problems,
    supportedTools: [],
  }
}

function getOutcomeOverride(
  { webhook, problems }: WebhookEntry,
  failureReason: string | undefined,
): CoverageOutcome | null {
  if (webhook.rules.length === 0 || problems.some(({ matchesNothing }) => matchesNothing))
    return { state: 'inactive', reason: 'The webhook’s rules match no served resource.' }
  if (failureReason === undefined) return null
  const reason =
    webhook.failurePolicy.value === 'Ignore'
      ? `The webhook is failing: ${failureReason}. With failurePolicy Ignore, requests are allowed unchecked.`
      : `The webhook is failing: ${failureReason}. With failurePolicy Fail, matching requests are denied.`
  return { state: 'failing', reason }
}
