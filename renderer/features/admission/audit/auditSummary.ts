import type { AuditTotals, AuditView } from '#shared/ipc/index.ts'
import { mergeTotals } from '#shared/policy/audit/tally.ts'
import type { AuditChange } from '#shared/policy/audit/types.ts'
import { pluralize } from '#shared/text/index.ts'

export const changeLabels: Readonly<Record<AuditChange, string>> = {
  new: 'caused by draft',
  gone: 'resolved by draft',
  same: 'unchanged',
}

export const auditChanges: readonly AuditChange[] = ['new', 'gone', 'same']

/** Adds the totals of Kyverno and Gatekeeper policies to those of Kubernetes admission policies. */
export function getCombinedTotals({ totals, engines }: AuditView): AuditTotals {
  return engines === undefined ? totals : mergeTotals(totals, engines.totals)
}

/** Formats a run's progress, e.g. `4,500 of 10,231 objects · 9 policies · 3.2 s`. */
export function formatAuditProgress({
  state,
  done,
  total,
  policies,
  engines,
  durationMs,
}: AuditView): string {
  const duration = durationMs < 1000 ? `${Math.round(durationMs)} ms` : `${(durationMs / 1000).toFixed(1)} s`
  const isDone = state === 'done' || total <= done
  const objects = isDone
    ? pluralize(done, 'object')
    : `${done.toLocaleString('en-US')} of ${pluralize(total, 'object')}`
  return `${objects} · ${pluralize(policies + (engines?.policies ?? 0), 'policy', 'policies')} · ${duration}`
}

/** Describes where a canceled run stopped, e.g. `after 4,500 of 10,231 objects`. */
export function formatPartialProgress({ done, total }: Pick<AuditView, 'done' | 'total'>): string {
  if (total === 0) return 'before the objects were counted'
  return `after ${done.toLocaleString('en-US')} of ${total.toLocaleString('en-US')} objects`
}

export function describeDraftEffect({
  byChange,
  newByEffect,
}: Pick<AuditTotals, 'byChange' | 'newByEffect'>): string {
  const [added = 0, resolved = 0] = [byChange.new, byChange.gone]
  if (added + resolved === 0) return 'The draft has no effect on existing objects.'
  const parts = [
    added > 0 ? `${pluralize(added, 'new violation')}${formatDeniedCount(newByEffect)}` : '',
    resolved > 0 ? `${pluralize(resolved, 'violation')} resolved` : '',
  ]
  return `With the draft: ${parts.filter(part => part !== '').join(', ')}.`
}

function formatDeniedCount(newByEffect: AuditTotals['newByEffect']): string {
  const denied = (newByEffect.denied ?? 0) + (newByEffect.error ?? 0)
  return denied === 0 ? '' : ` (${denied.toLocaleString('en-US')} denied or failed)`
}

/** An undefined state means that the run has started but has not sent an update yet. */
export function isAuditRunning(state: AuditView['state'] | undefined): boolean {
  return state === undefined || state === 'loading' || state === 'running'
}
