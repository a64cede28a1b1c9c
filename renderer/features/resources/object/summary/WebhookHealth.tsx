import { useWebhookStatuses } from '#renderer/components/problems/webhookStatus.ts'
import { useStream } from '#renderer/platform/live/index.ts'
import { addressOf } from '#renderer/routing/index.ts'
import { useSubject } from '../subject.ts'
import { FactTableView } from './FactView.tsx'
import { healthTable } from './webhookHealth.ts'

/** Summarizes the health of this configuration's webhooks. */
export function WebhookHealth() {
  const { context, ref } = useSubject()
  const { value } = useStream('admission.webhooks', { context })
  const statuses = useWebhookStatuses(context)
  if (value === null) return null
  return (
    <FactTableView
      table={healthTable(value.webhooks, ref, statuses)}
      actions={<a href={addressOf.webhooks(context)}>All webhooks</a>}
    />
  )
}
