import type { CompiledWebhook } from '#shared/admission/evaluation/compiled.ts'
import type { Rejection, Run } from './run.ts'
import { type CallSelection, WebhookInvocation } from './webhookInvocation.ts'
import { createWebhookStep, listWebhooks, selectWebhook, webhookLabel } from './webhookSteps.ts'

/**
 * The API server selects all validating webhooks first, then calls them in parallel. Which of several
 * failures it reports is unspecified. Source: apiserver, webhook/validating/dispatcher.go.
 */
export function runValidatingWebhooks(run: Run): void {
  const hooks = listWebhooks('validating', run)
  const selected: { readonly hook: CompiledWebhook; readonly selection: CallSelection }[] = []
  for (const hook of hooks) {
    // `step`: the webhook is not called. `ended`: the request is denied before the call.
    const selection = selectWebhook(hook, run)
    if (selection.type === 'step') run.add(selection.step)
    else if (run.ended !== null)
      run.add(createWebhookStep(hook, { outcome: 'skipped', reason: run.notReachedReason() }))
    else if (selection.type === 'ended') {
      run.add(selection.step)
      run.end(selection.status, webhookLabel(hook), selection.isCertain)
    } else selected.push({ hook, selection })
  }
  const isStopped = run.ended !== null
  const rejections: Rejection[] = []
  for (const [position, { hook, selection }] of selected.entries()) {
    if (isStopped) run.add(createWebhookStep(hook, { outcome: 'skipped', reason: run.notReachedReason() }))
    else {
      const invocation = new WebhookInvocation(hook, selection, { run, round: 0, position })
      if (invocation.call() !== null) invocation.pass()
      rejections.push(...invocation.rejections)
    }
  }

  if (rejections.length > 1)
    run.assume(
      'Several validating webhooks deny the request. The trace shows the denial from the first webhook listed, but the API server reports the denial that arrives first.',
    )
  run.reject(rejections)
}
