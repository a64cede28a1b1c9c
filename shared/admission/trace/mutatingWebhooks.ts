import type { CompiledWebhook } from '#shared/admission/evaluation/compiled.ts'
import { kindOf, redecoded } from '#shared/admission/evaluation/versions.ts'
import type { Match } from '#shared/admission/matching/result.ts'
import { internalError, structJson } from '#shared/admission/model/statuses.ts'
import { convertBuiltIn } from '#shared/apiserver/defaults/convert.ts'
import { sameJson } from '#shared/apiserver/go/index.ts'
import { applyJsonPatch, decodePatch } from '#shared/apiserver/patch/jsonPatch.ts'
import type { Certainty, TraceStatus, TraceStep } from '#shared/apiserver/request/types.ts'
import { isJsonObject, type JsonObject } from '#shared/kube/index.ts'
import { changeWords } from './changeWords.ts'
import type { Passes } from './reinvocation.ts'
import type { Run } from './run.ts'
import { branchesOf, type Called, call, unknownResponse } from './webhookCall.ts'
import { asOf, select, webhookStep, webhooksOf, wordsOf } from './webhookSteps.ts'

/** Calls the mutating webhooks in order. Source: apiserver, webhook/mutating/dispatcher.go. */
export function runMutatingWebhooks(run: Run, passes: Passes, round: 0 | 1): void {
  const { webhooks } = passes
  if (round === 1 && run.ended === null && webhooks.isChanged(run.object)) webhooks.requireAll()
  for (const [position, hook] of webhooksOf('mutating', run).entries())
    new Turn(hook, { run, passes, round, position }).take()
  webhooks.leave(run.object)
}

interface Pass {
  readonly run: Run
  readonly passes: Passes
  readonly round: 0 | 1
  /** The webhook's index among all mutating webhooks. */
  readonly position: number
}

type Matched = Extract<Match, { type: 'matched' }>
type Rest = Pick<TraceStep, 'outcome' | 'reason'> & Partial<TraceStep>

class Turn {
  readonly #hook: CompiledWebhook
  readonly #pass: Pass
  /** Fields shared by all of this webhook's steps. */
  #common: Partial<TraceStep> = {}
  #predicted: Called['predicted']
  #isCertain = true

  constructor(hook: CompiledWebhook, pass: Pass) {
    this.#hook = hook
    this.#pass = pass
  }

  take(): void {
    const { run, round, passes } = this.#pass
    if (run.ended !== null && round === 1) return
    const selection = select(this.#hook, run)
    if (selection.type === 'step') {
      if (round === 1) return
      this.#note(selection.step)
      if (selection.step.outcome === 'unknown') this.#doubt()
      return
    }
    if (run.ended !== null) {
      this.#note(webhookStep(this.#hook, { outcome: 'skipped', reason: run.notReached() }))
      return
    }
    if (selection.type === 'ended') {
      this.#note(selection.step)
      run.end(selection.status, wordsOf(this.#hook), selection.isCertain)
      return
    }
    const key = JSON.stringify([
      this.#hook.webhook.configuration,
      this.#hook.webhook.index,
      this.#hook.webhook.name,
    ])
    if (round === 1 && !passes.webhooks.isDue(key)) return
    this.#isCertain = selection.isCertain
    const { expressions } = selection
    this.#common = { ...asOf(selection.match), ...(expressions.length === 0 ? {} : { expressions }) }
    const isChanged = this.#call(selection.match)
    if (isChanged) {
      passes.webhooks.requireAll()
      passes.isDue = true
    }
    if (this.#hook.webhook.reinvocationPolicy?.value === 'IfNeeded') passes.webhooks.add(key)
  }

  #note(step: TraceStep): void {
    this.#pass.run.add({ ...step, round: this.#pass.round })
  }

  #tell(rest: Rest): void {
    this.#note(webhookStep(this.#hook, { ...this.#common, ...rest, ...this.#predicted }))
  }

  #doubt(): void {
    const { run } = this.#pass
    if (run.object !== null && run.request.operation !== 'DELETE')
      run.doubtContent(`${wordsOf(this.#hook)} may have changed the object`)
  }

  /** Returns true if the webhook changed the object. */
  #call(match: Matched): boolean {
    const { run, round } = this.#pass
    const { webhook } = this.#hook
    const called = call(webhook, match, round, run)
    this.#predicted = called.predicted
    switch (called.type) {
      case 'unknown': {
        const reasons = unknownResponse(match, this.#isCertain, called.why)
        this.#tell({ outcome: 'called', ...reasons, branches: branchesOf(webhook, run) })
        run.wait(webhook.timeoutSeconds.value)
        this.#doubt()
        run.assume(
          `Later steps assume that ${wordsOf(this.#hook)} allows the request without changing the object.`,
        )
        return false
      }
      case 'rejected':
        this.#end(called.status, called.reason, called.isAnswered)
        return false
      case 'failed':
        return this.#failed(called.message, called.isAnswered)
      default:
        return this.#allowed(called, match)
    }
  }

  #certainty(isAnswered: boolean): Certainty {
    return this.#isCertain && !(isAnswered && this.#pass.run.contentDoubt !== null) ? 'predicted' : 'unknown'
  }

