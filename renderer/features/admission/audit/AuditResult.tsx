import type { ReactNode } from 'react'
import { Banner, EmptyState } from '#renderer/components/ui/index.ts'
import type { AuditView, ViolationScope } from '#shared/ipc/index.ts'
import { getEngineGaps } from '#shared/policy/audit/export.ts'
import styles from './Audit.module.css'
import { describeDraftEffect, formatAuditProgress, getCombinedTotals } from './auditSummary.ts'
import { ComparisonResult } from './ComparisonResult.tsx'
import type { AuditRun } from './runs.ts'
import { Violations } from './Violations.tsx'

export interface AuditResultProps {
  readonly scope: ViolationScope
  readonly run: AuditRun | null
  /** True if the audit options have changed since the run started. */
  readonly isStale: boolean
}

/** The progress of the audit, if there is one, and the violations from all sources. */
export function AuditResult({ scope, run, isStale }: AuditResultProps): ReactNode {
  const { view = null, error = null } = run ?? {}
  const isDraft = run?.request.draft !== undefined
  if (view?.comparison)
    return <ComparisonResult context={scope.context} comparison={view.comparison} isDraft={isDraft} />
  if (view?.state === 'invalid' && isDraft) {
    const detail = `${view.error?.message ?? ''}${view.line === undefined ? '' : ` Line ${view.line}.`}`
    return <EmptyState tone="warning" title="Invalid draft" detail={detail} />
  }
  if (run !== null && view === null && isDraft && error === null) return <EmptyState title="Starting…" />
  return (
    <section className="pane" aria-label="Result">
      {run !== null && view !== null && (
        <Progress view={view} isDraft={isDraft} hasError={error !== null} endedAt={run.endedAt} />
      )}
      {isStale && (
        <Banner tone="unknown">
          The audit options have changed. Run the audit again to update these results.
        </Banner>
      )}
      {error !== null && (
        <Banner tone="bad">{`The audit’s results are not available. ${error.message}`}</Banner>
      )}
      {view?.error !== undefined && <Banner tone="bad">{`The audit failed: ${view.error.message}`}</Banner>}
      {!run?.request.compare && (
        <Violations
          scope={view === null ? scope : { ...scope, run: view.runId }}
          audit={error === null ? view : null}
          isDraft={isDraft}
          isBackground={run?.request.isBackground === true}
        />
      )}
    </section>
  )
}

const stateLabels = {
  loading: 'Loading policies and counting objects…',
  running: 'Running',
  done: 'Done',
  cancelled: 'Canceled',
  failed: 'Failed',
  invalid: '',
} as const

const timeFormat = new Intl.DateTimeFormat('en-GB', { timeStyle: 'medium' })

interface ProgressProps {
  readonly view: AuditView
  readonly isDraft: boolean
  readonly hasError: boolean
  readonly endedAt: number | null
}

function Progress({ view, isDraft, hasError, endedAt }: ProgressProps) {
  const totals = getCombinedTotals(view)
  const hasFullFindings = view.gaps.length + getEngineGaps(view.engines).length === 0 && totals.findings > 0
  const isRunning = !hasError && (view.state === 'loading' || view.state === 'running')
  return (
    <div className={styles.progress}>
      <span className="strong" role="status">
        {view.state === 'done' && view.gaps.length > 0 ? 'Incomplete' : stateLabels[view.state]}
      </span>
      {isRunning && (
        <progress
          className={styles.bar}
          aria-label="Objects evaluated"
          max={Math.max(1, view.total)}
          {...(view.state === 'running' ? { value: view.done } : {})}
        />
      )}
      {view.state !== 'loading' && (
        <span className="secondary-text tabular">
          {formatAuditProgress(view)}
          {endedAt !== null && ` · finished at ${timeFormat.format(endedAt)}`}
        </span>
      )}
      {view.state === 'done' &&
        isDraft &&
        hasFullFindings &&
        !totals.byChange.new &&
        !totals.byChange.gone && <span>{describeDraftEffect(totals)}</span>}
    </div>
  )
}
