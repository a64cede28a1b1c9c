import { useEffect } from 'react'
import { getWatchStatus, type SyncStatus, type TableSnapshot } from '#renderer/components/table/index.ts'
import type { SourceStatus } from '#shared/ipc/index.ts'
import type { ContextId, Resource } from '#shared/kube/index.ts'
import { kindKey } from '../kinds.ts'
import { listKey, publishListStats } from '../listStats.ts'

/** Publishes a list's statistics to the app shell. */
export function usePublishListStats(context: ContextId, resource: Resource, snapshot: TableSnapshot): void {
  const key = listKey(context, kindKey(resource))
  const { matchCount, total, changesPerSecond, sources, isLoaded, error } = snapshot
  useEffect(() => {
    if (error !== null) publishListStats(key, null)
    else if (isLoaded) {
      const contextCount = new Set(sources.map(source => source.context)).size
      publishListStats(key, {
        matchCount,
        total,
        changesPerSecond,
        contextCount,
        syncStatus: getCombinedWatchStatus(sources),
      })
    }
  }, [key, matchCount, total, changesPerSecond, sources, isLoaded, error])
  useEffect(() => () => publishListStats(key, null), [key])
}

/** A list that spans several contexts is `partial` if some, but not all, of its watches are live. */
export function getCombinedWatchStatus(sources: readonly SourceStatus[]): SyncStatus {
  const isMultiContext = new Set(sources.map(({ context }) => context)).size > 1
  const live = sources.filter(({ status }) => status.phase === 'live')
  if (!isMultiContext || live.length === 0 || live.length === sources.length) return getWatchStatus(sources)
  return { ...getWatchStatus(live), state: 'partial' }
}
