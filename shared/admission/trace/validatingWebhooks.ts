import type { CompiledWebhook } from '#shared/admission/evaluation/compiled.ts'
import { internalError } from '#shared/admission/model/statuses.ts'
import type { Certainty, TraceStatus, TraceStep } from '#shared/apiserver/request/types.ts'
import type { Rejection, Run } from './run.ts'
import { callWebhook, getWebhookBranches, unknownResponse } from './webhookCall.ts'
import {
  listWebhooks,
  matchedAsField,
  type Selection,
  selectWebhook,
  webhookLabel,
  webhookStep,
} from './webhookSteps.ts'

type CallSelection = Extract<Selection, { type: 'call' }>

/**
 * The API server selects all validating webhooks first, then calls them in parallel. Which of several
 * failures it reports is unspecified. Source: apiserver, webhook/validating/dispatcher.go.
 */
export function runValidatingWebhooks(run: Run): void {
  const hooks = listWebhooks('validating', run)
  const selected: { readonly hook: CompiledWebhook; readonly selection: CallSelection }[] = []
  for (const hook of hooks) {
    const selection = selectWebhook(hook, run)
    if (selection.type === 'step') run.add(selection.step)
    else if (run.ended !== null)
      run.add(webhookStep(hook, { outcome: 'skipped', reason: run.notReachedReason() }))
    else if (selection.type === 'ended') {
      run.add(selection.step)
      run.end(selection.status, webhookLabel(hook), selection.isCertain)
    } else selected.push({ hook, selection })
  }
  const isStopped = run.ended !== null
  const rejections: Rejection[] = []
  for (const [position, { hook, selection }] of selected.entries()) {
    if (isStopped) run.add(webhookStep(hook, { outcome: 'skipped', reason: run.notReachedReason() }))
    else rejections.push(...invokeWebhook(hook, selection, position, run))
  }
  const [first] = rejections
  if (first === undefined) return
  if (rejections.length > 1)
    run.assume(
      'Several validating webhooks deny the request. The trace shows the denial from the first webhook listed, but the API server reports the denial that arrives first.',
    )
  const certainRejection = rejections.find(rejection => rejection.isCertain)
  const reported = certainRejection ?? first
  run.end(reported.status, reported.source, certainRejection !== undefined)
}

function invokeWebhook(
  hook: CompiledWebhook,
  selection: CallSelection,
  position: number,
  run: Run,
): readonly Rejection[] {
  const { webhook } = hook
  const { match, expressions } = selection
  const result = callWebhook(webhook, match, 0, run)
  const certaintyOf = (hasResponse: boolean): Certainty =>
    selection.isCertain && !(hasResponse && run.contentUncertainty !== null) ? 'predicted' : 'unknown'
  const addStep = (details: Pick<TraceStep, 'outcome' | 'reason'> & Partial<TraceStep>): void => {
    const traces = expressions.length === 0 ? {} : { expressions }
    run.add(webhookStep(hook, { ...matchedAsField(match), ...traces, ...details, ...result.predicted }))
  }
  const reject = (status: TraceStatus, reason: string, hasResponse: boolean): readonly Rejection[] => {
    const certainty = certaintyOf(hasResponse)
    addStep({ outcome: 'denied', reason, status, certainty })
    return [{ status, source: webhookLabel(hook), isCertain: certainty === 'predicted' }]
  }
  switch (result.type) {
    case 'unknown': {
      const reasons = unknownResponse(match, selection.isCertain, result.reason)
      addStep({ outcome: 'called', ...reasons, branches: getWebhookBranches(webhook, run) })
      return []
    }
    case 'rejected':
      return reject(result.status, result.reason, result.hasResponse)
    case 'failed': {
      const text = `failed calling webhook ${JSON.stringify(webhook.name)}: ${result.message}`
      if (webhook.failurePolicy.value !== 'Ignore')
        return reject(internalError(text), text, result.hasResponse)
      run.annotate(`failed-open.validating.webhook.admission.k8s.io/round_0_index_${position}`, webhook.name)
      const reason = `The call fails, but failurePolicy is Ignore: ${text}`
      addStep({ outcome: 'error', reason, certainty: certaintyOf(result.hasResponse) })
      return []
    }
    default:
      addStep({ outcome: 'passed', reason: 'The webhook allows the request.', certainty: certaintyOf(true) })
      return []
  }
}
