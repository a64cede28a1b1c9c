import type { CompiledWebhook } from '#shared/admission/evaluation/compiled.ts'
import { internalError } from '#shared/admission/model/statuses.ts'
import type { Certainty, TraceStatus, TraceStep } from '#shared/apiserver/request/types.ts'
import type { Rejection, Run } from './run.ts'
import { branchesOf, call, unknownResponse } from './webhookCall.ts'
import { asOf, type Selection, select, webhookStep, webhooksOf, wordsOf } from './webhookSteps.ts'

type Chosen = Extract<Selection, { type: 'call' }>

/**
 * The API server selects all validating webhooks first, then calls them in parallel. Which of several
 * failures it reports is unspecified. Source: apiserver, webhook/validating/dispatcher.go.
 */
export function runValidatingWebhooks(run: Run): void {
  const hooks = webhooksOf('validating', run)
  const chosen: { readonly hook: CompiledWebhook; readonly selection: Chosen }[] = []
  for (const hook of hooks) {
    const selection = select(hook, run)
    if (selection.type === 'step') run.add(selection.step)
    else if (run.ended !== null) run.add(webhookStep(hook, { outcome: 'skipped', reason: run.notReached() }))
    else if (selection.type === 'ended') {
      run.add(selection.step)
      run.end(selection.status, wordsOf(hook), selection.isCertain)
    } else chosen.push({ hook, selection })
  }
  const isStopped = run.ended !== null
  const rejections: Rejection[] = []
  for (const [position, { hook, selection }] of chosen.entries()) {
    if (isStopped) run.add(webhookStep(hook, { outcome: 'skipped', reason: run.notReached() }))
    else rejections.push(...callOne(hook, selection, position, run))
  }
  const [first] = rejections
  if (first === undefined) return
  if (rejections.length > 1)
    run.assume(
      'Several validating webhooks deny the request. The trace shows the denial from the first webhook listed, but the API server reports the denial that arrives first.',
    )
  const certain = rejections.find(each => each.isCertain)
  const shown = certain ?? first
  run.end(shown.status, shown.by, certain !== undefined)
}

function callOne(hook: CompiledWebhook, selection: Chosen, position: number, run: Run): readonly Rejection[] {
  const { webhook } = hook
  const { match, expressions } = selection
  const called = call(webhook, match, 0, run)
  const certaintyOf = (isAnswered: boolean): Certainty =>
    selection.isCertain && !(isAnswered && run.contentDoubt !== null) ? 'predicted' : 'unknown'
  const tell = (rest: Pick<TraceStep, 'outcome' | 'reason'> & Partial<TraceStep>): void => {
    const traces = expressions.length === 0 ? {} : { expressions }
    run.add(webhookStep(hook, { ...asOf(match), ...traces, ...rest, ...called.predicted }))
  }
  const reject = (status: TraceStatus, reason: string, isAnswered: boolean): readonly Rejection[] => {
    const certainty = certaintyOf(isAnswered)
    tell({ outcome: 'denied', reason, status, certainty })
    return [{ status, by: wordsOf(hook), isCertain: certainty === 'predicted' }]
  }
  switch (called.type) {
    case 'unknown': {
      const reasons = unknownResponse(match, selection.isCertain, called.why)
      tell({ outcome: 'called', ...reasons, branches: branchesOf(webhook, run) })
      return []
    }
    case 'rejected':
      return reject(called.status, called.reason, called.isAnswered)
    case 'failed': {
      const text = `failed calling webhook ${JSON.stringify(webhook.name)}: ${called.message}`
      if (webhook.failurePolicy.value !== 'Ignore')
        return reject(internalError(text), text, called.isAnswered)
      run.annotate(`failed-open.validating.webhook.admission.k8s.io/round_0_index_${position}`, webhook.name)
      const reason = `The call fails, but failurePolicy is Ignore: ${text}`
      tell({ outcome: 'error', reason, certainty: certaintyOf(called.isAnswered) })
      return []
    }
    default:
      tell({ outcome: 'passed', reason: 'The webhook allows the request.', certainty: certaintyOf(true) })
      return []
  }
}
