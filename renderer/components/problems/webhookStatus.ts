import { useMemo } from 'react'
import type { Tone } from '#renderer/components/ui/index.ts'
import { useFindings } from '#renderer/platform/live/index.ts'
import type { WebhookHealth } from '#shared/admission/health/types.ts'
import type { ContextId } from '#shared/kube/index.ts'

/** Keyed by `WebhookEntry.id`. */
export type WebhookStatuses = ReadonlyMap<string, WebhookHealth>

export function useWebhookStatuses(context: ContextId): WebhookStatuses {
  const { value } = useFindings(context)
  return useMemo(() => new Map(value?.webhooks.map(health => [health.id, health])), [value])
}

const statusDisplay = {
  failing: { tone: 'bad', label: 'Failing' },
  failedEarlier: { tone: 'unknown', label: 'Failed earlier' },
  slow: { tone: 'warning', label: 'Slow' },
  working: { tone: 'good', label: 'Working' },
  notVerified: { tone: 'unknown', label: 'Not verified' },
} as const

export function getStatusDisplay(health: WebhookHealth | undefined): { tone: Tone; label: string } {
  return health === undefined ? { tone: 'unknown', label: 'Checking…' } : statusDisplay[health.status]
}
