import type { HistoryRange } from '#shared/ipc/index.ts'
import { kindInfoForResource } from '#shared/kinds/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'

/** Duration and step in seconds. Each range has 240 steps, enough for any chart. */
const ranges: Readonly<Record<HistoryRange, { readonly seconds: number; readonly step: number }>> = {
  '1h': { seconds: 3600, step: 15 },
  '6h': { seconds: 21_600, step: 90 },
  '24h': { seconds: 86_400, step: 360 },
  '7d': { seconds: 604_800, step: 2520 },
}

/** PromQL for an object's CPU in cores and memory in bytes. */
export interface Queries {
  readonly cpu: string
  readonly memory: string
  /** The label to group by, or empty for a single series. */
  readonly groupBy: 'container' | ''
}

export function getTimeRange(range: HistoryRange, nowMs: number) {
  const { seconds, step } = ranges[range]
  const end = Math.floor(nowMs / 1000 / step) * step
  return { start: end - seconds, end, step }
}

/** Covers four typical 30-second scrapes, or one step if that is longer. */
function getRateWindow(range: HistoryRange): string {
  return `${Math.max(120, ranges[range].step)}s`
}

/**
 * Builds cAdvisor queries, or returns null for a kind without Pods. A workload's Pods are matched by name
 * pattern, because past owner references are not available.
 */
export function buildQueries(ref: ObjectRef, range: HistoryRange): Queries | null {
  const { resource, namespace, name } = ref
  if (resource.group === '' && resource.resource === 'nodes') return buildNodeQueries(name, range)
  if (resource.group === '' && resource.resource === 'namespaces')
    return buildContainerQueries([`namespace=${quote(name)}`], '', range)
  const podMatcher = buildPodMatcher(resource, name)
  if (podMatcher === null) return null
  return buildContainerQueries([`namespace=${quote(namespace)}`, podMatcher], 'container', range)
}

function buildContainerQueries(
  matchers: readonly string[],
  groupBy: Queries['groupBy'],
  range: HistoryRange,
): Queries {
  const selector = `{${[...matchers, 'container!=""', 'container!="POD"'].join(',')}}`
  const sum = groupBy === '' ? 'sum' : `sum by (${groupBy})`
  return {
    cpu: `${sum} (rate(container_cpu_usage_seconds_total${selector}[${getRateWindow(range)}]))`,
    memory: `${sum} (container_memory_working_set_bytes${selector})`,
    groupBy,
  }
}

/** Scrape configs use different labels for the node, so use the first that matches. */
function buildNodeQueries(name: string, range: HistoryRange): Queries {
  const withAnyNodeLabel = (query: (label: string) => string): string =>
    ['node', 'instance', 'kubernetes_io_hostname'].map(label => `sum (${query(label)})`).join(' or ')
  const selector = (label: string): string => `{id="/",${label}=${quote(name)}}`
  return {
    cpu: withAnyNodeLabel(
      label => `rate(container_cpu_usage_seconds_total${selector(label)}[${getRateWindow(range)}])`,
    ),
    memory: withAnyNodeLabel(label => `container_memory_working_set_bytes${selector(label)}`),
    groupBy: '',
  }
}

function buildPodMatcher(resource: ObjectRef['resource'], name: string): string | null {
  if (resource.resource === 'pods') return `pod=${quote(name)}`
  const suffix = kindInfoForResource(resource)?.podNameSuffix
  return suffix === undefined ? null : `pod=~${quote(`${escapeRegExp(name)}${suffix}`)}`
}

function quote(text: string): string {
  return `"${text.replace(/[\\"]/g, '\\$&').replaceAll('\n', '\\n')}"`
}

function escapeRegExp(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')
}
