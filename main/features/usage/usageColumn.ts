import type { Resource } from '#shared/kube/index.ts'
import type { MetricsFeed, Scope } from './metricsFeed.ts'

/** Per-row values that a table can be sorted by. */
export interface MetricWatch {
  /** Keyed by `namespace/name`. The map is immutable and is replaced on change. */
  values(): ReadonlyMap<string, number>
  close(): void
}

/** Watches the CPU or memory usage of Pods or nodes. Returns null for other kinds and columns. */
export function watchUsageColumn(
  getFeed: () => MetricsFeed,
  { group, resource }: Resource,
  namespaces: readonly string[],
  column: string,
  onChange: () => void,
): MetricWatch | null {
  const metric = column.toLowerCase()
  const isSupported = group === '' && (resource === 'pods' || resource === 'nodes')
  if (!isSupported || (metric !== 'cpu' && metric !== 'memory')) return null
  const targetNamespaces = resource === 'nodes' || namespaces.length === 0 ? [''] : namespaces
  const scopes = targetNamespaces.map((namespace): Scope => ({ kind: resource, namespace }))
  const feed = getFeed()
  const store = resource === 'pods' ? feed.pods : feed.nodes
  let cached: ReadonlyMap<string, number> | null = null
  const subscription = feed.subscribe(scopes, () => {
    cached = null
    onChange()
  })
  return {
    values: () => {
      if (cached !== null) return cached
      const values = new Map<string, number>()
      for (const [key, history] of store.histories) {
        const value = history.latest[metric]
        if (value !== null) values.set(key, value)
      }
      cached = values
      return values
    },
    close: () => subscription.close(),
  }
}
