import { useRef } from 'react'
import { type Address, getTabIdentity } from '#renderer/routing/index.ts'

/** A view that stays mounted while hidden. */
export interface CachedView {
  readonly identity: string
  readonly address: Address
}

/** The number of recent views to keep mounted, so that switching back is instant. */
const maxRecentViews = 8
/** Each context's last view also stays mounted, for up to this many contexts. */
const maxContexts = 20

/** `lastVisit` is a sequence number. Higher values are more recent. */
export interface ViewCacheEntry extends CachedView {
  readonly lastVisit: number
}

/** Keeps the most recent views and each context's last view. Preserves order so that no DOM node moves. */
export function pruneViewCache(views: readonly ViewCacheEntry[]): readonly ViewCacheEntry[] {
  const byRecency = [...views].sort((a, b) => b.lastVisit - a.lastVisit)
  const retained = new Set(byRecency.slice(0, maxRecentViews))
  const contexts = new Set<string>()
  for (const view of byRecency) {
    const context = 'context' in view.address ? view.address.context : ''
    if (contexts.has(context) || contexts.size >= maxContexts) continue
    contexts.add(context)
    retained.add(view)
  }
  return views.filter(view => retained.has(view))
}

/**
 * Returns the active view and the cached views.
 * @param openTabs Identities of the open tabs. Views of closed tabs are evicted.
 */
export function useCachedViews(address: Address, openTabs: ReadonlySet<string>): readonly CachedView[] {
  const cache = useRef<readonly ViewCacheEntry[]>([])
  const visitCount = useRef(0)
  const identity = getTabIdentity(address)
  const existing = cache.current.find(view => view.identity === identity)
  const wasActive = existing !== undefined && existing.lastVisit === visitCount.current
  if (!wasActive) visitCount.current++
  const activeView: ViewCacheEntry =
    existing !== undefined && wasActive && existing.address === address
      ? existing
      : { identity, address, lastVisit: visitCount.current }
  const openViews = cache.current.filter(view => view.identity === identity || openTabs.has(view.identity))
  const views =
    existing === undefined
      ? [...openViews, activeView]
      : openViews.map(view => (view.identity === identity ? activeView : view))
  cache.current = pruneViewCache(views)
  return cache.current
}
