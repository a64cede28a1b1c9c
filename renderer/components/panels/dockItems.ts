import { logTargetKey } from '#renderer/routing/index.ts'
import type { LogTarget } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

/** The content of a dock tab. */
export type DockItem =
  | {
      readonly kind: 'logs'
      readonly context: ContextId
      readonly target: LogTarget
      readonly title: string
    }
  /** `terminal` is the terminal's ID. */
  | { readonly kind: 'terminal'; readonly terminal: string }
  | { readonly kind: 'forwards' }
  | { readonly kind: 'transfers' }
  /** The writes sent to clusters, and their results. */
  | { readonly kind: 'runs' }

/** Items with the same key share a tab. */
export function dockKey(item: DockItem): string {
  switch (item.kind) {
    case 'logs':
      return `logs ${item.context} ${logTargetKey(item.target)}`
    case 'terminal':
      return `terminal ${item.terminal}`
    default:
      return item.kind
  }
}

/** Appends an item, or replaces the existing item with the same key. */
export function withItem(items: readonly DockItem[], item: DockItem): readonly DockItem[] {
  const index = items.findIndex(other => dockKey(other) === dockKey(item))
  return index < 0 ? [...items, item] : items.with(index, item)
}

/** Syncs the terminal items with the given IDs. Returns the same array if nothing changed. */
export function withTerminals(
  items: readonly DockItem[],
  terminalIds: readonly string[],
): readonly DockItem[] {
  const openIds = new Set(terminalIds)
  const remaining = items.filter(item => item.kind !== 'terminal' || openIds.has(item.terminal))
  const existingKeys = new Set(remaining.map(dockKey))
  const added = terminalIds
    .map(terminal => ({ kind: 'terminal', terminal }) as const)
    .filter(item => !existingKeys.has(dockKey(item)))
  return remaining.length === items.length && added.length === 0 ? items : [...remaining, ...added]
}

/** Closing the active tab activates its right neighbor, or else its left. */
export function getActiveKeyAfterClose(
  items: readonly DockItem[],
  closedKey: string,
  activeKey: string,
): string {
  const index = items.findIndex(item => dockKey(item) === closedKey)
  if (index < 0 || closedKey !== activeKey) return activeKey
  const next = items[index + 1] ?? items[index - 1]
  return next === undefined ? '' : dockKey(next)
}
