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
  const place = items.findIndex(other => dockKey(other) === dockKey(item))
  return place < 0 ? [...items, item] : items.with(place, item)
}

/** Syncs the terminal items with the given IDs. Returns the same array if nothing changed. */
export function withTerminals(items: readonly DockItem[], terminals: readonly string[]): readonly DockItem[] {
  const known = new Set(terminals)
  const kept = items.filter(item => item.kind !== 'terminal' || known.has(item.terminal))
  const shown = new Set(kept.map(dockKey))
  const more = terminals
    .map(terminal => ({ kind: 'terminal', terminal }) as const)
    .filter(item => !shown.has(dockKey(item)))
  return kept.length === items.length && more.length === 0 ? items : [...kept, ...more]
}

/**
 * Returns the active key after a tab closes. Closing the active tab activates its right neighbor, or else its
 * left.
 */
export function frontAfter(items: readonly DockItem[], closed: string, front: string): string {
  const place = items.findIndex(item => dockKey(item) === closed)
  if (place < 0 || closed !== front) return front
  const next = items[place + 1] ?? items[place - 1]
  return next === undefined ? '' : dockKey(next)
}
