import type { CompiledWebhook } from '#shared/admission/evaluation/compiled.ts'
import { decodeMutated, resolveRequestKind } from '#shared/admission/evaluation/versions.ts'
import type { Match } from '#shared/admission/matching/result.ts'
import { internalError } from '#shared/admission/model/statuses.ts'
import { convertBuiltIn } from '#shared/apiserver/defaults/convert.ts'
import { structJson } from '#shared/apiserver/go/index.ts'
import { applyJsonPatch, decodePatch } from '#shared/apiserver/patch/jsonPatch.ts'
import type { Certainty, TraceStatus, TraceStep } from '#shared/apiserver/request/types.ts'
import { isEqual, isJsonObject, type JsonObject } from '#shared/kube/index.ts'
import { describeMutation } from './describeMutation.ts'
import type { Passes } from './reinvocation.ts'
import type { Run } from './run.ts'
import { type CallResult, callWebhook, getWebhookBranches, unknownResponse } from './webhookCall.ts'
import { listWebhooks, matchedAsField, selectWebhook, webhookLabel, webhookStep } from './webhookSteps.ts'

/** Calls the mutating webhooks in order. Source: apiserver, webhook/mutating/dispatcher.go. */
export function runMutatingWebhooks(run: Run, passes: Passes, round: 0 | 1): void {
  const { webhooks } = passes
  if (round === 1 && run.ended === null && webhooks.isChanged(run.object)) webhooks.requireAll()
  for (const [position, hook] of listWebhooks('mutating', run).entries())
    new WebhookInvocation(hook, { run, passes, round, position }).execute()
  webhooks.setLastOutput(run.object)
}

interface Pass {
  readonly run: Run
  readonly passes: Passes
  readonly round: 0 | 1
  /** The webhook's index among all mutating webhooks. */
  readonly position: number
}

type Matched = Extract<Match, { type: 'matched' }>
type StepDetails = Pick<TraceStep, 'outcome' | 'reason'> & Partial<TraceStep>

class WebhookInvocation {
  readonly #hook: CompiledWebhook
  readonly #pass: Pass
  /** Fields shared by all of this webhook's steps. */
  #common: Partial<TraceStep> = {}
  #predicted: CallResult['predicted']
  #isCertain = true

  constructor(hook: CompiledWebhook, pass: Pass) {
    this.#hook = hook
    this.#pass = pass
  }

  execute(): void {
    const { run, round, passes } = this.#pass
    if (run.ended !== null && round === 1) return
    const selection = selectWebhook(this.#hook, run)
    if (selection.type === 'step') {
      if (round === 1) return
      this.#addStep(selection.step)
      if (selection.step.outcome === 'unknown') this.#markUncertain()
      return
    }
    if (run.ended !== null) {
      this.#addStep(webhookStep(this.#hook, { outcome: 'skipped', reason: run.notReachedReason() }))
      return
    }
    if (selection.type === 'ended') {
      this.#addStep(selection.step)
      run.end(selection.status, webhookLabel(this.#hook), selection.isCertain)
      return
    }
    const key = JSON.stringify([
      this.#hook.webhook.configuration,
      this.#hook.webhook.index,
      this.#hook.webhook.name,
    ])
    if (round === 1 && !passes.webhooks.shouldReinvoke(key)) return
    this.#isCertain = selection.isCertain
    const { expressions } = selection
    this.#common = {
      ...matchedAsField(selection.match),
      ...(expressions.length === 0 ? {} : { expressions }),
    }
    const isChanged = this.#call(selection.match)
    if (isChanged) {
      passes.webhooks.requireAll()
      passes.needsSecondPass = true
    }
    if (this.#hook.webhook.reinvocationPolicy?.value === 'IfNeeded') passes.webhooks.add(key)
  }

  #addStep(step: TraceStep): void {
    this.#pass.run.add({ ...step, round: this.#pass.round })
  }

  #report(details: StepDetails): void {
    this.#addStep(webhookStep(this.#hook, { ...this.#common, ...details, ...this.#predicted }))
  }

  #markUncertain(): void {
    const { run } = this.#pass
    if (run.object !== null && run.request.operation !== 'DELETE')
      run.markContentUncertain(`${webhookLabel(this.#hook)} may have changed the object`)
  }

  /** Returns true if the webhook changed the object. */
  #call(match: Matched): boolean {
    const { run, round } = this.#pass
    const { webhook } = this.#hook
    const callResult = callWebhook(webhook, match, round, run)
    this.#predicted = callResult.predicted
    switch (callResult.type) {
      case 'unknown': {
        const reasons = unknownResponse(match, this.#isCertain, callResult.reason)
        this.#report({ outcome: 'called', ...reasons, branches: getWebhookBranches(webhook, run) })
        run.addWait(webhook.timeoutSeconds.value)
        this.#markUncertain()
        run.assume(
          `Later steps assume that ${webhookLabel(this.#hook)} allows the request without changing the object.`,
        )
        return false
      }
      case 'rejected':
        this.#deny(callResult.status, callResult.reason, callResult.hasResponse)
        return false
      case 'failed':
        return this.#handleCallError(callResult.message, callResult.hasResponse)
      default:
        return this.#handleAllowed(callResult, match)
    }
  }