  #end(status: TraceStatus, reason: string, isAnswered: boolean): void {
    const certainty = this.#certainty(isAnswered)
    this.#tell({ outcome: 'denied', reason, status, certainty })
    this.#pass.run.end(status, wordsOf(this.#hook), certainty === 'predicted')
  }

  /** A call error denies the request unless `failurePolicy` is Ignore. */
  #failed(message: string, isAnswered: boolean): boolean {
    const { run, round, position } = this.#pass
    const { webhook } = this.#hook
    const text = `failed calling webhook ${JSON.stringify(webhook.name)}: ${message}`
    if (webhook.failurePolicy.value !== 'Ignore') {
      this.#end(internalError(text), text, isAnswered)
      return false
    }
    run.annotate(
      `failed-open.mutation.webhook.admission.k8s.io/round_${round}_index_${position}`,
      webhook.name,
    )
    const reason = `The call fails, but failurePolicy is Ignore: ${text}`
    this.#tell({ outcome: 'error', reason, certainty: this.#certainty(isAnswered) })
    return false
  }

  #allowed(called: Extract<Called, { type: 'allowed' }>, match: Matched): boolean {
    const patch = decodePatch(called.answer.patch ?? [])
    if (typeof patch === 'string')
      return this.#failed(`received undecodable patch in webhook response: ${patch}`, true)
    if (patch.length === 0) return this.#passed(false)
    if (called.object === null) {
      const name = JSON.stringify(this.#hook.webhook.name)
      const text = `admission webhook ${name} attempted to modify the object, which is not supported for this operation`
      this.#end(internalError(text), text, true)
      return false
    }
    return this.#patched(called.object, patch, match)
  }

  #patched(object: JsonObject, patch: readonly unknown[], match: Matched): boolean {
    const { run } = this.#pass
    const result = applyJsonPatch(object, patch)
    if (result.type === 'undecodable')
      return this.#failed(`received undecodable patch in webhook response: ${result.message}`, true)
    if (result.type === 'failed') {
      this.#end(
        internalError(result.message),
        `The webhook’s patch cannot be applied, so the request fails regardless of failurePolicy: ${result.message}`,
        true,
      )
      return false
    }
    const { document } = result
    if (!isJsonObject(document)) {
      const text = 'the patched document is not an object'
      this.#end(internalError(text), text, true)
      return false
    }
    const decoded = redecoded(document, { ...run.request, kind: match.kind }, run.world)
    if (decoded.type === 'failed') {
      this.#end(
        internalError(decoded.message),
        `The patched object cannot be decoded: ${decoded.message}`,
        true,
      )
      return false
    }
    // The webhook may have patched an equivalent version, so convert back to the requested one.
    const back = match.isEquivalent ? backFrom(decoded.object, run) : decoded.object
    if (back === null) {
      this.#tell({
        outcome: 'unknown',
        reason:
          'The webhook’s changes are unknown because the webhook received the object in a different API version than the request uses.',
      })
      this.#doubt()
      return false
    }
    // Only the result of an engine's patch is predicted, not its operations.
    if (this.#predicted === undefined) this.#annotate('patch', { patch, patchType: 'JSONPatch' })
    if (sameJson(run.object, back)) return this.#passed(false)
    this.#changed(back)
    return true
  }

  #changed(object: JsonObject): void {
    this.#annotate('mutation', { mutated: true })
    const { run } = this.#pass
    const reason = changeWords(run.object ?? {}, object)
    const change = run.change(object)
    this.#tell({
      outcome: 'mutated',
      reason,
      change,
      certainty: this.#certainty(true),
    })
  }

  #passed(mutated: boolean): boolean {
    this.#annotate('mutation', { mutated })
    this.#tell({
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
function backFrom(document: JsonObject, { request, world }: Run): JsonObject | null {
  const { kind } = request
  const known = kindOf(request, world)
  if (known.type === 'custom') return { ...document, apiVersion: `${kind.group}/${kind.version}` }
  return known.type === 'builtIn' ? convertBuiltIn(document, kind) : null
}
