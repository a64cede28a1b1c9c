import { useEffect, useState } from 'react'
import { useIsRecentlyVisible } from '#renderer/components/charts/useVisibleStream.ts'
import { column, type DisplayColumn } from '#renderer/components/table/index.ts'
import { useLatest } from '#renderer/components/ui/index.ts'
import { useIsViewActive } from '#renderer/platform/live/index.ts'
import type { Column, MetricsState } from '#shared/ipc/index.ts'
import type { ContextId, Resource } from '#shared/kube/index.ts'
import { RowUsageStore, type UsageKind } from './RowUsageStore.ts'

export interface ListUsage {
  /** Null if the kind has no usage metrics or the view is hidden. */
  readonly store: RowUsageStore | null
  /** True once any metrics have loaded. */
  readonly hasUsage: boolean
  /** The metrics state of each context. */
  readonly metrics: readonly MetricsState[]
}

/** The usage columns offered in the column chooser. */
export const usageColumns: readonly Column[] = [
  column('CPU', 'number', 'CPU usage, relative to the limit or request'),
  column('Memory', 'number', 'Memory usage, relative to the limit or request'),
]

/** Loads CPU and memory usage for Pod and Node lists while the view is visible. */
export function useListUsage(
  contexts: readonly ContextId[],
  { group, resource }: Resource,
  namespaces: readonly string[],
): ListUsage {
  const kind: UsageKind | null =
    group === '' && (resource === 'pods' || resource === 'nodes') ? resource : null
  const isVisible = useIsRecentlyVisible()
  const isActive = useIsViewActive()
  const key = kind !== null && isVisible ? JSON.stringify([contexts, kind, namespaces]) : null
  const [keyedStore, setKeyedStore] = useState<{
    readonly key: string
    readonly store: RowUsageStore
  } | null>(null)
  const [metrics, setMetrics] = useState<readonly MetricsState[]>([])
  const latestScope = useLatest({ contexts, namespaces })
  useEffect(() => {
    if (key === null || kind === null) return
    const store = new RowUsageStore({ ...latestScope.current, kind }, setMetrics)
    setKeyedStore({ key, store })
    return () => {
      store.close()
      setKeyedStore(null)
    }
  }, [key, kind])
  const store = keyedStore?.key === key ? keyedStore.store : null
  useEffect(() => store?.setBackground(!isActive), [store, isActive])
  return { store, hasUsage: metrics.some(({ sampledAt }) => sampledAt > 0), metrics }
}

/** Inserts the visible usage columns before the Age column. */
export function withUsageColumns(
  columns: readonly DisplayColumn[],
  hasUsage: boolean,
  hiddenNames: readonly string[],
): readonly DisplayColumn[] {
  const names = new Set(columns.map(({ name }) => name))
  const added = usageColumns
    .filter(({ name }) => hasUsage && !hiddenNames.includes(name) && !names.has(name))
    .map(({ name, description }): DisplayColumn => ({ type: 'metric', name, description }))
  if (added.length === 0) return columns
  const ageIndex = columns.findIndex(({ name }) => name === 'Age')
  return columns.toSpliced(ageIndex < 0 ? columns.length : ageIndex, 0, ...added)
}
