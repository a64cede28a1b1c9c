/** Lets forecasts use what the background findings observe, without starting those checks. */

import type { ApiClient } from '#main/cluster/api/index.ts'
import { getCallIdentifiers, getFailureReason } from '#shared/admission/health/health.ts'
import type { CheckInput } from '#shared/policy/findings/checkInput.ts'

/** Why each webhook fails although its configuration looks right, by the `id` of `getCallIdentifiers`. */
export type FailingWebhooks = ReadonlyMap<string, string>

const byClient = new WeakMap<ApiClient, FailingWebhooks>()

export function getFailingWebhooks(api: ApiClient): FailingWebhooks {
  return byClient.get(api) ?? new Map()
}

export function recordFailingWebhooks(api: ApiClient, { webhooks, health }: CheckInput): void {
  const entries = webhooks.webhooks.flatMap((entry, index) => {
    const reason = getFailureReason(entry) === undefined && getFailureReason(entry, health[index])
    return reason ? [[getCallIdentifiers(entry.webhook).id, reason] as const] : []
  })
  byClient.set(api, new Map(entries))
}

export function forgetFailingWebhooks(api: ApiClient): void {
  byClient.delete(api)
}
