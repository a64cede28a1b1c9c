/** Policy engine and report results for `gatehouse audit`. */

import { waitForSettled } from '#main/cluster/live/index.ts'
import {
  type AuditSession,
  filterByScope,
  mergeResults,
  type ReportsState,
  ReportWatcher,
} from '#main/features/admission/index.ts'
import type { ViolationScope } from '#shared/ipc/index.ts'
import { formatTruncationNotice } from '#shared/policy/audit/labels.ts'
import { AuditCounter, mergeTotals } from '#shared/policy/audit/tally.ts'
import type { AuditGroup, EngineReport } from '#shared/policy/audit/types.ts'
import type { OpenedSource } from './session.ts'

export interface EngineResults {
  readonly report: EngineReport
  readonly groups: readonly AuditGroup[]
  readonly omittedGroupCount: number
}

const maxGroups = 100
const noReports: ReportsState = { isLoading: false, hasReports: false, gaps: [], reported: [] }

function loadReports({ api, engine, signal }: OpenedSource): Promise<ReportsState> {
  const openStream = (onChange: () => void) => {
    const reports = new ReportWatcher({ api, watches: engine.watches, onChange })
    return { nextValue: () => reports.state(), close: () => reports.close() }
  }
  return waitForSettled(openStream, ({ isLoading }) => !isLoading, signal)
}

/**
 * Merges locally evaluated Kyverno and Gatekeeper results with those that the cluster reports. Returns null
 * if the cluster has no policy engine and no reports.
 */
export async function loadEngineResults(
  source: OpenedSource,
  session: AuditSession,
  scope: Omit<ViolationScope, 'context'>,
): Promise<EngineResults | null> {
  const { engines } = session.view()
  const { isLoading, hasReports, gaps, reported } = session.hasDraft ? noReports : await loadReports(source)
  if (engines === undefined && !hasReports && gaps.length === 0) return null
  const auditFindings = await session.findings()
  const { rows, truncations } = filterByScope(mergeResults(auditFindings, [], reported), scope)
  const localFindings = auditFindings.filter(({ engine }) => engine !== undefined)
  const counter = new AuditCounter()
  const reportedFindings = rows.filter(({ source }) => source !== undefined)
  counter.add(reportedFindings, 0, 0) // Reports add no object or evaluation counts.
  const findings = [...localFindings, ...counter.findings]
  const totals = engines === undefined ? counter.totals : mergeTotals(engines.totals, counter.totals)
  counter.add(localFindings, 0, 0) // Only for grouping: `engines.totals` already counts these.
  const { groups, omittedGroupCount } = counter.groups(maxGroups)
  const report = {
    policies: engines?.policies ?? 0,
    totals,
    notEvaluated: engines?.notEvaluated ?? [],
    gaps: [
      ...(engines?.gaps ?? []),
      ...gaps,
      ...(isLoading ? ['Timed out loading reports.'] : []),
      // Gatekeeper's totals span all namespaces, so omit them when filtering by namespace.
      ...(scope.namespaces?.length ? [] : truncations.map(formatTruncationNotice)),
    ],
    findings,
  }
  return { report, groups, omittedGroupCount }
}
