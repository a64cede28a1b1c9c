import type { AppErrorBody } from '#shared/errors/index.ts'
import type { Cell, Column, Row, TableFrame } from '#shared/ipc/index.ts'

/** The loaded window of rows, with totals and status for the whole list. */
export interface TableSnapshot extends Omit<TableFrame, 'keys' | 'rows'> {
  /** Rows from index `start`. Undefined if the main process has not sent the row yet. */
  readonly rows: readonly (Row | undefined)[]
  /** Set if the whole view failed, such as for an invalid selector. */
  readonly error: AppErrorBody | null
  /** False until the main process sends the first `TableFrame`. */
  readonly isLoaded: boolean
  /** Delivers row updates that bypass React. Absent for static rows. */
  readonly live?: LiveRows
}

/** An unthrottled source of row updates. */
export interface LiveRows {
  readonly current: TableSnapshot
  /** Calls the listener on every change. Returns an unsubscribe function. */
  subscribe(listener: () => void): () => void
}

export const emptySnapshot: TableSnapshot = {
  columns: [],
  start: 0,
  rows: [],
  matchCount: 0,
  total: 0,
  sources: [],
  changesPerSecond: 0,
  error: null,
  isLoaded: false,
}

/** Returns the row at an absolute index, if it is loaded. */
export function rowAt(snapshot: TableSnapshot, index: number): Row | undefined {
  return snapshot.rows[index - snapshot.start]
}

/** Merges a stream's frames into snapshots. Unchanged rows keep their identity to avoid redraws. */
export class FrameMerger {
  readonly #rows = new Map<string, Row>()

  /** Also call this for outdated frames, because the main process considers their rows sent. */
  cacheRows(frame: TableFrame): void {
    for (const row of frame.rows) {
      const cached = this.#rows.get(row.key)
      if (cached === undefined || !isSameRow(cached, row)) this.#rows.set(row.key, row)
    }
  }

  merge(frame: TableFrame, previous: TableSnapshot): TableSnapshot {
    this.cacheRows(frame)
    const rows = frame.keys.map(key => this.#rows.get(key))
    this.#retainOnly(frame.keys)
    return {
      columns: areSameColumns(frame.columns, previous.columns) ? previous.columns : frame.columns,
      start: frame.start,
      rows,
      matchCount: frame.matchCount,
      total: frame.total,
      sources: frame.sources,
      changesPerSecond: frame.changesPerSecond,
      error: null,
      isLoaded: true,
    }
  }

  /** Call when the stream reopens and the main process resets its record of sent rows. */
  clear(): void {
    this.#rows.clear()
  }

  // The main process resends a row when it re-enters the window.
  #retainOnly(keys: readonly string[]): void {
    if (this.#rows.size === keys.length) return
    const keySet = new Set(keys)
    for (const key of this.#rows.keys()) if (!keySet.has(key)) this.#rows.delete(key)
  }
}

// The main process resends all rows after the window changes, and most are unchanged.
function isSameRow(a: Row, b: Row): boolean {
  return (
    a.uid === b.uid &&
    a.changedAt === b.changedAt &&
    a.deleting === b.deleting &&
    a.health?.state === b.health?.state &&
    a.health?.reason === b.health?.reason &&
    a.cells.length === b.cells.length &&
    a.cells.every((cell, index) => isSameCell(cell, b.cells[index]))
  )
}

function isSameCell(a: Cell, b: Cell | undefined): boolean {
  if (a === b) return true
  if (a === null || b === null || typeof a !== 'object' || typeof b !== 'object') return false
  return a.since === b.since && a.prefix === b.prefix && a.suffix === b.suffix
}

function areSameColumns(a: readonly Column[], b: readonly Column[]): boolean {
  return a.length === b.length && a.every((column, index) => column.name === b[index]?.name)
}
