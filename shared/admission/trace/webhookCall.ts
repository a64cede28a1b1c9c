import { toRequestAttributes } from '#shared/admission/evaluation/evaluationContext.ts'
import { convertObject } from '#shared/admission/evaluation/versions.ts'
import { requestDeadlineSeconds } from '#shared/admission/inventory/chains.ts'
import type { Match } from '#shared/admission/matching/result.ts'
import { badRequest } from '#shared/admission/model/statuses.ts'
import type { Webhook } from '#shared/admission/model/webhooks.ts'
import type {
  Branch,
  TraceStatus,
  TraceStep,
  WebhookCall,
  WebhookResponse,
} from '#shared/apiserver/request/types.ts'
import type { JsonObject } from '#shared/kube/index.ts'
import { findReviewVersion, hasSideEffects } from './directCall.ts'
import { getAllowedOutcome, predictWebhook } from './engineSteps.ts'
import { findServiceError, readCallPath } from './serviceError.ts'
import { branch, type TraceRun } from './traceRun.ts'

/**
 * The result of a webhook call, before its patch is applied. `wasSent` is false if the result was
 * determined without sending the object.
 */
export type CallResult = {
  /** Step fields predicted from policies. Set only for Kyverno and Gatekeeper webhooks. */
  readonly predicted?: Partial<TraceStep>
  /** The result of a call that Gatehouse sent. */
  readonly isDirect?: true
} & (
  | {
      readonly type: 'allowed'
      readonly response: Extract<WebhookResponse, { type: 'responded' }>
      readonly object: JsonObject | null
    }
  | {
      readonly type: 'rejected'
      readonly status: TraceStatus
      readonly reason: string
      readonly wasSent: boolean
    }
  /** A call error, which is subject to `failurePolicy`. */
  | { readonly type: 'failed'; readonly message: string; readonly wasSent: boolean }
  | { readonly type: 'unknown'; readonly reason: string }
)

const dryRunHint = 'Run a dry run to see the webhook’s response.'

/** Simulates a webhook call. Source: apiserver, admission/plugin/webhook/{mutating,validating}. */
export function callWebhook(
  webhook: Webhook,
  match: Extract<Match, { type: 'matched' }>,
  round: 0 | 1, // 1 for a reinvocation.
  run: TraceRun,
): CallResult {
  const { request, cluster } = run
  const { name } = webhook
  if (request.dryRun && hasSideEffects(webhook)) {
    const status = badRequest(`admission webhook ${JSON.stringify(name)} does not support dry run`)
    const reason = `sideEffects is ${webhook.sideEffects.value || 'not set'}, so dry runs are rejected regardless of failurePolicy.`
    return { type: 'rejected', status, reason, wasSent: false }
  }
  if (findReviewVersion(webhook.reviewVersions.value) === undefined) {
    const message =
      'could not create admission objects: webhook does not accept known AdmissionReview versions (v1, v1beta1)'
    return { type: 'failed', message, wasSent: false }
  }
  if (!request.isObjectKnown) return resolveResponse(webhook, match, null, null, run)
  const object = convertObject(request.object, match.kind, request, cluster)
  const oldObject = convertObject(request.oldObject, match.kind, request, cluster)
  for (const conversion of [object, oldObject])
    if (conversion.type === 'unknown')
      return handleUnknownResponse(webhook, run, `The webhook’s response is unknown: ${conversion.reason}.`)
  const webhookCall: WebhookCall = {
    phase: webhook.phase,
    configuration: webhook.configuration,
    webhook: name,
    index: webhook.index,
    round,
    kind: match.kind,
    resource: match.resource,
    object: object.type === 'converted' ? object.object : null,
    oldObject: oldObject.type === 'converted' ? oldObject.object : null,
  }
  const response =
    webhook.phase === 'mutating' &&
    run.lookUpDirectCall?.({
      webhook,
      path: readCallPath(webhook, run.clusterWithoutErrorLog),
      round,
      request: toRequestAttributes(request, match),
      object: webhookCall.object,
      oldObject: webhookCall.oldObject,
    })
  if (response) return { ...handleResponse(webhook, response, webhookCall.object, run), isDirect: true }
  return resolveResponse(webhook, match, cluster.webhookResponse(webhookCall), webhookCall.object, run)
}

/**
 * Uses the predicted Kyverno or Gatekeeper response if there is one, and otherwise the assumed response.
 * Without an assumed response, an unavailable Service fails the call first.
 */
