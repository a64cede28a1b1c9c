// biome-ignore-all lint/suspicious/noArrayIndexKey: columns are identified by position
import type { ComponentProps, Key, ReactNode } from 'react'

export interface DataColumn<Row> {
  readonly title: ReactNode
  readonly cell?: (row: Row) => ReactNode
  /** The class of the column's cells. */
  readonly className?: string | undefined | ((row: Row) => string | undefined)
  readonly headerClassName?: string | undefined
  readonly isRowHeader?: boolean
}

interface DataTableProps<Row> extends ComponentProps<'table'> {
  /** Visible only to screen readers. */
  readonly caption?: string
  readonly columns: readonly DataColumn<Row>[]
  /** For grouped or interactive rows, pass `tbody` elements as children instead. */
  readonly rows?: readonly Row[]
  /** Defaults to the row's position. */
  readonly getKey?: (row: Row) => Key
  readonly getTooltip?: (row: Row) => string
  readonly isHeaderHidden?: boolean
}

/** A table that renders all of its rows. Use `LocalTable` for long or sortable lists. */
export function DataTable<Row>(props: DataTableProps<Row>) {
  const { caption, columns, rows, getKey, getTooltip, isHeaderHidden, children, ...tableProps } = props
  return (
    <table {...tableProps}>
      {caption !== undefined && <caption className="visually-hidden">{caption}</caption>}
      <thead className={isHeaderHidden ? 'visually-hidden' : undefined}>
        <tr>
          {columns.map(({ title, headerClassName }, index) => (
            <th key={index} scope="col" className={headerClassName}>
              {title}
            </th>
          ))}
        </tr>
      </thead>
      {children ?? (
        <tbody>
          {rows?.map((row, rowIndex) => (
            <tr key={getKey?.(row) ?? rowIndex} title={getTooltip?.(row)}>
              {columns.map((column, index) => renderCell(column, row, index))}
            </tr>
          ))}
        </tbody>
      )}
    </table>
  )
}

function renderCell<Row>({ cell, className, isRowHeader }: DataColumn<Row>, row: Row, key: Key) {
  const Cell = isRowHeader ? 'th' : 'td'
  const cellClass = typeof className === 'function' ? className(row) : className
  return (
    <Cell key={key} scope={isRowHeader ? 'row' : undefined} className={cellClass}>
      {cell?.(row)}
    </Cell>
  )
}
