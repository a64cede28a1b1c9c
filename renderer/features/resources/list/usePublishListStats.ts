import { useEffect } from 'react'
import { getLiveness, type Liveness, type TableSnapshot } from '#renderer/components/table/index.ts'
import type { SourceStatus } from '#shared/ipc/index.ts'
import type { ContextId, Resource } from '#shared/kube/index.ts'
import { kindKey } from '../kinds.ts'
import { listKey, publishListStats } from '../listStats.ts'

/** Publishes a list's statistics to the app shell. */
export function usePublishListStats(context: ContextId, resource: Resource, snapshot: TableSnapshot): void {
  const key = listKey(context, kindKey(resource))
  const { matching, total, changesPerSecond, sources, isLoaded, error } = snapshot
  useEffect(() => {
    if (error !== null) publishListStats(key, null)
    else if (isLoaded) {
      const contextCount = new Set(sources.map(source => source.context)).size
      publishListStats(key, {
        matching,
        total,
        changesPerSecond,
        contextCount,
        liveness: getMergedLiveness(sources),
      })
    }
  }, [key, matching, total, changesPerSecond, sources, isLoaded, error])
  useEffect(() => () => publishListStats(key, null), [key])
}

/** A list that spans several contexts is `partial` if some, but not all, of its watches are live. */
export function getMergedLiveness(sources: readonly SourceStatus[]): Liveness {
  const isMerged = new Set(sources.map(({ context }) => context)).size > 1
  const live = sources.filter(({ status }) => status.phase === 'live')
  if (!isMerged || live.length === 0 || live.length === sources.length) return getLiveness(sources)
  return { ...getLiveness(live), state: 'partial' }
}