  #certainty(hasResponse: boolean): Certainty {
    return this.#isCertain && !(hasResponse && this.#pass.run.contentUncertainty !== null)
      ? 'predicted'
      : 'unknown'
  }

  #deny(status: TraceStatus, reason: string, hasResponse: boolean): void {
    const certainty = this.#certainty(hasResponse)
    this.#report({ outcome: 'denied', reason, status, certainty })
    this.#pass.run.end(status, webhookLabel(this.#hook), certainty === 'predicted')
  }

  /** A call error denies the request unless `failurePolicy` is Ignore. */
  #handleCallError(message: string, hasResponse: boolean): boolean {
    const { run, round, position } = this.#pass
    const { webhook } = this.#hook
    const text = `failed calling webhook ${JSON.stringify(webhook.name)}: ${message}`
    if (webhook.failurePolicy.value !== 'Ignore') {
      this.#deny(internalError(text), text, hasResponse)
      return false
    }
    run.annotate(
      `failed-open.mutation.webhook.admission.k8s.io/round_${round}_index_${position}`,
      webhook.name,
    )
    const reason = `The call fails, but failurePolicy is Ignore: ${text}`
    this.#report({ outcome: 'error', reason, certainty: this.#certainty(hasResponse) })
    return false
  }

  #handleAllowed(callResult: Extract<CallResult, { type: 'allowed' }>, match: Matched): boolean {
    const patch = decodePatch(callResult.response.patch ?? [])
    if (typeof patch === 'string')
      return this.#handleCallError(`received undecodable patch in webhook response: ${patch}`, true)
    if (patch.length === 0) return this.#recordPass(false)
    if (callResult.object === null) {
      const name = JSON.stringify(this.#hook.webhook.name)
      const text = `admission webhook ${name} attempted to modify the object, which is not supported for this operation`
      this.#deny(internalError(text), text, true)
      return false
    }
    return this.#applyPatch(callResult.object, patch, match)
  }

  #applyPatch(object: JsonObject, patch: readonly unknown[], match: Matched): boolean {
    const { run } = this.#pass
    const result = applyJsonPatch(object, patch)
    if (result.type === 'undecodable')
      return this.#handleCallError(`received undecodable patch in webhook response: ${result.message}`, true)
    if (result.type === 'failed') {
      this.#deny(
        internalError(result.message),
        `The webhook’s patch cannot be applied, so the request fails regardless of failurePolicy: ${result.message}`,
        true,
      )
      return false
    }
    const { document } = result
    if (!isJsonObject(document)) {
      const text = 'the patched document is not an object'
      this.#deny(internalError(text), text, true)
      return false
    }
    const decoded = decodeMutated(document, { ...run.request, kind: match.kind }, run.cluster)
    if (decoded.type === 'failed') {
      this.#deny(
        internalError(decoded.message),
        `The patched object cannot be decoded: ${decoded.message}`,
        true,
      )
      return false
    }
    // The webhook may have patched an equivalent version, so convert back to the requested one.
    const converted = match.isEquivalent ? toRequestVersion(decoded.object, run) : decoded.object
    if (converted === null) {
      this.#report({
        outcome: 'unknown',
        reason:
          'The webhook’s changes are unknown because the webhook received the object in a different API version than the request uses.',
      })
      this.#markUncertain()
      return false
    }
    // Only the result of an engine's patch is predicted, not its operations.
    if (this.#predicted === undefined) this.#annotate('patch', { patch, patchType: 'JSONPatch' })
    if (isEqual(run.object, converted)) return this.#recordPass(false)
    this.#recordMutation(converted)
    return true
  }

  #recordMutation(object: JsonObject): void {
    this.#annotate('mutation', { mutated: true })
    const { run } = this.#pass
    const reason = describeMutation(run.object ?? {}, object)
    const change = run.change(object)
    this.#report({
      outcome: 'mutated',
      reason,
      change,
      certainty: this.#certainty(true),
    })
  }

  #recordPass(mutated: boolean): boolean {
    this.#annotate('mutation', { mutated })
    this.#report({
      outcome: 'passed',
      reason: 'The webhook allows the request.',
      certainty: this.#certainty(true),
    })
    return mutated
  }

  #annotate(prefix: string, value: Readonly<Record<string, unknown>>): void {
    const { run, round, position } = this.#pass
    const { configuration, name } = this.#hook.webhook
    const key = `${prefix}.webhook.admission.k8s.io/round_${round}_index_${position}`
    run.annotate(key, structJson({ configuration, webhook: name, ...value }))
  }
}

/** Returns null if the conversion is unknown. */
function toRequestVersion(document: JsonObject, { request, cluster }: Run): JsonObject | null {
  const { kind } = request
  const kindInfo = resolveRequestKind(request, cluster)
  if (kindInfo.type === 'custom') return { ...document, apiVersion: `${kind.group}/${kind.version}` }
  return kindInfo.type === 'builtIn' ? convertBuiltIn(document, kind) : null
}
