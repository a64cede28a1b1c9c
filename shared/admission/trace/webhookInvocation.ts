import type { CompiledWebhook } from '#shared/admission/evaluation/compiled.ts'
import { internalError } from '#shared/admission/model/statuses.ts'
import type { TraceStatus, TraceStep } from '#shared/apiserver/request/types.ts'
import type { Rejection, StepDetails, TraceRun } from './traceRun.ts'
import { type CallResult, callWebhook, getWebhookBranches } from './webhookCall.ts'
import { type CallDecision, createWebhookStep, toMatchedAsField, webhookLabel } from './webhookSteps.ts'

export type MatchedCall = Extract<CallDecision, { type: 'call' }>

interface CallContext {
  readonly run: TraceRun
  readonly round: 0 | 1 // 1 for a reinvocation.
  /** The webhook's index in the names of audit annotations. */
  readonly index: number
}

/** One call to a mutating or validating webhook, and the trace step that records it. */
export class WebhookInvocation {
  readonly hook: CompiledWebhook
  readonly decision: MatchedCall
  readonly context: CallContext
  readonly rejections: Rejection[] = []
  result: CallResult | undefined

  constructor(hook: CompiledWebhook, decision: MatchedCall, context: CallContext) {
    this.hook = hook
    this.decision = decision
    this.context = context
  }

  /** Calls the webhook and returns the result if allowed. Otherwise records a step and returns null. */
  call(): Extract<CallResult, { type: 'allowed' }> | null {
    const { webhook } = this.hook
    const { match, isCertain } = this.decision
    const result = callWebhook(webhook, match, this.context.round, this.context.run)
    this.result = result
    if (result.type === 'allowed') return result
    if (result.type === 'rejected') this.deny(result.status, result.reason)
    else if (result.type === 'failed') this.fail(result.message)
    else {
      const matchReason = isCertain
        ? match.reason
        : `${match.reason} An earlier mutation could change whether the webhook matches.`
      const branches = getWebhookBranches(webhook, this.context.run)
      this.recordStep({ outcome: 'called', reason: `${matchReason} ${result.reason}`, matchReason, branches })
    }
    return null
  }

  get #isCertain(): boolean {
    const wasSent = this.result && 'wasSent' in this.result ? this.result.wasSent : true
    return this.decision.isCertain && !(wasSent && this.context.run.unknownMutationReason !== null)
  }

  recordStep(details: StepDetails): void {
    const { match, expressions } = this.decision
    const commonFields: Partial<TraceStep> = {
      round: this.context.round,
      ...toMatchedAsField(match),
      ...(expressions.length > 0 && { expressions }),
      ...(this.result?.isDirect && { certainty: 'observed', isDirectCall: true }),
      ...(!this.#isCertain && { certainty: 'unknown' }),
    }
    this.context.run.addStep(
      createWebhookStep(this.hook, { ...commonFields, ...details, ...this.result?.predicted }),
    )
  }

  allow(): void {
    this.recordStep({ outcome: 'passed', reason: 'The webhook allows the request.' })
  }

  deny(status: TraceStatus, reason: string): void {
    this.recordStep({ outcome: 'denied', reason, status })
    this.rejections.push({ status, source: webhookLabel(this.hook), isCertain: this.#isCertain })
  }

  /** A call error denies the request unless `failurePolicy` is Ignore. */
  fail(message: string): void {
    const { name, phase, failurePolicy } = this.hook.webhook
    const text = `failed calling webhook ${JSON.stringify(name)}: ${message}`
    if (failurePolicy.value === 'Ignore') {
      this.annotate(`failed-open.${phase === 'mutating' ? 'mutation' : phase}`, name)
      this.recordStep({ outcome: 'error', reason: `The call fails, but failurePolicy is Ignore: ${text}` })
    } else this.deny(internalError(text), text)
  }

  annotate(prefix: string, value: string): void {
    const { run, round, index } = this.context
    run.annotate(`${prefix}.webhook.admission.k8s.io/round_${round}_index_${index}`, value)
  }
}
