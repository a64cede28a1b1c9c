import type { Engine } from '#shared/admission/engines/types.ts'
import { type Finding, sortBySeverity } from '#shared/admission/findings/types.ts'
import type { MetricsStatus, PolicyHealth, WebhookHealth } from '#shared/admission/health/types.ts'
import type { SourceLoadState } from '#shared/kube/index.ts'

/** A context's findings, with the status of the data that they are based on. */
export interface FindingsView {
  /** Whether the user has opted in to reading serving certificates from Secrets. */
  readonly readSecrets: boolean
  /** Whether the user has opted in to fetching webhook certificates with a TLS handshake. */
  readonly probeServers: boolean
  /** Most severe first. */
  readonly findings: readonly Finding[]
  /** The number of least severe findings dropped by the size limit. Usually 0. */
  readonly omitted: number
  /** The load status of each kind. Unreadable kinds produce no findings. */
  readonly sources: readonly SourceLoadState[]
  /** Describes checks that were skipped or incomplete. */
  readonly notes: readonly string[]
  /** The notes about Kyverno and Gatekeeper objects that could not be read. */
  readonly engineGaps?: readonly string[]
  /** The notes about webhooks that need a test. */
  readonly webhookGaps?: readonly string[]
  /** The number of pending requests. Data that is still loading produces no findings. */
  readonly pendingCount: number
  /** Progress of evaluating expressions against existing objects. */
  readonly sampleRuns: { readonly done: number; readonly total: number }
  readonly engines: readonly Engine[]
  /** Webhook health, as in `admission.webhooks`. */
  readonly webhooks: readonly WebhookHealth[]
  readonly policies: readonly PolicyHealth[]
  readonly metrics: MetricsStatus
}

export type ExtraFindings = Pick<FindingsView, 'findings' | 'notes' | 'pendingCount'>

export function mergeFindings(view: FindingsView, extra: ExtraFindings): FindingsView {
  return {
    ...view,
    findings: sortBySeverity([...view.findings, ...extra.findings]),
    notes: [...view.notes, ...extra.notes],
    pendingCount: view.pendingCount + extra.pendingCount,
  }
}

export function areFindingsSettled({ pendingCount, sampleRuns }: FindingsView): boolean {
  return pendingCount === 0 && sampleRuns.done === sampleRuns.total
}
