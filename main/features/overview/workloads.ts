import { defineSummaryStore, type KindWatch, type SummaryStore } from '#main/cluster/live/index.ts'
import type { StoreFactory } from '#main/cluster/watch/index.ts'
import type { KindCounts, StateCount } from '#shared/ipc/index.ts'
import {
  type HealthState,
  healthTone,
  type KindInfo,
  needsObjectForHealth,
  rowHealthOf,
} from '#shared/kinds/index.ts'
import { buildColumnFilter } from './filters.ts'

/** Stores one string for each object: its health state, a space, and its STATUS cell if the kind has one. */
export function createHealthStoreFactory(info: KindInfo): StoreFactory<SummaryStore<string>> {
  return defineSummaryStore(needsObjectForHealth(info) ? 'objects' : 'table', (item, getCell) => {
    return `${rowHealthOf(info, item, getCell)?.state ?? 'none'} ${getCell('status')}`
  })
}

function toTally(healthKey: string, count: number, { kind, idleLabel = '' }: KindInfo): StateCount {
  const state = healthKey.slice(0, healthKey.indexOf(' ')) as HealthState | 'none'
  const status = healthKey.slice(state.length + 1)
  const tone = healthTone(state === 'none' ? null : state)
  if (status === '')
    return { state: state === 'none' ? idleLabel : state, count, tone, filter: `is:${state}` }
  const filter = buildColumnFilter('status', status)
  const label = healthKey === 'progressing Running' && kind === 'Pod' ? 'Running, not ready' : status
  return { state: label, count, tone, filter: filter && `${filter} is:${state}` }
}

const severityOrder = { bad: 0, warning: 1, unknown: 2, good: 3, none: 4 } as const
/** Clusters can report arbitrary statuses. Those beyond this limit are grouped as "other". */
const maxStates = 24

/** Counts a kind's objects by state, worst first. */
export function countByState(
  watch: KindWatch<string>,
  kind: KindInfo,
  namespaces: readonly string[],
): KindCounts {
  const counts = [...(namespaces.length === 0 ? watch.counts : countIn(watch, new Set(namespaces)))]
  return {
    source: watch.getStatusIn(namespaces),
    total: counts.reduce((sum, [, count]) => sum + count, 0),
    stateCounts: sortBySeverity(counts.map(([healthKey, count]) => toTally(healthKey, count, kind))),
  }
}

function countIn(
  { stores }: KindWatch<string>,
  namespaces: ReadonlySet<string>,
): ReadonlyMap<string, number> {
  const counts = new Map<string, number>()
  for (const { summaries } of stores)
    for (const [key, healthKey] of summaries)
      if (namespaces.has(key.slice(0, key.indexOf('/'))))
        counts.set(healthKey, (counts.get(healthKey) ?? 0) + 1)
  return counts
}

export function sortBySeverity(tallies: readonly StateCount[]): readonly StateCount[] {
  const sorted = [...tallies].sort(
    (a, b) =>
      severityOrder[a.tone ?? 'none'] - severityOrder[b.tone ?? 'none'] ||
      b.count - a.count ||
      (a.state < b.state ? -1 : 1),
  )
  const rest = sorted.slice(maxStates)
  if (rest.length === 0) return sorted
  const count = rest.reduce((sum, tally) => sum + tally.count, 0)
  return [...sorted.slice(0, maxStates), { state: 'other', tone: 'unknown', count, filter: null }]
}
