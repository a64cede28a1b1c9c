import { shortcutKey } from '#renderer/platform/keys/keyEvents.ts'
import { commandOf } from '#renderer/platform/keys/keymap.ts'
import type { Row } from '#shared/ipc/index.ts'
import { rowAt, type TableSnapshot } from './snapshot.ts'

/** The public view of the active row and the selection. */
export interface Cursor {
  readonly row: Row | undefined
  readonly selected: ReadonlySet<string>
  readonly clearSelection: () => void
}

/** The subset of a keyboard or mouse event that the cursor uses. */
export interface Press {
  readonly key?: string
  readonly button?: number
  readonly altKey: boolean
  readonly ctrlKey: boolean
  readonly metaKey: boolean
  readonly shiftKey: boolean
}

export type Outcome =
  | { readonly type: 'nothing' }
  | { readonly type: 'marked' }
  | { readonly type: 'moved'; readonly to: number }
  | { readonly type: 'opened'; readonly row: Row }

const nothing: Outcome = { type: 'nothing' }
const marked: Outcome = { type: 'marked' }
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
  indexIn(snapshot: TableSnapshot): number {
    if (this.#index < 0 || snapshot.matching === 0) return -1
    const limited = Math.min(this.#index, snapshot.matching - 1)
    if (this.#key === null || rowAt(snapshot, limited)?.key === this.#key) return limited
    const place = snapshot.rows.findIndex(row => row?.key === this.#key)
    return place < 0 ? limited : snapshot.start + place
  }

  rowIn(snapshot: TableSnapshot): Row | undefined {
    const index = this.indexIn(snapshot)
    return index < 0 ? undefined : rowAt(snapshot, index)
  }

  /** @param pageSize The number of rows that Page Up and Page Down move. */
  press(press: Press & { readonly key: string }, snapshot: TableSnapshot, page: number): Outcome {
    const isAll = isChord(press) && shortcutKey(press) === 'a'
    const command = commandOf(press)
    const row = this.rowIn(snapshot)
    if (isAll) this.#selected = keysBetween(snapshot, 0, snapshot.matching - 1)
    else if (command === ' ' && row !== undefined) this.#toggle(row.key)
    else if (command === 'Enter' && row !== undefined) return { type: 'opened', row }
    else if (command === 'Escape' && this.#selected.size > 0) this.#selected = noKeys
    else {
      const target = targetOf(command, this.indexIn(snapshot), page, snapshot.matching)
      if (target === null) return nothing
      return this.#moveTo(target, press.shiftKey && command === press.key, snapshot)
    }
    return marked
  }

  pressRow(index: number, press: Press, snapshot: TableSnapshot): Outcome {
    const key = rowAt(snapshot, index)?.key
    if ((press.button !== 0 && press.button !== 2) || key === undefined) return nothing
    // Right-clicking a selected row keeps the selection.
    if (press.button === 2) this.#selected = this.#selected.has(key) ? this.#selected : noKeys
    else if (isChord(press)) this.#toggle(key)
    else if (press.shiftKey) this.#selected = keysBetween(snapshot, this.#anchor, index)
    else this.#selected = noKeys
    this.#index = index
    this.#key = key
    if (!press.shiftKey) this.#anchor = index
    return marked
  }

  /** Activates the first row if none is active, so that focus is visible. */
  focus(snapshot: TableSnapshot): Outcome {
    if (this.indexIn(snapshot) >= 0 || snapshot.matching === 0) return nothing
    this.#index = 0
    this.#key = rowAt(snapshot, 0)?.key ?? null
    this.#anchor = 0
    return marked
  }

  /** Makes the row with this key active, if it is loaded. */
  reveal(key: string, snapshot: TableSnapshot): Outcome {
    const index = snapshot.rows.findIndex(row => row?.key === key)
    return index < 0 ? nothing : this.#moveTo(snapshot.start + index, false, snapshot)
  }

  clearSelection(): void {
    this.#selected = noKeys
  }

  #moveTo(wanted: number, isExtending: boolean, snapshot: TableSnapshot): Outcome {
    // Report the key as handled so that it does not scroll the page.
    if (snapshot.matching === 0) return marked
    const next = Math.min(snapshot.matching - 1, Math.max(0, wanted))
    if (isExtending) this.#selected = keysBetween(snapshot, this.#anchor, next)
    else this.#anchor = next
    this.#index = next
    this.#key = rowAt(snapshot, next)?.key ?? null
    return { type: 'moved', to: next }
  }

  #toggle(key: string): void {
    const next = new Set(this.#selected)
    if (!next.delete(key)) next.add(key)
    this.#selected = next
  }
}

function isChord(press: Press): boolean {
  return press.ctrlKey || press.metaKey
}

/** Returns the row index that a navigation key moves to. Null for other keys. */
export function targetOf(key: string, index: number, pageSize: number, matching: number): number | null {
  switch (key) {
    case 'ArrowDown':
    case 'nextRow':
      return index + 1
    case 'ArrowUp':
    case 'previousRow':
      return index - 1
    case 'PageDown':
      return index + pageSize
    case 'PageUp':
      return index - pageSize
    case 'Home':
    case 'firstRow':
      return 0
    case 'End':
    case 'lastRow':
      return matching - 1
    default:
      return null
  }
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
