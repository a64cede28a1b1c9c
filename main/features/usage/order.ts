import type { Resource } from '#shared/kube/index.ts'
import type { MetricsFeed, Scope } from './metricsFeed.ts'

/** Per-row values that a table can be sorted by. */
export interface FollowedNumbers {
  /** Keyed by `namespace/name`. The map is immutable and is replaced on change. */
  values(): ReadonlyMap<string, number>
  close(): void
}

/** Watches the CPU or memory usage of Pods or nodes. Returns null for other kinds and columns. */
export function followUse(
  feed: () => MetricsFeed,
  { group, resource }: Resource,
  namespaces: readonly string[],
  column: string,
  changed: () => void,
): FollowedNumbers | null {
  const name = column.toLowerCase()
  const isKnown = group === '' && (resource === 'pods' || resource === 'nodes')
  if (!isKnown || (name !== 'cpu' && name !== 'memory')) return null
  const spaces = resource === 'nodes' || namespaces.length === 0 ? [''] : namespaces
  const scopes = spaces.map((namespace): Scope => ({ kind: resource, namespace }))
  const followed = feed()
  const items = resource === 'pods' ? followed.pods : followed.nodes
  let cached: ReadonlyMap<string, number> | null = null
  const look = followed.look(scopes, () => {
    cached = null
    changed()
  })
  return {
    values: () => {
      if (cached !== null) return cached
      const values = new Map<string, number>()
      for (const [key, measured] of items.items) {
        const value = measured.latest[name]
        if (value !== null) values.set(key, value)
      }
      cached = values
      return values
    },
    close: () => look.close(),
  }
}
