import { convertedTo } from '#shared/admission/evaluation/versions.ts'
import type { Match } from '#shared/admission/matching/result.ts'
import { badRequest } from '#shared/admission/model/statuses.ts'
import type { Webhook } from '#shared/admission/model/webhooks.ts'
import type {
  Branch,
  TraceStatus,
  TraceStep,
  WebhookAnswer,
  WebhookCall,
} from '#shared/apiserver/request/types.ts'
import type { JsonObject } from '#shared/kube/index.ts'
import { allowedOutcome, predictWebhook } from './engineSteps.ts'
import { branch, type Run } from './run.ts'
import { serviceFault } from './serviceFault.ts'

/**
 * The result of a webhook call, before its patch is applied. `hasResponse` is false if the result was
 * determined without sending the object.
 */
export type Called = {
  /** For an engine's webhook: the fields that its policies give the step. */
  readonly predicted?: Partial<TraceStep>
} & (
  | {
      readonly type: 'allowed'
      readonly answer: Extract<WebhookAnswer, { type: 'answered' }>
      readonly object: JsonObject | null
    }
  | {
      readonly type: 'rejected'
      readonly status: TraceStatus
      readonly reason: string
      readonly isAnswered: boolean
    }
  /** A call error, which is subject to `failurePolicy`. */
  | { readonly type: 'failed'; readonly message: string; readonly isAnswered: boolean }
  | { readonly type: 'unknown'; readonly why: string }
)

const suggestDryRun = 'Run a dry run to see the webhook’s response.'

/** The reason of a step whose webhook is called but whose response is unknown. */
export function unknownResponse(
  match: Pick<Match, 'reason'>,
  isCertain: boolean,
  why: string,
): { readonly reason: string; readonly matchReason: string } {
  const matchReason = isCertain
    ? match.reason
    : `${match.reason} An earlier mutation could change whether the webhook matches.`
  return { reason: `${matchReason} ${why}`, matchReason }
}

