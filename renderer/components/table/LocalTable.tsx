import { useCallback, useMemo, useState } from 'react'
import type { Column, Row } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { type DisplayColumn, getDisplayColumns } from './columns.ts'
import type { Cursor } from './cursor.ts'
import { type LocalRow, sortRows } from './localRows.ts'
import type { RowMetrics } from './metrics.ts'
import { emptySnapshot, type TableSnapshot } from './snapshot.ts'
import type { Sort } from './TableHead.tsx'
import { VirtualTable, type VirtualTableProps } from './VirtualTable.tsx'

export interface LocalTableProps extends Pick<VirtualTableProps, 'reveal' | 'renderCell' | 'widths'> {
  readonly label: string
  readonly context: ContextId
  /** One column per cell, in order. The `Name` column shows the row's name. */
  readonly columns: readonly Column[]
  /** Metric columns, shown after the other columns. */
  readonly metricColumns?: readonly { readonly name: string; readonly description: string }[]
  readonly rows: readonly LocalRow[]
  readonly initialSort: Sort
  readonly onOpen: (row: LocalRow) => void
  readonly onActiveChange?: (row: LocalRow | null) => void
}

const noMetricColumns: NonNullable<LocalTableProps['metricColumns']> = []
const noop = () => undefined

/** A virtual table over in-memory rows, with client-side sorting and optional metric columns. */
export function LocalTable(props: LocalTableProps) {
  const { label, context, columns, metricColumns = noMetricColumns, rows, onOpen, onActiveChange } = props
  const [sort, setSort] = useState(props.initialSort)
  const displayColumns = useMemo(
    () => [
      ...getDisplayColumns(columns, { isWide: true, hidden: [], isMultiContext: false }),
      ...metricColumns.map((column): DisplayColumn => ({ type: 'metric', hideSparkline: true, ...column })),
    ],
    [columns, metricColumns],
  )
  const sorted = useMemo(() => sortRows(rows, columns, sort), [rows, columns, sort])
  const byKey = useMemo(() => new Map(rows.map(row => [row.key, row])), [rows])
  const snapshot = useTableSnapshot(context, columns, sorted)
  const metrics = useMemo(() => createRowMetrics(byKey), [byKey])

  const onCursorChange = useCallback(
    ({ row }: Cursor) => onActiveChange?.((row && byKey.get(row.key)) ?? null),
    [onActiveChange, byKey],
  )
  return (
    <VirtualTable
      label={label}
      snapshot={snapshot}
      columns={displayColumns}
      sort={sort}
      onSort={setSort}
      onOpen={row => {
        const local = byKey.get(row.key)
        if (local !== undefined) onOpen(local)
      }}
      onCursorChange={onCursorChange}
      metrics={metrics}
      widths={props.widths}
      reveal={props.reveal}
      renderCell={props.renderCell}
    />
  )
}

/** Memoized so that unchanged rows are not redrawn. */
function useTableSnapshot(
  context: ContextId,
  columns: readonly Column[],
  sorted: readonly LocalRow[],
): TableSnapshot {
  return useMemo(
    () => ({
      ...emptySnapshot,
      columns,
      rows: sorted.map(({ key, namespace, name, cells }): Row => {
        return { key, context, namespace, name, cells, uid: '', created: 0, deleting: false, changedAt: 0 }
      }),
      matchCount: sorted.length,
      total: sorted.length,
      isLoaded: true,
    }),
    [context, columns, sorted],
  )
}

function createRowMetrics(rows: ReadonlyMap<string, LocalRow>): RowMetrics {
  return {
    get: (row, column) => rows.get(row.key)?.metrics?.[column]?.cell,
    setVisibleRows: noop,
    subscribe: () => noop,
  }
}
