import { type CheckInput, type FindingDraft, failsClosed, webhookLabel, webhookRef } from '../checkInput.ts'

/** Reports webhooks whose observed calls fail or are slow. Other checks cover configuration errors. */
export function checkObservedCalls(input: CheckInput): readonly FindingDraft[] {
  return input.webhooks.webhooks.flatMap((entry, index): readonly FindingDraft[] => {
    const { status, reason, observedAt } = input.health[index] ?? {}
    if (!observedAt || status === 'working') return []
    const id =
      status === 'slow' ? 'webhook-slow' : failsClosed(entry) ? 'webhook-failing' : 'webhook-failing-open'
    return [{ id, objects: [webhookRef(entry)], evidence: [`${webhookLabel(entry)}: ${reason}.`] }]
  })
}

/** Webhooks that may be failing. Without a test, neither a finding nor its absence would be true. */
export function getWebhookGaps({ webhooks: { webhooks }, health }: CheckInput): readonly string[] {
  return webhooks.flatMap((entry, index) => {
    const { needsTest, reason } = health[index] ?? {}
    if (!needsTest) return []
    return `${webhookLabel(entry)} may be failing: ${reason}. Test it in Webhooks.`
  })
}
