import { create } from 'zustand'
import { type DockItem, dockKey, frontAfter, withItem, withTerminals } from './dockItems.ts'

export interface DockState {
  readonly items: readonly DockItem[]
  /** The `dockKey` of the active tab, or empty if there is none. */
  readonly front: string
  readonly isOpen: boolean
  readonly isMaximised: boolean
  /** Pixels. */
  readonly height: number
  /** Incremented each time the dock should receive focus. */
  readonly calls: number
  /** The keys of background tabs with unseen activity. */
  readonly news: ReadonlySet<string>
}

const dock = create<DockState>()(() => ({
  items: [],
  front: '',
  isOpen: false,
  isMaximised: false,
  height: 280,
  calls: 0,
  news: new Set(),
}))

/** Subscribes to a slice of the dock state. */
export function useDock<T>(part: (state: DockState) => T): T {
  return dock(part)
}

export function currentDock(): DockState {
  return dock.getState()
}

export function followDock(listener: () => void): () => void {
  return dock.subscribe(listener)
}

/** Opens the dock, activates the item's tab and focuses it. */
export function openInDock(item: DockItem): void {
  dock.setState(({ items, calls }) => ({
    items: withItem(items, item),
    front: dockKey(item),
    isOpen: true,
    calls: calls + 1,
  }))
}

/** Removes a tab. The caller is responsible for closing its content. */
export function closeInDock(key: string): void {
  dock.setState(({ items, front }) => ({
    items: items.filter(item => dockKey(item) !== key),
    front: frontAfter(items, key, front),
  }))
}

export function changeDock(change: Partial<Omit<DockState, 'items' | 'calls' | 'news'>>): void {
  dock.setState(change)
}

/** Focuses the active tab. */
export function focusDock(): void {
  dock.setState(({ calls }) => ({ isOpen: true, calls: calls + 1 }))
}

/** Marks a tab as unread unless it is visible. */
export function noteNews(key: string): void {
  dock.setState(({ items, news, front, isOpen }) =>
    news.has(key) || (isOpen && front === key) || !items.some(item => dockKey(item) === key)
      ? {}
      : { news: new Set([...news, key]) },
  )
}

export function clearNews(key: string): void {
  dock.setState(({ news }) => (news.has(key) ? { news: new Set([...news].filter(one => one !== key)) } : {}))
}

/** Adds and removes tabs to match the open terminals. */
export function showTerminals(terminals: readonly string[]): void {
  dock.setState(({ items, front }) => {
    const next = withTerminals(items, terminals)
    if (next === items) return {}
    const isFrontHere = next.some(item => dockKey(item) === front)
    return { items: next, front: isFrontHere ? front : dockKeyOfLast(next) }
  })
}

/** Restores the dock state saved by the previous session. */
export function restoreDock(kept: Pick<DockState, 'items' | 'isOpen' | 'height'>): void {
  dock.setState(({ items, front }) => {
    const all = items.reduce(withItem, kept.items)
    return { ...kept, items: all, front: front === '' ? dockKeyOfLast(all) : front }
  })
}

function dockKeyOfLast(items: readonly DockItem[]): string {
  const last = items.at(-1)
  return last === undefined ? '' : dockKey(last)
}
