import type { HistoryRange } from '#shared/ipc/index.ts'
import { resourceInfo } from '#shared/kinds/index.ts'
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
  readonly by: 'container' | ''
}

export function timesOf(range: HistoryRange, now: number) {
  const { seconds, step } = ranges[range]
  const end = Math.floor(now / 1000 / step) * step
  return { start: end - seconds, end, step }
}

/** Covers four typical 30-second scrapes, or one step if that is longer. */
function windowOf(range: HistoryRange): string {
  return `${Math.max(120, ranges[range].step)}s`
}

/**
 * Builds cAdvisor queries, or returns null for a kind without Pods. A workload's Pods are matched by name
 * pattern, because past owner references are not available.
 */
export function queriesOf(ref: ObjectRef, range: HistoryRange): Queries | null {
  const { resource, namespace, name } = ref
  if (resource.group === '' && resource.resource === 'nodes') return nodeQueries(name, range)
  if (resource.group === '' && resource.resource === 'namespaces')
    return containerQueries([`namespace=${quoted(name)}`], '', range)
  const pods = podNames(resource, name)
  if (pods === null) return null
  return containerQueries([`namespace=${quoted(namespace)}`, pods], 'container', range)
}

function containerQueries(labels: readonly string[], by: Queries['by'], range: HistoryRange): Queries {
  const selector = `{${[...labels, 'container!=""', 'container!="POD"'].join(',')}}`
  const sum = by === '' ? 'sum' : `sum by (${by})`
  return {
    cpu: `${sum} (rate(container_cpu_usage_seconds_total${selector}[${windowOf(range)}]))`,
    memory: `${sum} (container_memory_working_set_bytes${selector})`,
    by,
  }
}

/** Scrape configs use different labels for the node, so use the first that matches. */
function nodeQueries(name: string, range: HistoryRange): Queries {
  const either = (query: (label: string) => string): string =>
    ['node', 'instance', 'kubernetes_io_hostname'].map(label => `sum (${query(label)})`).join(' or ')
  const selector = (label: string): string => `{id="/",${label}=${quoted(name)}}`
  return {
    cpu: either(label => `rate(container_cpu_usage_seconds_total${selector(label)}[${windowOf(range)}])`),
    memory: either(label => `container_memory_working_set_bytes${selector(label)}`),
    by: '',
  }
}

function podNames(resource: ObjectRef['resource'], name: string): string | null {
  if (resource.resource === 'pods') return `pod=${quoted(name)}`
  const end = resourceInfo(resource)?.podNameSuffix
  return end === undefined ? null : `pod=~${quoted(`${escaped(name)}${end}`)}`
}

function quoted(text: string): string {
  return `"${text.replace(/[\\"]/g, '\\$&').replaceAll('\n', '\\n')}"`
}

function escaped(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')
}
