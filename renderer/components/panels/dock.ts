import { create } from 'zustand'
import { type DockItem, dockKey, getActiveKeyAfterClose, withItem, withTerminals } from './dockItems.ts'

export interface DockState {
  readonly items: readonly DockItem[]
  /** The `dockKey` of the active tab, or empty if there is none. */
  readonly activeKey: string
  readonly isOpen: boolean
  readonly isMaximized: boolean
  /** Pixels. */
  readonly height: number
  /** Incremented each time the dock should receive focus. */
  readonly focusRequestCount: number
  /** The keys of background tabs with unseen activity. */
  readonly unread: ReadonlySet<string>
}

const dock = create<DockState>()(() => ({
  items: [],
  activeKey: '',
  isOpen: false,
  isMaximized: false,
  height: 280,
  focusRequestCount: 0,
  unread: new Set(),
}))

/** Subscribes to a slice of the dock state. */
export const useDock: <T>(selector: (state: DockState) => T) => T = dock
export const { getState: currentDock, subscribe: subscribeToDock } = dock

/** Opens the dock, activates the item's tab and focuses it. */
export function openInDock(item: DockItem): void {
  dock.setState(({ items, focusRequestCount }) => ({
    items: withItem(items, item),
    activeKey: dockKey(item),
    isOpen: true,
    focusRequestCount: focusRequestCount + 1,
  }))
}

/** Removes a tab. The caller is responsible for closing its content. */
export function closeDockTab(key: string): void {
  dock.setState(({ items, activeKey }) => ({
    items: items.filter(item => dockKey(item) !== key),
    activeKey: getActiveKeyAfterClose(items, key, activeKey),
  }))
}

export function updateDock(change: Partial<Omit<DockState, 'items' | 'focusRequestCount' | 'unread'>>): void {
  dock.setState(change)
}

/** Focuses the active tab. */
export function focusDock(): void {
  dock.setState(({ focusRequestCount }) => ({ isOpen: true, focusRequestCount: focusRequestCount + 1 }))
}

/** Marks a tab as unread unless it is visible. */
export function markUnread(key: string): void {
  dock.setState(({ items, unread, activeKey, isOpen }) =>
    unread.has(key) || (isOpen && activeKey === key) || !items.some(item => dockKey(item) === key)
      ? {}
      : { unread: new Set([...unread, key]) },
  )
}

export function markRead(key: string): void {
  dock.setState(({ unread }) =>
    unread.has(key) ? { unread: new Set([...unread].filter(other => other !== key)) } : {},
  )
}

/** Adds and removes tabs to match the open terminals. */
export function syncTerminalTabs(terminalIds: readonly string[]): void {
  dock.setState(({ items, activeKey }) => {
    const next = withTerminals(items, terminalIds)
    if (next === items) return {}
    const hasActiveTab = next.some(item => dockKey(item) === activeKey)
    return { items: next, activeKey: hasActiveTab ? activeKey : dockKeyOfLast(next) }
  })
}

/** Restores the dock state saved by the previous session. */
export function restoreDock(saved: Pick<DockState, 'items' | 'isOpen' | 'height'>): void {
  dock.setState(({ items, activeKey }) => {
    const merged = items.reduce(withItem, saved.items)
    return { ...saved, items: merged, activeKey: activeKey === '' ? dockKeyOfLast(merged) : activeKey }
  })
}

function dockKeyOfLast(items: readonly DockItem[]): string {
  const last = items.at(-1)
  return last === undefined ? '' : dockKey(last)
}
