import { getStatusDisplay } from '#renderer/components/problems/webhookStatus.ts'
import type { Tone } from '#renderer/components/ui/index.ts'
import type { EntryFinding } from '#shared/admission/findings/types.ts'
import { getFailureEffect } from '#shared/admission/health/health.ts'
import {
  findQuantileBucket,
  formatLatency,
  formatSeconds,
  getMeanLatency,
} from '#shared/admission/health/metrics.ts'
import type { Counts, WebhookHealth } from '#shared/admission/health/types.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { capitalize } from '#shared/text/index.ts'

/** Worst first. */
const states = ['blocked', 'bypassed', 'slow', 'atRisk', 'doubtful', 'working', 'idle'] as const

export interface Latency {
  readonly seconds: number
  readonly text: string
}

/** A webhook's health, its effect on requests and its risks, as one state. */
export interface Assessment {
  readonly entry: WebhookEntry
  readonly health: WebhookHealth | undefined
  readonly state: (typeof states)[number]
  readonly tone: Tone
  readonly label: string
  readonly latency: Latency | null
}

export function assessWebhook(entry: WebhookEntry, health: WebhookHealth | undefined): Assessment {
  const latency = health ? getLatency(health.counts) : null
  const base = { entry, health, latency, ...getStatusDisplay(health) }
  const effect = getFailureEffect(entry, health)
  if (effect !== null)
    return {
      ...base,
      state: effect,
      label: effect === 'blocked' ? 'Failing: blocks requests' : 'Failing: bypassed',
    }
  if (health?.status === 'failing')
    return { ...base, state: 'atRisk', tone: 'warning', label: 'Failing, but unused' }
  if (health?.status === 'slow') return { ...base, state: 'slow' }
  const risk = entry.problems.find(({ severity }) => severity === 'high' || severity === 'medium')
  if (risk !== undefined) return { ...base, state: 'atRisk', tone: 'warning', label: describeRisk(risk) }
  if (health?.status === 'working') return { ...base, state: 'working' }
  return { ...base, state: health?.status === 'failedEarlier' || health?.needsTest ? 'doubtful' : 'idle' }
}

/** A card has no CA column that would say what expires. */
function describeRisk({ id, label }: EntryFinding): string {
  return id === 'ca-bundle-expires' ? `CA ${label}` : capitalize(label)
}

/** The mean. Without the sum of the durations, the histogram bucket of the median. */
function getLatency(counts: Counts): Latency | null {
  const mean = getMeanLatency(counts)
  if (mean !== null) return { seconds: mean, text: formatSeconds(mean) }
  const median = findQuantileBucket(counts, 0.5)
  return median && { seconds: median.max ?? median.min, text: formatLatency(median) }
}

/** Sorts the worst first, and then the slowest. */
export function compareAssessments(a: Assessment, b: Assessment): number {
  return (
    states.indexOf(a.state) - states.indexOf(b.state) || (b.latency?.seconds ?? 0) - (a.latency?.seconds ?? 0)
  )
}

export function getConfigurationKey({ webhook }: WebhookEntry): string {
  return `${webhook.phase}/${webhook.configuration}`
}

/** For example `5 namespaces`, or the name of the only one. */
export function describeNamespaces(entries: readonly WebhookEntry[]): string {
  const scopes = entries.map(({ matchScope }) => matchScope).filter(scope => scope.hasNamespacedKinds)
  if (scopes.length === 0) return 'cluster-scoped'
  if (scopes.some(({ isAllNamespaces }) => isAllNamespaces)) return 'all namespaces'
  if (scopes.some(({ namespaces }) => namespaces === null)) return 'unknown namespaces'
  const names = [...new Set(scopes.flatMap(({ namespaces }) => namespaces ?? []))]
  return names.length > 1 ? `${names.length} namespaces` : (names[0] ?? 'no namespace')
}
