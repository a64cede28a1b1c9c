import type { CompiledWebhook } from '#shared/admission/evaluation/compiled.ts'
import { decodeMutated, resolveRequestKind } from '#shared/admission/evaluation/versions.ts'
import { internalError } from '#shared/admission/model/statuses.ts'
import { convertBuiltIn } from '#shared/apiserver/defaults/convert.ts'
import { goStructJson } from '#shared/apiserver/go/index.ts'
import { applyJsonPatch, decodePatch } from '#shared/apiserver/patch/jsonPatch.ts'
import {
  type Fields,
  fieldsOf,
  isEqual,
  isJsonObject,
  type JsonObject,
  omitUndefined,
} from '#shared/kube/index.ts'
import { describeMutation } from './describeMutation.ts'
import type { ReinvocationState } from './reinvocationTracker.ts'
import type { TraceRun } from './traceRun.ts'
import { type MatchedCall, WebhookInvocation } from './webhookInvocation.ts'
import { createWebhookStep, decideWebhookCall, listWebhooks, webhookLabel } from './webhookSteps.ts'

/** Calls the mutating webhooks in order. Source: apiserver, webhook/mutating/dispatcher.go. */
export function runMutatingWebhooks(run: TraceRun, reinvocation: ReinvocationState, round: 0 | 1): void {
  const { webhooks: tracker } = reinvocation
  if (round === 1 && run.denial === null && tracker.hasObjectChanged(run.object)) tracker.markAllPending()
  for (const [position, hook] of listWebhooks('mutating', run).entries()) {
    if (run.denial !== null && round === 1) break
    const decision = decideAndRecord(hook, run, round)
    const { configuration, index, name, reinvocationPolicy } = hook.webhook
    const key = JSON.stringify([configuration, index, name])
    if (decision === null || (round === 1 && !tracker.shouldReinvoke(key))) continue
    const before = run.object
    invoke(new WebhookInvocation(hook, decision, { run, round, index: position }), run)
    if (run.object !== before) {
      tracker.markAllPending()
      reinvocation.needsSecondRound = true
    }
    if (reinvocationPolicy?.value === 'IfNeeded') tracker.add(key)
  }
  tracker.setLastOutput(run.object)
}

/** Converts an object to the request's API version. Returns null if the conversion is unknown. */
function toRequestVersion(document: JsonObject, { request, cluster }: TraceRun): JsonObject | null {
  const { kind } = request
  const kindInfo = resolveRequestKind(request, cluster)
  if (kindInfo.type === 'custom') return { ...document, apiVersion: `${kind.group}/${kind.version}` }
  return kindInfo.type === 'builtIn' ? convertBuiltIn(document, kind) : null
}

/** Returns null if the webhook is not called, after recording any denial. Skips are recorded only in round 0. */
function decideAndRecord(hook: CompiledWebhook, run: TraceRun, round: 0 | 1): MatchedCall | null {
  const decision = decideWebhookCall(hook, run)
  if (decision.type === 'notCalled') {
    if (round === 1) return null
    run.addStep(decision.step)
    if (decision.step.outcome === 'unknown') markUncertain(hook, run)
  } else if (run.denial !== null)
    run.addStep(createWebhookStep(hook, { outcome: 'skipped', reason: run.notReachedReason() }))
  else if (decision.type === 'denied') {
    run.addStep({ ...decision.step, round })
    run.deny(decision.status, webhookLabel(hook), decision.isCertain)
  } else return decision
  return null
}

function markUncertain(hook: CompiledWebhook, run: TraceRun): void {
  if (run.object === null || run.request.operation === 'DELETE') return
  run.unknownMutators.add(hook.webhook)
  run.markUnknownMutation(`${webhookLabel(hook)} may have changed the object`)
}

function invoke(invocation: WebhookInvocation, run: TraceRun): void {
  const { hook } = invocation
  const reply = invocation.call()
  if (reply !== null) {
    const patch = decodePatch(reply.response.patch ?? [])
    if (typeof patch === 'string') invocation.fail(decodeErrorPrefix + patch)
    else if (patch.length === 0) recordResult(invocation, null, run)
    else {
      const patched = applyPatch(invocation, reply.object, patch, run)
      // A predicted patch may differ from the webhook's real operations, so it is not annotated.
      if (patched && !reply.predicted) {
        const isSecret = reply.isDirect && run.request.kind.kind === 'Secret'
        annotate(invocation, 'patch', {
          patch: isSecret ? patch.map(hideValue) : patch,
          patchType: 'JSONPatch',
        })
      }
      if (patched) recordResult(invocation, patched, run)
    }
  } else if (invocation.result?.type === 'unknown') {
    run.addMaxWaitSeconds(hook.webhook.timeoutSeconds.value)
    markUncertain(hook, run)
    run.addAssumption(
      `Later steps assume that ${webhookLabel(hook)} allows the request without changing the object.`,
    )
  }
  run.denyWithFirst(invocation.rejections)
}

/** A patch can contain values that no version of the Secret has, so masking by value would miss them. */
function hideValue(operation: unknown): unknown {
  const { op, path, from, value } = fieldsOf(operation)
  return omitUndefined({ op, path, from, value: value === undefined ? undefined : '(hidden)' })
}

const decodeErrorPrefix = 'received undecodable patch in webhook response: '

/** Returns the patched object. If patching fails, reports the reason and returns null. */
function applyPatch(
  invocation: WebhookInvocation,
  object: JsonObject | null,
  patch: readonly unknown[],
  run: TraceRun,
) {
  const { kind, isEquivalent } = invocation.decision.match
  const deny = (message: string, prefix = ''): null => {
    invocation.deny(internalError(message), prefix + message)
    return null
  }
  if (object === null)
    return deny(
      `admission webhook ${JSON.stringify(invocation.hook.webhook.name)} attempted to modify the object, which is not supported for this operation`,
    )
  const result = applyJsonPatch(object, patch)
  if (result.type === 'undecodable') {
    invocation.fail(decodeErrorPrefix + result.message)
    return null
  }
  if (result.type === 'failed')
    return deny(
      result.message,
      'The webhook’s patch cannot be applied, so the request fails regardless of failurePolicy: ',
    )
  if (!isJsonObject(result.document)) return deny('the patched document is not an object')
  const decoded = decodeMutated(result.document, { ...run.request, kind }, run.cluster)
  if (decoded.type === 'failed') return deny(decoded.message, 'The patched object cannot be decoded: ')
  const converted = isEquivalent ? toRequestVersion(decoded.object, run) : decoded.object
  if (converted !== null) return converted
  const reason =
    'The webhook’s changes are unknown because the webhook received the object in a different API version than the request uses.'
  invocation.recordStep({ outcome: 'unknown', reason })
  markUncertain(invocation.hook, run)
  return null
}

function recordResult(invocation: WebhookInvocation, patched: JsonObject | null, run: TraceRun): void {
  const mutated = patched !== null && !isEqual(run.object, patched)
  annotate(invocation, 'mutation', { mutated })
  if (mutated) {
    const reason = describeMutation(run.object ?? {}, patched)
    invocation.recordStep({ outcome: 'mutated', reason, change: run.recordChange(patched) })
  } else invocation.allow()
}

function annotate(invocation: WebhookInvocation, prefix: string, value: Fields): void {
  const { configuration, name } = invocation.hook.webhook
  invocation.annotate(prefix, goStructJson({ configuration, webhook: name, ...value }))
}
