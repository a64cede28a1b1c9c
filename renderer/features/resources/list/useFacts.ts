import { useEffect } from 'react'
import { type Liveness, livenessOf, type TableSnapshot } from '#renderer/components/table/index.ts'
import type { SourceStatus } from '#shared/ipc/index.ts'
import type { ContextId, Resource } from '#shared/kube/index.ts'
import { listKey, tellListFacts } from '../facts.ts'
import { kindKey } from '../kinds.ts'

/** Publishes a list's statistics to the app shell. */
export function useFacts(context: ContextId, resource: Resource, snapshot: TableSnapshot): void {
  const key = listKey(context, kindKey(resource))
  const { matching, total, changesPerSecond, sources, isKnown, error } = snapshot
  useEffect(() => {
    if (error !== null) tellListFacts(key, null)
    else if (isKnown) {
      const contexts = new Set(sources.map(source => source.context)).size
      tellListFacts(key, { matching, total, changesPerSecond, contexts, liveness: mergedLiveness(sources) })
    }
  }, [key, matching, total, changesPerSecond, sources, isKnown, error])
  useEffect(() => () => tellListFacts(key, null), [key])
}

/** A merged list is partially live if some, but not all, of its sources are live. */
export function mergedLiveness(sources: readonly SourceStatus[]): Liveness {
  const isMerged = new Set(sources.map(({ context }) => context)).size > 1
  const live = sources.filter(({ status }) => status.phase === 'live')
  if (!isMerged || live.length === 0 || live.length === sources.length) return livenessOf(sources)
  return { ...livenessOf(live), state: 'partial' }
}
