// biome-ignore-all lint/a11y/useSemanticElements: table elements do not support absolutely positioned rows
// biome-ignore-all lint/a11y/useFocusableInteractive: the grid keeps focus and uses aria-activedescendant

import { Icon } from '#renderer/components/ui/index.ts'
import { ColumnHandle } from './ColumnHandle.tsx'
import { type DisplayColumn, getColumnKeys } from './columns.ts'
import styles from './VirtualTable.module.css'

export interface Sort {
  readonly column: string
  readonly descending: boolean
}

export interface TableHeadProps {
  readonly columns: readonly DisplayColumn[]
  readonly sort: Sort
  readonly onSort: (sort: Sort) => void
  /** Returns the column's current width in pixels. */
  readonly widthOf: (column: DisplayColumn) => number
  /** Called while a resize handle is being dragged. */
  readonly onDrag: (column: string, pixels: number) => void
  readonly onResize: ((column: string, pixels: number | null) => void) | undefined
}

/** The header row. Clicking a column sorts by it, and clicking again reverses the order. */
export function TableHead({ columns, sort, onSort, widthOf, onDrag, onResize }: TableHeadProps) {
  const keys = getColumnKeys(columns)
  return (
    <div className={styles.headGroup} role="rowgroup">
      <div className={styles.head} role="row" aria-rowindex={1}>
        {columns.map((column, index) => {
          const isSorted = sort.column === column.name
          const order = sort.descending ? 'descending' : 'ascending'
          const isNumber = column.type === 'metric' || (column.type === 'cell' && column.isNumber)
          return (
            <div
              key={keys[index]}
              role="columnheader"
              aria-colindex={index + 1}
              aria-sort={isSorted ? order : 'none'}
              className={`${styles.headCell} ${isNumber ? styles.number : ''}`}
              style={{ left: `var(--left-${index})`, width: `var(--width-${index})` }}
            >
              <button
                type="button"
                className={styles.headButton}
                title={column.description || undefined}
                onClick={() => onSort({ column: column.name, descending: isSorted && !sort.descending })}
              >
                {column.name}
                {isSorted && <Icon name={sort.descending ? 'arrowDown' : 'arrowUp'} />}
              </button>
              {onResize !== undefined && (
                <ColumnHandle
                  columnName={column.name}
                  getWidth={() => widthOf(column)}
                  onDrag={pixels => onDrag(column.name, pixels)}
                  onResize={pixels => onResize(column.name, pixels)}
                />
              )}
            </div>
          )
        })}
      </div>
    </div>
  )
}
