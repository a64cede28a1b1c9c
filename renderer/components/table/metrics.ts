import type { UsageDisplay } from '#renderer/components/charts/usageDisplay.ts'
import type { Row } from '#shared/ipc/index.ts'

/** A cell's metric and its sparkline. */
export interface CellMetric extends UsageDisplay {
  /** SVG path data. Empty if there is no history yet. */
  readonly path: string
}

/** Per-row metrics, which load and update independently of the rows. */
export interface RowMetrics {
  /** Returns undefined if the row has no data. Returns the same object until the metric changes. */
  get(row: Row, column: string): CellMetric | undefined
  /** Only visible rows need metrics. */
  setVisibleRows(rows: readonly Row[]): void
  /** Calls the listener when metrics change. Returns an unsubscribe function. */
  subscribe(listener: () => void): () => void
}
