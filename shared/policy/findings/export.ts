import { checkTexts } from '#shared/admission/findings/texts/index.ts'
import type { Finding, FindingSeverity } from '#shared/admission/findings/types.ts'
import { apiVersionOf, getSourceGaps } from '#shared/kube/index.ts'
import type { TextTable } from '#shared/printing/csv.ts'
import type { CheckReport, CheckResult, FilePosition, ResultObject } from '#shared/printing/results.ts'
import { pluralize } from '#shared/text/index.ts'
import { areFindingsSettled, type ExtraFindings, type FindingsView, mergeFindings } from './view.ts'

/** The version of the JSON export format. See docs/reference/output.md. */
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
export function getFindingsGaps({
  sources,
  pendingCount,
  sampleRuns,
  webhookGaps = [],
}: FindingsView): readonly FindingsGap[] {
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
  return [...sourceGaps, ...[...webhookGaps, ...timeouts].map(message => ({ kind: '', message }))]
}

/** The findings of the admission checks and of the CRD scan, for CSV and reports. */
export function toFindingsTable(admission: FindingsView, scan: ExtraFindings): Required<TextTable> {
  const view = mergeFindings(admission, scan)
  const { findings, omitted, sources, engineGaps = [], webhookGaps = [] } = view
  const rows = findings.map(({ severity, title, id, objects, evidence, fix }) => {
    const names = objects.map(({ kind, ref }) => `${kind} ${ref.namespace && `${ref.namespace}/`}${ref.name}`)
    return [severity, title, id, [...new Set(names)].join(', '), evidence.join(' '), fix.description]
  })
  return {
    rows: [['Severity', 'Finding', 'Check', 'Objects', 'Evidence', 'Fix'], ...rows],
    notes: admission.notes,
    gaps: [
      ...[getSourceGaps(sources), engineGaps, webhookGaps, scan.notes].flat(),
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

const severityStatuses: Readonly<Record<FindingSeverity, Pick<CheckResult, 'level' | 'label'>>> = {
  high: { level: 'error', label: 'High' },
  medium: { level: 'warning', label: 'Medium' },
  low: { level: 'note', label: 'Low' },
  info: { level: 'note', label: 'Info' },
}

export function toFindingsCheckReport(
  view: FindingsView,
  locate: (object: ResultObject) => FilePosition | undefined,
): CheckReport {
  const { findings, omitted, notes } = view
  const results = findings.map((finding): CheckResult => {
    const { title, description, impact, fix, severity } = checkTexts[finding.id]
    const [first, ...related] = finding.objects.map(({ kind, ref: { resource, namespace, name }, field }) => {
      const object = { apiVersion: apiVersionOf(resource), kind, namespace, name, field }
      return { object, position: locate(object) }
    })
    if (first === undefined) throw new Error(`the finding ${finding.key} has no object`)
    const { level } = severityStatuses[severity]
    return {
      ...first,
      ...severityStatuses[finding.severity],
      rule: finding.id,
      ruleHelp: { title, description: `${description} ${impact}`, fix, level },
      message: `${finding.title}. ${finding.evidence.join(' ')}`,
      related,
      sarif: {
        partialFingerprints: { gatehouseKey: finding.key },
        properties: { severity: finding.severity, fix: finding.fix.description, docs: finding.docs },
      },
    }
  })
  const omissions = omitted > 0 ? [`${omitted} more findings of equal or lower severity are omitted.`] : []
  return {
    summary: `Admission configuration: ${pluralize(findings.length + omitted, 'finding')}`,
    results,
    gaps: getFindingsGaps(view).map(({ message }) => message),
    skipped: [...omissions, ...notes],
    assumptions: [],
  }
}
