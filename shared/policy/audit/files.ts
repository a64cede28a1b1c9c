import { csvLine } from '#shared/printing/csv.ts'
import { counted } from '#shared/text/index.ts'
import { omittedWords } from './omitted.ts'
import { sarifLog, sarifText } from './sarif.ts'
import type {
  AuditEffect,
  AuditFinding,
  AuditRemarks,
  AuditTotals,
  EngineAudit,
  NotEvaluated,
} from './types.ts'

/** The version of the JSON export format. See docs/audit.md. */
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
/** Only in the export of the Violations table. The CLI keeps its released columns. */
const sourceColumns = ['engine', 'rule', 'source', 'time']

/**
 * Formats findings as CSV (RFC 4180). Gaps are appended as rows with the effect `incomplete`, so that they
 * stay with the file when it is shared.
 */
export function auditCsv(report: AuditReport, hasSources = false): string {
  const header = [...columns, ...(hasSources ? sourceColumns : [])]
  const row = (fields: Readonly<Record<string, unknown>>): string =>
    csvLine(header.map(column => String(fields[column] ?? '')))
  const lines = allFindings(report).map(({ object, ...finding }) => {
    const fields: Readonly<Record<string, unknown>> = {
      ...finding,
      apiVersion: object.apiVersion,
      objectKind: object.kind,
      namespace: object.namespace,
      name: object.name,
      source: finding.source ?? 'audit',
      time: timeText(finding),
    }
    return row(fields)
  })
  const gaps = [...gapsOf(report), ...engineGaps(report.engines)].map(message =>
    row({ effect: 'incomplete', message }),
  )
  return [csvLine(header), ...lines, ...gaps].join('')
}

/** An audit's results. `findings` may be truncated; see `totals.omitted`. */
export interface AuditReport extends AuditRemarks {
  readonly findings: readonly AuditFinding[]
  readonly totals: AuditTotals
}

function gapsOf({ gaps, totals }: AuditReport): readonly string[] {
  return [...gaps, ...omittedWords(totals)]
}

function allFindings({ findings, engines }: AuditReport): readonly AuditFinding[] {
  return [...findings, ...(engines?.findings ?? [])]
}

const timeText = ({ time }: Pick<AuditFinding, 'time'>): string | undefined =>
  time ? new Date(time).toISOString() : undefined

function notEvaluatedText({ kind, policy, binding, rule, objects, reason }: NotEvaluated): string {
  const name = [policy, binding, rule].filter(Boolean).join('/')
  return `${kind} ${name} was not evaluated for ${counted(objects, 'object')}. ${reason}`
}

/** Every reason why the engine results are incomplete. */
export function engineGaps(engines: EngineAudit | undefined): readonly string[] {
  if (engines === undefined) return []
  return [...engines.gaps, ...engines.notEvaluated.map(notEvaluatedText), ...omittedWords(engines.totals)]
}

export function auditJson(report: AuditReport): string {
  const { totals, assumptions, findings } = report
  const engines = report.engines && {
    ...report.engines,
    gaps: engineGaps(report.engines),
    findings: report.engines.findings.map(finding => ({ ...finding, time: timeText(finding) })),
  }
  const file = { version: auditJsonVersion, totals, gaps: gapsOf(report), assumptions, findings, engines }
  return `${JSON.stringify(file, null, 2)}\n`
}

type Level = 'error' | 'warning' | 'note'

const levels: Readonly<Record<AuditEffect, Level>> = {
  denied: 'error',
  warned: 'warning',
  audited: 'note',
  error: 'warning',
  mutated: 'note',
  called: 'note',
  unknown: 'note',
  reported: 'error',
}

export function levelOf(effect: AuditEffect): Level {
  return levels[effect]
}

/** Formats findings as SARIF 2.1.0. */
export function auditSarif(report: AuditReport, toolVersion: string): string {
  const { assumptions, engines, countsEngines = false } = report
  const rules = new Map<string, number>()
  const results = allFindings(report).map(finding => {
    const ruleId = `${finding.kind}/${finding.policy}`
    const ruleIndex = rules.get(ruleId) ?? rules.size
    rules.set(ruleId, ruleIndex)
    const { object, message, effect, change, binding, engine, rule, source } = finding
    const name = [object.apiVersion, object.kind, object.namespace, object.name]
      .filter(part => part !== '')
      .join('/')
    return {
      ruleId,
      ruleIndex,
      level: engine === undefined || countsEngines ? levelOf(effect) : 'note',
      message: { text: sarifText(message) },
      ...(change === undefined ? {} : { baselineState: baselineStates[change] }),
      locations: [{ logicalLocations: [{ name: object.name, fullyQualifiedName: name, kind: 'resource' }] }],
      properties: { effect, binding, engine, rule, source },
    }
  })
  return sarifLog({
    toolVersion,
    rules: [...rules.keys()].map(id => ({ id, name: id })),
    results,
    gaps: [...gapsOf(report), ...(countsEngines ? engineGaps(engines) : [])],
    notes: [...assumptions, ...(countsEngines ? [] : engineGaps(engines))],
  })
}

const baselineStates = { new: 'new', gone: 'absent', same: 'unchanged' } as const