/** Simulates a webhook call. Source: apiserver, admission/plugin/webhook/{mutating,validating}. */
export function call(
  webhook: Webhook,
  match: Extract<Match, { type: 'matched' }>,
  round: 0 | 1,
  run: Run,
): Called {
  const { request, world } = run
  const { name } = webhook
  const hasSideEffects = webhook.sideEffects.value !== 'None' && webhook.sideEffects.value !== 'NoneOnDryRun'
  if (request.dryRun && hasSideEffects) {
    const status = badRequest(`admission webhook ${JSON.stringify(name)} does not support dry run`)
    const reason = `sideEffects is ${webhook.sideEffects.value || 'not set'}, so dry runs are rejected regardless of failurePolicy.`
    return { type: 'rejected', status, reason, isAnswered: false }
  }
  if (!webhook.reviewVersions.value.some(version => version === 'v1' || version === 'v1beta1')) {
    const message =
      'could not create admission objects: webhook does not accept known AdmissionReview versions (v1, v1beta1)'
    return { type: 'failed', message, isAnswered: false }
  }
  if (!request.isObjectKnown) return respond(webhook, match, null, null, run)
  const object = convertedTo(request.object, match.kind, request, world)
  const oldObject = convertedTo(request.oldObject, match.kind, request, world)
  for (const each of [object, oldObject])
    if (each.type === 'unknown')
      return unanswered(webhook, run, `The webhook’s response is unknown: ${each.why}.`)
  const asked: WebhookCall = {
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
  return respond(webhook, match, world.webhookAnswer(asked), asked.object, run)
}

/** A policy engine's response is predicted. Otherwise the assumed response applies, if there is one. */
function respond(
  webhook: Webhook,
  match: Extract<Match, { type: 'matched' }>,
  assumed: WebhookAnswer | null,
  object: JsonObject | null,
  run: Run,
): Called {
  const unknown = assumed === null ? unanswered(webhook, run, suggestDryRun) : null
  if (unknown?.type === 'failed') return unknown
  const prediction = match.isEquivalent ? null : predictWebhook(webhook, run)
  const answer = prediction?.answer ?? assumed
  const called: Called =
    answer === null
      ? { type: 'unknown', why: prediction?.reason ?? suggestDryRun }
      : judge(webhook, answer, object, run)
  if (prediction === null) return called
  const { children, reason } = prediction
  if (prediction.answer === null || prediction.answer.patch?.length)
    return { ...called, predicted: { children } }
  const outcome = called.type === 'allowed' && { outcome: allowedOutcome(children) }
  return { ...called, predicted: { children, reason, ...outcome } }
}

function judge(webhook: Webhook, answer: WebhookAnswer, object: JsonObject | null, run: Run): Called {
  if (answer.type === 'failed') return { type: 'failed', message: callText(answer.message), isAnswered: true }
  // The API server does not verify v1beta1 responses.
  const isV1 =
    webhook.reviewVersions.value.find(version => version === 'v1' || version === 'v1beta1') === 'v1'
  if (webhook.phase === 'validating' && answer.patch !== undefined && isV1) {
    const message = 'received invalid webhook response: validating webhook may not return response.patch'
    return { type: 'failed', message, isAnswered: true }
  }
  for (const [key, value] of Object.entries(answer.auditAnnotations ?? {}))
    run.annotate(`${webhook.name}/${key}`, value)
  for (const warning of answer.warnings ?? []) run.warn(warning)
  if (answer.allowed) return { type: 'allowed', answer, object }
  const status = rejection(webhook.name, answer)
  return { type: 'rejected', status, reason: status.message, isAnswered: true }
}

/** Without a known response, the call still fails if the webhook's Service is unavailable. */
function unanswered(webhook: Webhook, run: Run, why: string): Called {
  const fault = serviceFault(webhook, run.quietWorld)
  if (fault === null) return { type: 'unknown', why }
  run.assume(fault.assumption)
  return { type: 'failed', message: callText(fault.message), isAnswered: false }
}

// Adds the API server's prefix, unless the message already has one.
function callText(message: string): string {
  const isWhole = /^(failed to call webhook|received |could not |unsupported patch type|Webhook )/.test(
    message,
  )
  return isWhole ? message : `failed to call webhook: ${message}`
}

/** Source: apiserver, admission/plugin/webhook/errors/statuserror.go. */
function rejection(name: string, { status = {} }: Extract<WebhookAnswer, { type: 'answered' }>): TraceStatus {
  const { code = 0, reason = '', message = '', details } = status
  const denied = `admission webhook ${JSON.stringify(name)} denied the request`
  const explanation = message || reason
  return {
    code: Math.max(code, 400),
    reason,
    message: explanation === '' ? `${denied} without explanation` : `${denied}: ${explanation}`,
    ...(details?.causes === undefined ? {} : { causes: details.causes }),
  }
}

/** The timeout for writes. Source: apiserver, pkg/endpoints/handlers/rest.go, requestTimeoutUpperBound. */
const requestSeconds = 34

const late = branch(
  'this webhook and all earlier webhooks time out',
  `After ${requestSeconds} seconds, the request fails with 504 regardless of failurePolicy: Timeout: request did not complete within requested timeout - context deadline exceeded`,
)

/** Lists the outcome of each possible webhook response. */
export function branchesOf(
  { phase, name, failurePolicy, reinvocationPolicy, timeoutSeconds }: Webhook,
  run: Run,
): readonly Branch[] {
  const isChangeable = phase === 'mutating' && run.request.operation !== 'DELETE'
  const again = reinvocationPolicy?.value === 'IfNeeded' ? ' This webhook may be called again.' : ''
  const changes = branch(
    'the webhook mutates the object',
    `Later steps see the mutated object, and mutating admission runs a second time.${again}`,
  )
  const unreachable =
    failurePolicy.value === 'Ignore'
      ? 'The request continues, and the audit log records that the failed webhook call was ignored.'
      : `The request fails with 500: failed calling webhook "${name}".`
  return [
    branch('the webhook allows the request', 'The request continues.'),
    ...(isChangeable ? [changes] : []),
    branch(
      'the webhook denies the request',
      `The request fails with 400 or the webhook’s status code: admission webhook "${name}" denied the request.`,
    ),
    branch('the webhook is unreachable', unreachable),
    ...(run.waited + timeoutSeconds.value > requestSeconds ? [late] : []),
  ]
}
