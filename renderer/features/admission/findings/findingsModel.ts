import type { Tone } from '#renderer/components/ui/index.ts'
import type { Finding, FindingSeverity } from '#shared/admission/findings/types.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import type { FindingsView } from '#shared/ipc/index.ts'
import { toObjectKey } from '#shared/kube/index.ts'
import { splitFilterTerms } from '#shared/text/index.ts'

export interface FindingFilter {
  readonly text: string
  /** Null matches every severity. */
  readonly severity: FindingSeverity | null
  /** A policy engine ID. Empty matches every engine. */
  readonly engine: string
}

export const noFilter: FindingFilter = { text: '', severity: null, engine: '' }

export const severityLabels: Readonly<Record<FindingSeverity, string>> = {
  high: 'High',
  medium: 'Medium',
  low: 'Low',
  info: 'Info',
}

export const severityDescriptions: Readonly<Record<FindingSeverity, string>> = {
  high: 'Blocks requests or skips checks',
  medium: 'May block requests or skip checks',
  low: 'Minor risk or unclear configuration',
  info: 'For information only',
}

/** Only high and medium severities have a color. */
export function getSeverityTone(severity: FindingSeverity): Tone | undefined {
  return severity === 'high' ? 'bad' : severity === 'medium' ? 'warning' : undefined
}

/** Returns the findings that match the filter, preserving their order. */
export function filterFindings(
  view: FindingsView,
  { text, severity, engine }: FindingFilter,
): readonly Finding[] {
  const terms = splitFilterTerms(text)
  const engineKeys = engine === '' ? null : getEngineObjectKeys(view, engine)
  return view.findings.filter(finding => {
    if (severity !== null && finding.severity !== severity) return false
    if (engineKeys !== null && !finding.objects.some(({ ref }) => engineKeys.has(toObjectKey(ref))))
      return false
    if (terms.length === 0) return true
    const haystack = toSearchText(finding)
    return terms.every(term => haystack.includes(term))
  })
}

function toSearchText({ id, title, objects, evidence }: Finding): string {
  const objectTerms = objects.flatMap(({ kind, ref }) => [kind, ref.namespace, ref.name])
  return [id, title, ...objectTerms, ...evidence].join('\n').toLowerCase()
}

function getEngineObjectKeys({ engines }: FindingsView, id: string): ReadonlySet<string> {
  const objects = engines.find(engine => engine.id === id)?.objects ?? []
  return new Set(objects.map(({ ref }) => toObjectKey(ref)))
}

export function countBySeverity(findings: readonly Finding[]): Readonly<Record<FindingSeverity, number>> {
  const counts = { high: 0, medium: 0, low: 0, info: 0 }
  for (const { severity } of findings) counts[severity]++
  return counts
}

/** Describes the work in progress. Returns an empty string when all checks are done. */
export function formatProgress({ pendingCount, sampleRuns }: FindingsView): string {
  if (pendingCount > 0)
    return `Loading ${pendingCount} more ${pendingCount === 1 ? 'resource' : 'resources'}…`
  return sampleRuns.done < sampleRuns.total
    ? `Testing expressions on existing objects: ${sampleRuns.done} of ${sampleRuns.total}`
    : ''
}

/** Describes the data that was checked in addition to the admission configuration. */
export function formatExtraChecks({ metrics, sources, sampleRuns, ...options }: FindingsView): string {
  const isLoaded = (kind: string): boolean =>
    sources.some(source => source.kind === kind && (source.state === 'live' || source.state === 'stale'))
  const parts = [
    ...(isLoaded('CustomResourceDefinition') ? ['CRDs'] : []),
    ...(isLoaded('APIService') ? ['aggregated APIs'] : []),
    'Warning events from the last hour',
    ...(metrics.state === 'read' ? ['API server metrics'] : []),
    ...(sampleRuns.done > 0 ? ['expressions against existing objects'] : []),
    ...(options.readSecrets || options.probeServers ? ['serving certificates'] : []),
  ]
  const list = formatNameList(parts, Infinity)
  const metricsError = metrics.state === 'unreadable' ? ` Metrics unavailable: ${metrics.error.message}` : ''
  return `Also checked: ${list}.${metricsError}`
}

/** Returns one line for all forbidden kinds and one line for each other load error. */
export function formatLoadErrors({ sources }: FindingsView): readonly string[] {
  const unreadable = sources.filter(({ state }) => state === 'unreadable')
  const forbidden = unreadable.filter(({ error }) => error?.kind === 'denied').map(({ kind }) => kind)
  const others = unreadable
    .filter(({ error }) => error?.kind !== 'denied')
    .map(({ kind, error }) => `${kind}: ${error?.message ?? 'could not be loaded.'}`)
  return [
    ...(forbidden.length > 0 ? [`No permission to list ${forbidden.join(', ')}.`] : []),
    ...new Set(others),
  ]
}

export const getFindingTargetName = ({ objects: [first] }: Finding): string =>
  [first?.ref.namespace, first?.ref.name].filter(Boolean).join('/')
