import type { Meaning } from '#renderer/components/ui/index.ts'
import type { Finding, FindingSeverity } from '#shared/admission/findings/types.ts'
import type { FindingsView } from '#shared/ipc/index.ts'
import { type ObjectRef, refKey } from '#shared/kube/index.ts'
import { filterWords } from '#shared/text/index.ts'

export interface FindingFilter {
  readonly text: string
  /** Null matches every severity. */
  readonly severity: FindingSeverity | null
  /** An engine ID. Empty matches every engine. */
  readonly engine: string
}

export const noFilter: FindingFilter = { text: '', severity: null, engine: '' }

/** Ordered from most to least severe. */
export const severities: readonly FindingSeverity[] = ['high', 'medium', 'low', 'info']

export const severityWords: Readonly<Record<FindingSeverity, string>> = {
  high: 'High',
  medium: 'Medium',
  low: 'Low',
  info: 'Info',
}

export const severityMeanings: Readonly<Record<FindingSeverity, string>> = {
  high: 'Blocks requests or skips checks',
  medium: 'May block requests or skip checks',
  low: 'Minor risk or unclear configuration',
  info: 'For information only',
}

/** Only high and medium severities have a color. */
export function meaningOf(severity: FindingSeverity): Meaning | undefined {
  return severity === 'high' ? 'bad' : severity === 'medium' ? 'warning' : undefined
}

/** Returns the findings that match the filter, preserving their order. */
export function shownFindings(
  view: FindingsView,
  { text, severity, engine }: FindingFilter,
): readonly Finding[] {
  const words = filterWords(text)
  const own = engine === '' ? null : ownObjects(view, engine)
  return view.findings.filter(finding => {
    if (severity !== null && finding.severity !== severity) return false
    if (own !== null && !finding.objects.some(({ ref }) => own.has(keyOf(ref)))) return false
    if (words.length === 0) return true
    const searched = searchText(finding)
    return words.every(word => searched.includes(word))
  })
}

function searchText({ id, title, objects, evidence }: Finding): string {
  const named = objects.flatMap(({ kind, ref }) => [kind, ref.namespace, ref.name])
  return [id, title, ...named, ...evidence].join('\n').toLowerCase()
}

/** Omits the version, because one object can be served in several versions. */
function keyOf({ resource, namespace, name }: ObjectRef): string {
  return refKey({ resource: { ...resource, version: '' }, namespace, name })
}

function ownObjects({ engines }: FindingsView, id: string): ReadonlySet<string> {
  const objects = engines.find(engine => engine.id === id)?.objects ?? []
  return new Set(objects.map(({ ref }) => keyOf(ref)))
}

export function countsOf(findings: readonly Finding[]): Readonly<Record<FindingSeverity, number>> {
  const counts = { high: 0, medium: 0, low: 0, info: 0 }
  for (const { severity } of findings) counts[severity]++
  return counts
}

/** Describes the work in progress. Returns an empty string when all checks are done. */
export function progressInWords({ loading, trials }: FindingsView): string {
  if (loading > 0) return `Loading ${loading} more ${loading === 1 ? 'resource' : 'resources'}…`
  return trials.done < trials.wanted
    ? `Testing expressions on existing objects: ${trials.done} of ${trials.wanted}`
    : ''
}

/** Describes the data that was checked in addition to the admission configuration. */
export function lookedAtInWords({ measures, sources, trials, ...agreed }: FindingsView): string {
  const isRead = (kind: string): boolean =>
    sources.some(source => source.kind === kind && (source.state === 'live' || source.state === 'stale'))
  const parts = [
    ...(isRead('CustomResourceDefinition') ? ['CRDs'] : []),
    ...(isRead('APIService') ? ['aggregated APIs'] : []),
    'Warning events from the last hour',
    ...(measures.state === 'read' ? ['API server metrics'] : []),
    ...(trials.done > 0 ? ['expressions against existing objects'] : []),
    ...(agreed.readsSecrets || agreed.asksServers ? ['serving certificates'] : []),
  ]
  const [first = '', ...others] = parts
  const last = others.pop()
  const list = `${[first, ...others].join(', ')}${last === undefined ? '' : ` and ${last}`}`
  const missing = measures.state === 'unreadable' ? ` Metrics unavailable: ${measures.error.message}` : ''
  return `Also checked: ${list}.${missing}`
}

/** Returns one line for all forbidden kinds and one line for each other load error. */
export function unreadInWords({ sources }: FindingsView): readonly string[] {
  const unread = sources.filter(({ state }) => state === 'unreadable')
  const denied = unread.filter(({ error }) => error?.kind === 'denied').map(({ kind }) => kind)
  const others = unread
    .filter(({ error }) => error?.kind !== 'denied')
    .map(({ kind, error }) => `${kind}: ${error?.message ?? 'could not be loaded.'}`)
  return [...(denied.length > 0 ? [`No permission to list ${denied.join(', ')}.`] : []), ...new Set(others)]
}

export const subjectOf = ({ objects: [first] }: Finding): string =>
  [first?.ref.namespace, first?.ref.name].filter(Boolean).join('/')
