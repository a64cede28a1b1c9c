/**
 * The virtual table. `useTable` streams rows from the main process, `VirtualTable` renders them as an ARIA
 * grid, and `getWatchStatus` and `getNotices` summarize the status of their sources.
 */

export { CellContent } from './CellContent.tsx'
export { ClockSkewNotice } from './ClockSkewNotice.tsx'
export { type DisplayColumn, getDisplayColumns, getHideableColumns } from './columns.ts'
export type { Cursor } from './cursor.ts'
export { findActiveRowContainer, focusRows, rowKeyTargetProps } from './focus.ts'
export { ignoreSecondClick } from './ignoreSecondClick.ts'
export { LocalTable, type LocalTableProps } from './LocalTable.tsx'
export { column, filterRows, type LocalRow } from './localRows.ts'
export type { CellMetric, RowMetrics } from './metrics.ts'
export * from './phase.ts'
export { emptySnapshot, type TableSnapshot } from './snapshot.ts'
export type { Sort } from './TableHead.tsx'
export { useTable, type ViewParams } from './useTable.ts'
export { type RowMenuRequest, VirtualTable, type VirtualTableProps } from './VirtualTable.tsx'
