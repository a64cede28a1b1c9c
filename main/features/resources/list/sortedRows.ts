import type { TimeSlicer } from '#main/cluster/watch/index.ts'
import type { RowFilter } from './filter.ts'
import type { StoredRow } from './rowStore.ts'
import { SortedList } from './sortedList.ts'

/** Larger tables are sorted in time slices. */
const maxSyncRows = 2000

/** The rows that match a filter, in sorted order. Accepts changes while it is still being filled. */
export class SortedRows {
  readonly #filter: RowFilter
  readonly rows: SortedList<StoredRow>
  #isCanceled = false
  /** True once all existing rows have been added. */
  isFilled = false

  constructor(filter: RowFilter, compare: (a: StoredRow, b: StoredRow) => number) {
    this.#filter = filter
    this.rows = new SortedList(compare)
  }

  get size(): number {
    return this.rows.size
  }

  // Safe during `fill`: removing a missing row and inserting an existing one are both harmless.
  put(row: StoredRow, previous: StoredRow | undefined): void {
    if (previous !== undefined) this.rows.remove(previous)
    if (this.#filter(row)) this.rows.insert(row)
  }

  remove(row: StoredRow): void {
    this.rows.remove(row)
  }

  /**
   * Adds all rows from the sources.
   * @returns true for small tables, which are filled synchronously; otherwise a promise
   */
  fill(sources: readonly Iterable<StoredRow>[], total: number, slicer: TimeSlicer): true | Promise<boolean> {
    if (total > maxSyncRows) return this.#fillInSlices(sources, slicer)
    for (const rows of sources) for (const row of rows) this.put(row, undefined)
    this.isFilled = true
    return true
  }

  cancel(): void {
    this.#isCanceled = true
  }

  /** Resolves to false if canceled. */
  async #fillInSlices(sources: readonly Iterable<StoredRow>[], slicer: TimeSlicer): Promise<boolean> {
    for (const rows of sources)
      for (const row of rows) {
        this.put(row, undefined)
        if (!slicer.shouldYield()) continue
        await slicer.pause()
        if (this.#isCanceled) return false
      }
    this.isFilled = true
    return true
  }
}
