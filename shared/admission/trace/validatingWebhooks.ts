import type { CompiledWebhook } from '#shared/admission/evaluation/compiled.ts'
import type { Rejection, TraceRun } from './traceRun.ts'
import { type MatchedCall, WebhookInvocation } from './webhookInvocation.ts'
import { createWebhookStep, decideWebhookCall, listWebhooks, webhookLabel } from './webhookSteps.ts'

/**
 * The API server selects all validating webhooks first, then calls them in parallel. Which of several
 * failures it reports is unspecified. Source: apiserver, webhook/validating/dispatcher.go.
 */
export function runValidatingWebhooks(run: TraceRun): void {
  const hooks = listWebhooks('validating', run)
  const selected: { readonly hook: CompiledWebhook; readonly decision: MatchedCall }[] = []
  for (const hook of hooks) {
    const decision = decideWebhookCall(hook, run)
    if (decision.type === 'notCalled') run.addStep(decision.step)
    else if (run.denial !== null)
      run.addStep(createWebhookStep(hook, { outcome: 'skipped', reason: run.notReachedReason() }))
    else if (decision.type === 'denied') {
      run.addStep(decision.step)
      run.deny(decision.status, webhookLabel(hook), decision.isCertain)
    } else selected.push({ hook, decision })
  }
  const isDenied = run.denial !== null
  const rejections: Rejection[] = []
  for (const [index, { hook, decision }] of selected.entries()) {
    if (isDenied) run.addStep(createWebhookStep(hook, { outcome: 'skipped', reason: run.notReachedReason() }))
    else {
      const invocation = new WebhookInvocation(hook, decision, { run, round: 0, index })
      if (invocation.call() !== null) invocation.allow()
      rejections.push(...invocation.rejections)
    }
  }

  if (rejections.length > 1)
    run.addAssumption(
      'Several validating webhooks deny the request. The trace shows the denial from the first webhook listed, but the API server reports the denial that arrives first.',
    )
  run.denyWithFirst(rejections)
}
