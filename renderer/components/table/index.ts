/**
 * The virtual table. `useTable` streams rows from the main process, `VirtualTable` renders them as an ARIA
 * grid, and `getLiveness` and `getNotices` summarize the status of their sources.
 */

export { CellContent } from './CellContent.tsx'
export { ClockSkewNotice } from './ClockSkewNotice.tsx'
export { choosableColumns, type ShownColumn, shownColumns } from './columns.ts'
export { type Cursor, targetOf } from './cursor.ts'
export type { CellFigure, RowFigures } from './figures.ts'
export { activeRows, focusRows, takesRowKeys } from './focus.ts'
export { LocalTable, type LocalTableProps } from './LocalTable.tsx'
export { column, filteredRows, type LocalRow } from './localRows.ts'
export { ended, type Liveness, livenessOf, type Notice, noticesOf, progressText } from './phase.ts'
export type { TableSnapshot } from './snapshot.ts'
export type { Sort } from './TableHead.tsx'
export { type Table, useTable, type ViewParams } from './useTable.ts'
export { type MenuAsked, VirtualTable, type VirtualTableProps } from './VirtualTable.tsx'
