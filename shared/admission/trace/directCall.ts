/** Calls that Gatehouse itself sends to mutating webhooks, to learn each webhook's patch. */

import type { CallPath } from '#shared/admission/inventory/callPath.ts'
import type { Webhook } from '#shared/admission/model/webhooks.ts'
import type { WebhookResponse } from '#shared/apiserver/request/types.ts'
import type { RequestAttributes } from '#shared/cel/kubernetes/index.ts'
import type { JsonObject } from '#shared/kube/index.ts'

export interface DirectCall {
  readonly webhook: Webhook
  readonly path: CallPath
  /** 0, or 1 for a reinvocation. */
  readonly round: number
  readonly request: RequestAttributes
  readonly object: JsonObject | null
  readonly oldObject: JsonObject | null
}

/** Returns null if the call has not been sent, or cannot be sent. */
export type DirectCallLookup = (call: DirectCall) => WebhookResponse | null

export function hasSideEffects({ sideEffects }: Webhook): boolean {
  return sideEffects.value !== 'None' && sideEffects.value !== 'NoneOnDryRun'
}

/** The first AdmissionReview version that the webhook accepts and the API server knows. */
export function findReviewVersion(accepted: readonly string[]): string | undefined {
  return accepted.find(version => version === 'v1' || version === 'v1beta1')
}

/** Why Gatehouse does not call a webhook. Null if Gatehouse may call it. */
export function explainNotCallable({ webhook, path }: Pick<DirectCall, 'webhook' | 'path'>): string | null {
  if (webhook.client.type !== 'service' || path.service === null)
    return 'The webhook uses a URL. Gatehouse calls only Services.'
  if (path.service.externalName !== '') return 'The webhook uses an ExternalName Service, which has no Pods.'
  if (hasSideEffects(webhook)) return 'The webhook may have side effects.'
  if (webhook.caBundle === '') return 'The webhook has no caBundle to verify its certificate with.'
  return path.service.error?.message ?? path.service.slicesError?.message ?? null
}
