import type { CompiledWebhook } from '#shared/admission/evaluation/compiled.ts'
import type { Rejection, TraceRun } from './traceRun.ts'
import { type CallSelection, WebhookInvocation } from './webhookInvocation.ts'
import { createWebhookStep, decideWebhookCall, listWebhooks, webhookLabel } from './webhookSteps.ts'

/**
 * The API server selects all validating webhooks first, then calls them in parallel. Which of several
 * failures it reports is unspecified. Source: apiserver, webhook/validating/dispatcher.go.
 */
export function runValidatingWebhooks(run: TraceRun): void {
  const hooks = listWebhooks('validating', run)
  const selected: { readonly hook: CompiledWebhook; readonly selection: CallSelection }[] = []
  for (const hook of hooks) {
    // `step`: the webhook is not called. `ended`: the request is denied before the call.
    const selection = decideWebhookCall(hook, run)
    if (selection.type === 'step') run.addStep(selection.step)
    else if (run.denial !== null)
      run.addStep(createWebhookStep(hook, { outcome: 'skipped', reason: run.notReachedReason() }))
    else if (selection.type === 'ended') {
      run.addStep(selection.step)
      run.deny(selection.status, webhookLabel(hook), selection.isCertain)
    } else selected.push({ hook, selection })
  }
  const isDenied = run.denial !== null
  const rejections: Rejection[] = []
  for (const [index, { hook, selection }] of selected.entries()) {
    if (isDenied) run.addStep(createWebhookStep(hook, { outcome: 'skipped', reason: run.notReachedReason() }))
    else {
      const invocation = new WebhookInvocation(hook, selection, { run, round: 0, index })
      if (invocation.call() !== null) invocation.pass()
      rejections.push(...invocation.rejections)
    }
  }

  if (rejections.length > 1)
    run.addAssumption(
      'Several validating webhooks deny the request. The trace shows the denial from the first webhook listed, but the API server reports the denial that arrives first.',
    )
  run.denyWithFirst(rejections)
}
