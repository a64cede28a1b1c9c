import { shortcutKey } from '#renderer/platform/keys/keyEvents.ts'
import { getKeyCommand } from '#renderer/platform/keys/keymap.ts'
import { getUnclampedRow } from '#renderer/platform/keys/rowKeys.ts'
import type { Row } from '#shared/ipc/index.ts'
import { rowAt, type TableSnapshot } from './snapshot.ts'

/** The public view of the active row and the selection. */
export interface Cursor {
  readonly row: Row | undefined
  readonly selected: ReadonlySet<string>
  readonly clearSelection: () => void
}

/** The subset of a keyboard or mouse event that the cursor uses. */
export interface CursorEvent {
  readonly key?: string
  readonly button?: number
  readonly altKey: boolean
  readonly ctrlKey: boolean
  readonly metaKey: boolean
  readonly shiftKey: boolean
}

export type CursorResult =
  | { readonly type: 'unhandled' }
  | { readonly type: 'handled' }
  | { readonly type: 'moved'; readonly to: number }
  | { readonly type: 'opened'; readonly row: Row }

const unhandled: CursorResult = { type: 'unhandled' }
const handled: CursorResult = { type: 'handled' }
const noKeys: ReadonlySet<string> = new Set()

/**
 * Tracks the active row and the selection. The active row is tracked by key while it is loaded, so that it
 * stays active when rows above it are added or removed.
 */
export class TableCursor {
  #index = -1
  #key: string | null = null
  /** The start of a Shift selection. */
  #anchor = 0
  #selected = noKeys

  get selected(): ReadonlySet<string> {
    return this.#selected
  }

  /** Returns -1 if no row is active. */
  getActiveIndex(snapshot: TableSnapshot): number {
    if (this.#index < 0 || snapshot.matchCount === 0) return -1
    const clamped = Math.min(this.#index, snapshot.matchCount - 1)
    if (this.#key === null || rowAt(snapshot, clamped)?.key === this.#key) return clamped
    const offset = snapshot.rows.findIndex(row => row?.key === this.#key)
    return offset < 0 ? clamped : snapshot.start + offset
  }

  getActiveRow(snapshot: TableSnapshot): Row | undefined {
    const index = this.getActiveIndex(snapshot)
    return index < 0 ? undefined : rowAt(snapshot, index)
  }

  /** @param pageSize The number of rows that Page Up and Page Down move. */
  handleKey(
    event: CursorEvent & { readonly key: string },
    snapshot: TableSnapshot,
    pageSize: number,
  ): CursorResult {
    const isSelectAll = hasCtrlOrMeta(event) && shortcutKey(event) === 'a'
    const command = getKeyCommand(event)
    const row = this.getActiveRow(snapshot)
    if (isSelectAll) this.#selected = keysBetween(snapshot, 0, snapshot.matchCount - 1)
    else if (command === ' ' && row !== undefined) this.#toggle(row.key)
    else if (command === 'Enter' && row !== undefined) return { type: 'opened', row }
    else if (command === 'Escape' && this.#selected.size > 0) this.#selected = noKeys
    else {
      const target = getUnclampedRow(command, this.getActiveIndex(snapshot), pageSize, snapshot.matchCount)
      if (target === null) return unhandled
      return this.#moveTo(target, event.shiftKey && command === event.key, snapshot)
    }
    return handled
  }

  handleClick(index: number, event: CursorEvent, snapshot: TableSnapshot): CursorResult {
    const key = rowAt(snapshot, index)?.key
    if ((event.button !== 0 && event.button !== 2) || key === undefined) return unhandled
    // Right-clicking a selected row keeps the selection.
    if (event.button === 2) this.#selected = this.#selected.has(key) ? this.#selected : noKeys
    else if (hasCtrlOrMeta(event)) this.#toggle(key)
    else if (event.shiftKey) this.#selected = keysBetween(snapshot, this.#anchor, index)
    else this.#selected = noKeys
    this.#index = index
    this.#key = key
    if (!event.shiftKey) this.#anchor = index
    return handled
  }

  /** Activates the first row if none is active, so that focus is visible. */
  focus(snapshot: TableSnapshot): CursorResult {
    if (this.getActiveIndex(snapshot) >= 0 || snapshot.matchCount === 0) return unhandled
    this.#index = 0
    this.#key = rowAt(snapshot, 0)?.key ?? null
    this.#anchor = 0
    return handled
  }

  /** Makes the row with this key active, if it is loaded. */
  reveal(key: string, snapshot: TableSnapshot): CursorResult {
    const index = snapshot.rows.findIndex(row => row?.key === key)
    return index < 0 ? unhandled : this.#moveTo(snapshot.start + index, false, snapshot)
  }

  clearSelection(): void {
    this.#selected = noKeys
  }

  #moveTo(index: number, isExtending: boolean, snapshot: TableSnapshot): CursorResult {
    // Report the key as handled so that it does not scroll the page.
    if (snapshot.matchCount === 0) return handled
    const next = Math.min(snapshot.matchCount - 1, Math.max(0, index))
    if (isExtending) this.#selected = keysBetween(snapshot, this.#anchor, next)
    else this.#anchor = next
    this.#index = next
    this.#key = rowAt(snapshot, next)?.key ?? null
    return { type: 'moved', to: next }
  }

  #toggle(key: string): void {
    this.#selected = this.#selected.symmetricDifference(new Set([key]))
  }
}

function hasCtrlOrMeta(event: CursorEvent): boolean {
  return event.ctrlKey || event.metaKey
}

/** Returns the keys of the loaded rows in a range. */
function keysBetween(snapshot: TableSnapshot, a: number, b: number): ReadonlySet<string> {
  const keys = new Set<string>()
  for (let index = Math.max(Math.min(a, b), snapshot.start); index <= Math.max(a, b); index++) {
    if (index >= snapshot.start + snapshot.rows.length) break
    const key = rowAt(snapshot, index)?.key
    if (key !== undefined) keys.add(key)
  }
  return keys
}
