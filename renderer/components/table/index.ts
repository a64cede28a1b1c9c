/**
 * The virtual table on a view of main's rows: `useTable` opens the view, `VirtualTable` draws its
 * window as an ARIA grid, `livenessOf` and `noticesOf` put the phases of its sources into words.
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
