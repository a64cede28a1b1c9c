import { useRef } from 'react'
import { type Address, identityOf } from '#renderer/routing/index.ts'

/** A view that stays mounted while hidden. */
export interface KeptView {
  readonly identity: string
  readonly address: Address
}

/** The number of recent views to keep mounted, so that switching back is instant. */
const mostKept = 8
/** The last view of this many contexts also stays mounted. */
const mostContexts = 20

/** `lastVisit` is a sequence number. Higher values are more recent. */
export interface UsedView extends KeptView {
  readonly used: number
}

/** Keeps the most recent views and each context's last view. Preserves order so that no DOM node moves. */
export function keptViews(views: readonly UsedView[]): readonly UsedView[] {
  const latest = [...views].sort((a, b) => b.used - a.used)
  const kept = new Set(latest.slice(0, mostKept))
  const contexts = new Set<string>()
  for (const view of latest) {
    const context = 'context' in view.address ? view.address.context : ''
    if (contexts.has(context) || contexts.size >= mostContexts) continue
    contexts.add(context)
    kept.add(view)
  }
  return views.filter(view => kept.has(view))
}

/**
 * Returns the active view and the cached views.
 * @param openTabs Identities of the open tabs. Views of closed tabs are evicted.
 */
export function useKeptViews(address: Address, open: ReadonlySet<string>): readonly KeptView[] {
  const kept = useRef<readonly UsedView[]>([])
  const visits = useRef(0)
  const identity = identityOf(address)
  const before = kept.current.find(view => view.identity === identity)
  const isPresent = before !== undefined && before.used === visits.current
  if (!isPresent) visits.current++
  const present: UsedView =
    before !== undefined && isPresent && before.address === address
      ? before
      : { identity, address, used: visits.current }
  const others = kept.current.filter(view => view.identity === identity || open.has(view.identity))
  const views =
    before === undefined
      ? [...others, present]
      : others.map(view => (view.identity === identity ? present : view))
  kept.current = keptViews(views)
  return kept.current
}
