import { getStatusDisplay, type WebhookStatuses } from '#renderer/components/problems/webhookStatus.ts'
import { toneOfFinding } from '#shared/admission/findings/types.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { kindOf } from '#shared/kinds/index.ts'
import type { KubeObject, ObjectRef } from '#shared/kube/index.ts'
import { chipPart, codePart, type SummaryTable, textPart } from './summaryFields.ts'

export function isWebhookConfiguration(object: KubeObject): boolean {
  const { group, kind } = kindOf(object)
  return group === 'admissionregistration.k8s.io' && kind.endsWith('WebhookConfiguration')
}

/** Builds the health table for a configuration's webhooks, with the same labels as the Webhooks view. */
export function buildHealthTable(
  webhooks: readonly WebhookEntry[],
  { resource, name }: ObjectRef,
  statuses: WebhookStatuses,
): SummaryTable {
  const entries = webhooks.filter(
    ({ ref }) => ref.name === name && ref.resource.resource === resource.resource,
  )
  return {
    title: 'Health',
    columns: ['Webhook', 'Status', 'Reason', 'Problems'],
    rows: entries.map(({ id, webhook, problems }) => [
      [codePart(webhook.name)],
      [chipPart(getStatusDisplay(statuses.get(id)).label, getStatusDisplay(statuses.get(id)).tone)],
      [textPart(statuses.get(id)?.reason ?? '')],
      problems.map(problem => chipPart(problem.title, toneOfFinding(problem))),
    ]),
  }
}
