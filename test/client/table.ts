import type { Row, TableFrame } from '#shared/ipc/index.ts'

/** Accumulates a table's delta frames, as the renderer does. */
export class TableReceiver {
  readonly #rows = new Map<string, Row>()
  frame: TableFrame | null = null

  apply(frame: TableFrame): void {
    for (const row of frame.rows) this.#rows.set(row.key, row)
    this.frame = frame
    const visibleKeys = new Set(frame.keys)
    for (const key of [...this.#rows.keys()]) if (!visibleKeys.has(key)) this.#rows.delete(key)
  }

  /** Returns the window's rows in order. Throws if the engine referenced a row it never sent. */
  window(): readonly Row[] {
    return (this.frame?.keys ?? []).map(key => {
      const row = this.#rows.get(key)
      if (row === undefined) throw new Error(`row ${key} is in the window but was never sent`)
      return row
    })
  }
}
