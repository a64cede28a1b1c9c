import { csvLine } from '#shared/printing/csv.ts'
import type { CheckReport, CheckResult, FilePosition, ResultLevel } from '#shared/printing/results.ts'
import { formatSarif } from '#shared/printing/sarif.ts'
import { pluralize } from '#shared/text/index.ts'
import { describeOmittedFindings } from './omitted.ts'
import type {
  AuditCaveats,
  AuditEffect,
  AuditFinding,
  AuditTotals,
  EngineAudit,
  UnevaluatedRule,
} from './types.ts'

/** The version of the JSON export format. See docs/reference/output.md. */
export const auditJsonVersion = 1

const columns = [
  'change',
  'effect',
  'kind',
  'policy',
  'binding',
  'param',
  'webhook',
  'message',
  'field',
  'apiVersion',
  'objectKind',
  'namespace',
  'name',
] as const
/** Extra columns for the Violations table export. The CLI omits them to keep its format stable. */
const sourceColumns = ['engine', 'rule', 'source', 'time']

/**
 * Formats findings as CSV (RFC 4180). Each gap (a reason why the audit is incomplete) is appended as a row
 * with the effect `incomplete`, so that readers of the file see it.
 */
export function formatAuditCsv(report: AuditReport, includeSources = false): string {
  const header = [...columns, ...(includeSources ? sourceColumns : [])]
  const formatRow = (fields: Readonly<Record<string, unknown>>): string =>
    csvLine(header.map(column => String(fields[column] ?? '')))
  const lines = allFindings(report).map(({ object, ...finding }) => {
    const fields: Readonly<Record<string, unknown>> = {
      ...finding,
      apiVersion: object.apiVersion,
      objectKind: object.kind,
      namespace: object.namespace,
      name: object.name,
      source: finding.source ?? 'audit',
      time: formatTime(finding),
    }
    return formatRow(fields)
  })
  const gaps = [...collectGaps(report), ...getEngineGaps(report.engines)].map(message =>
    formatRow({ effect: 'incomplete', message }),
  )
  return [csvLine(header), ...lines, ...gaps].join('')
}

/** An audit's results. `findings` may be truncated; see `totals.omitted`. */
export interface AuditReport extends AuditCaveats {
  readonly findings: readonly AuditFinding[]
  readonly totals: AuditTotals
}

function collectGaps({ gaps, totals }: AuditReport): readonly string[] {
  return [...gaps, ...describeOmittedFindings(totals)]
}

function allFindings({ findings, engines }: AuditReport): readonly AuditFinding[] {
  return [...findings, ...(engines?.findings ?? [])]
}

const formatTime = ({ time }: Pick<AuditFinding, 'time'>): string | undefined =>
  time ? new Date(time).toISOString() : undefined

function formatNotEvaluated({ kind, policy, binding, rule, objects, reason }: UnevaluatedRule): string {
  const name = [policy, binding, rule].filter(Boolean).join('/')
  return `${kind} ${name} was not evaluated for ${pluralize(objects, 'object')}. ${reason}`
}

/** Returns the reasons why the Kyverno and Gatekeeper results are incomplete. */
export function getEngineGaps(engines: EngineAudit | undefined): readonly string[] {
  if (engines === undefined) return []
  return [
    ...engines.gaps,
    ...engines.notEvaluated.map(formatNotEvaluated),
    ...describeOmittedFindings(engines.totals),
  ]
}

export function formatAuditJson(report: AuditReport): string {
  const { totals, assumptions, findings } = report
  const engines = report.engines && {
    ...report.engines,
    gaps: getEngineGaps(report.engines),
    findings: report.engines.findings.map(finding => ({ ...finding, time: formatTime(finding) })),
  }
  const file = {
    version: auditJsonVersion,
    totals,
    gaps: collectGaps(report),
    assumptions,
    findings,
    engines,
  }
  return `${JSON.stringify(file, null, 2)}\n`
}

const effectStatuses: Readonly<Record<AuditEffect, Pick<CheckResult, 'level' | 'label'>>> = {
  denied: { level: 'error', label: 'Denied' },
  warned: { level: 'warning', label: 'Warning' },
  audited: { level: 'note', label: 'Audited' },
  error: { level: 'warning', label: 'Error ignored' },
  mutated: { level: 'note', label: 'Mutated' },
  called: { level: 'note', label: 'Webhook called' },
  unknown: { level: 'note', label: 'Unknown' },
  reported: { level: 'error', label: 'Failed' },
}

export function toResultLevel(effect: AuditEffect): ResultLevel {
  return effectStatuses[effect].level
}

const baselineStates = { new: 'new', gone: 'absent', same: 'unchanged' } as const
const changeSuffixes = { new: ' (new)', gone: ' (resolved)', same: '' } as const

/** Resolved findings are notes. So are Kyverno and Gatekeeper findings without `countEngines`. */
export function toAuditCheckReport(
  report: AuditReport,
  locate?: (finding: AuditFinding) => FilePosition | undefined,
): CheckReport {
  const { totals, assumptions, engines, countEngines = false } = report
  const results = allFindings(report).map((finding): CheckResult => {
    const { kind, policy, object, message, effect, change, binding, engine, rule, source } = finding
    const { level, label } = effectStatuses[effect]
    return {
      rule: `${kind}/${policy}`,
      level: change !== 'gone' && (engine === undefined || countEngines) ? level : 'note',
      label: `${label}${changeSuffixes[change ?? 'same']}`,
      message,
      object,
      position: locate?.(finding),
      sarif: {
        baselineState: change && baselineStates[change],
        properties: { effect, binding, engine, rule, source },
      },
    }
  })
  return {
    summary: `Audit: ${pluralize(totals.findings + (engines?.totals.findings ?? 0), 'finding')}`,
    results,
    gaps: [...collectGaps(report), ...(countEngines ? getEngineGaps(engines) : [])],
    skipped: countEngines ? [] : getEngineGaps(engines),
    assumptions,
  }
}

export function formatAuditSarif(report: AuditReport, toolVersion: string): string {
  return formatSarif(toAuditCheckReport(report), toolVersion)
}
