import { checkTexts } from '#shared/admission/findings/texts/index.ts'
import type { Finding, FindingObject, FindingSeverity } from '#shared/admission/findings/types.ts'
import { getSourceGaps } from '#shared/kube/index.ts'
import { escapeSarifText, formatSarif } from '#shared/policy/audit/sarif.ts'
import type { TextTable } from '#shared/printing/csv.ts'
import { areFindingsSettled, type ExtraFindings, type FindingsView, mergeFindings } from './view.ts'

/** The version of the JSON export format. See docs/findings.md. */
const findingsJsonVersion = 1

/** Data that could not be loaded. */
export interface FindingsGap {
  /** The affected kind. Empty if the gap is not about one kind. */
  readonly kind: string
  readonly message: string
}

/**
 * Lists what could not be checked, so that missing findings are not mistaken for a clean result. `sampleRuns` is
 * the progress of testing expressions against existing objects.
 */
export function getFindingsGaps({ sources, pendingCount, sampleRuns }: FindingsView): readonly FindingsGap[] {
  const sourceGaps = sources.flatMap(({ kind, state, error }): readonly FindingsGap[] => {
    if (state === 'unreadable') return [{ kind, message: error?.message ?? `Could not load ${kind}.` }]
    return state === 'loading' ? [{ kind, message: `Timed out loading ${kind}.` }] : []
  })
  const timeouts = [
    ...(pendingCount > 0 ? [`Timed out waiting for data (pending requests: ${pendingCount}).`] : []),
    ...(sampleRuns.done < sampleRuns.total
      ? [`Timed out testing the expressions of ${sampleRuns.total - sampleRuns.done} policies and webhooks.`]
      : []),
  ]
  return [...sourceGaps, ...timeouts.map(message => ({ kind: '', message }))]
}

/** The findings of the admission checks and of the CRD scan, for CSV and reports. */
export function toFindingsTable(admission: FindingsView, scan: ExtraFindings): Required<TextTable> {
  const view = mergeFindings(admission, scan)
  const { findings, omitted, sources, engineGaps = [] } = view
  const rows = findings.map(({ severity, title, id, objects, evidence, fix }) => {
    const names = objects.map(({ kind, ref }) => `${kind} ${ref.namespace && `${ref.namespace}/`}${ref.name}`)
    return [severity, title, id, [...new Set(names)].join(', '), evidence.join(' '), fix.description]
  })
  return {
    rows: [['Severity', 'Finding', 'Check', 'Objects', 'Evidence', 'Fix'], ...rows],
    notes: admission.notes,
    gaps: [
      ...[getSourceGaps(sources), engineGaps, scan.notes].flat(),
      ...(areFindingsSettled(view) ? [] : ['Some checks did not finish.']),
      ...(omitted > 0 ? [`${omitted} more findings of equal or lower severity are omitted.`] : []),
    ],
  }
}

/** Keeps the field names and order of the released JSON format. */
function findingToJson({ impact, fix, docs, ...rest }: Finding): object {
  return { ...rest, why: impact, fix: { words: fix.description, diff: fix.diff }, docs }
}

export function formatFindingsJson(view: FindingsView): string {
  const { omitted, notes } = view
  const findings = view.findings.map(findingToJson)
  const report = { version: findingsJsonVersion, findings, omitted, gaps: getFindingsGaps(view), notes }
  return `${JSON.stringify(report, null, 2)}\n`
}

const sarifLevels: Readonly<Record<FindingSeverity, 'error' | 'warning' | 'note'>> = {
  high: 'error',
  medium: 'warning',
  low: 'note',
  info: 'note',
}

/** Formats findings as SARIF 2.1.0. */
export function formatFindingsSarif(view: FindingsView, toolVersion: string): string {
  const { findings, omitted, notes } = view
  const ids = [...new Set(findings.map(({ id }) => id))]
  const rules = ids.map(id => {
    const { title, description, impact, fix, severity } = checkTexts[id]
    return {
      id,
      name: id,
      shortDescription: { text: title },
      fullDescription: { text: `${description} ${impact}` },
      help: { text: fix },
      defaultConfiguration: { level: sarifLevels[severity] },
    }
  })
  const results = findings.map(finding => ({
    ruleId: finding.id,
    ruleIndex: ids.indexOf(finding.id),
    level: sarifLevels[finding.severity],
    message: { text: escapeSarifText(`${finding.title}. ${finding.evidence.join(' ')}`) },
    locations: finding.objects.map(object => ({
      logicalLocations: [
        { name: object.ref.name, fullyQualifiedName: qualifiedName(object), kind: 'resource' },
      ],
    })),
    partialFingerprints: { gatehouseKey: finding.key },
    properties: { severity: finding.severity, fix: finding.fix.description, docs: finding.docs },
  }))
  const gaps = getFindingsGaps(view).map(({ message }) => message)
  const truncationNotes =
    omitted > 0 ? [`${omitted} more findings of equal or lower severity are omitted.`] : []
  return formatSarif({ toolVersion, rules, results, gaps, notes: [...truncationNotes, ...notes] })
}

function qualifiedName({ kind, ref, field }: FindingObject): string {
  const parts = [ref.resource.group, ref.resource.version, kind, ref.namespace, ref.name, field ?? '']
  return parts.filter(part => part !== '').join('/')
}