function resolveResponse(
  webhook: Webhook,
  match: Extract<Match, { type: 'matched' }>,
  assumed: WebhookResponse | null,
  object: JsonObject | null,
  run: TraceRun,
): CallResult {
  const serviceCheck = assumed === null ? handleUnknownResponse(webhook, run, dryRunHint) : null
  if (serviceCheck?.type === 'failed') return serviceCheck
  const prediction = match.isEquivalent ? null : predictWebhook(webhook, run)
  const response =
    prediction?.response ?? run.assumeResponse?.(webhook, object, prediction?.reason ?? null) ?? assumed
  const result: CallResult =
    response === null
      ? { type: 'unknown', reason: prediction?.reason ?? dryRunHint }
      : handleResponse(webhook, response, object, run)
  if (prediction === null) return result
  const { children, reason } = prediction
  if (prediction.response === null || prediction.response.patch?.length)
    return { ...result, predicted: { children } }
  const outcome = result.type === 'allowed' && { outcome: getAllowedOutcome(children) }
  return { ...result, predicted: { children, reason, ...outcome } }
}

function handleResponse(
  webhook: Webhook,
  response: WebhookResponse,
  object: JsonObject | null,
  run: TraceRun,
): CallResult {
  if (response.type === 'failed')
    return { type: 'failed', message: formatCallError(response.message), wasSent: true }
  // The API server does not verify v1beta1 responses.
  const isV1 = findReviewVersion(webhook.reviewVersions.value) === 'v1'
  if (webhook.phase === 'validating' && response.patch !== undefined && isV1) {
    const message = 'received invalid webhook response: validating webhook may not return response.patch'
    return { type: 'failed', message, wasSent: true }
  }
  for (const [key, value] of Object.entries(response.auditAnnotations ?? {}))
    run.annotate(`${webhook.name}/${key}`, value)
  for (const warning of response.warnings ?? []) run.warn(warning)
  if (response.allowed) return { type: 'allowed', response, object }
  const status = toDenialStatus(webhook.name, response)
  return { type: 'rejected', status, reason: status.message, wasSent: true }
}

/** Without a known response, the call still fails if the webhook's Service is unavailable. */
function handleUnknownResponse(webhook: Webhook, run: TraceRun, explanation: string): CallResult {
  const serviceError = findServiceError(webhook, run.clusterWithoutErrorLog)
  if (serviceError === null) return { type: 'unknown', reason: explanation }
  run.addAssumption(serviceError.assumption)
  return { type: 'failed', message: formatCallError(serviceError.message), wasSent: false }
}

// Adds the API server's prefix, unless the message already has one.
function formatCallError(message: string): string {
  const hasPrefix = /^(failed to call webhook|received |could not |unsupported patch type|Webhook )/.test(
    message,
  )
  return hasPrefix ? message : `failed to call webhook: ${message}`
}

/** Source: apiserver, admission/plugin/webhook/errors/statuserror.go. */
function toDenialStatus(
  name: string,
  { status = {} }: Extract<WebhookResponse, { type: 'responded' }>,
): TraceStatus {
  const { code = 0, reason = '', message = '', details } = status
  const prefix = `admission webhook ${JSON.stringify(name)} denied the request`
  const explanation = message || reason
  return {
    code: Math.max(code, 400),
    reason,
    message: explanation === '' ? `${prefix} without explanation` : `${prefix}: ${explanation}`,
    ...(details?.causes === undefined ? {} : { causes: details.causes }),
  }
}

const timeoutBranch = branch(
  'this webhook and all earlier webhooks time out',
  `After ${requestDeadlineSeconds} seconds, the request fails with 504 regardless of failurePolicy: Timeout: request did not complete within requested timeout - context deadline exceeded`,
)

/** Lists the outcome of each possible webhook response. */
export function getWebhookBranches(
  { phase, name, failurePolicy, reinvocationPolicy, timeoutSeconds }: Webhook,
  run: TraceRun,
): readonly Branch[] {
  const canMutate = phase === 'mutating' && run.request.operation !== 'DELETE'
  const reinvocationNote =
    reinvocationPolicy?.value === 'IfNeeded' ? ' This webhook may be called again.' : ''
  const mutationBranch = branch(
    'the webhook mutates the object',
    `Later steps see the mutated object, and mutating admission runs a second time.${reinvocationNote}`,
  )
  const unreachableOutcome =
    failurePolicy.value === 'Ignore'
      ? 'The request continues, and the audit log records that the failed webhook call was ignored.'
      : `The request fails with 500: failed calling webhook "${name}".`
  return [
    branch('the webhook allows the request', 'The request continues.'),
    ...(canMutate ? [mutationBranch] : []),
    branch(
      'the webhook denies the request',
      `The request fails with 400 or the webhook’s status code: admission webhook "${name}" denied the request.`,
    ),
    branch('the webhook is unreachable', unreachableOutcome),
    ...(run.maxWaitSeconds + timeoutSeconds.value > requestDeadlineSeconds ? [timeoutBranch] : []),
  ]
}
