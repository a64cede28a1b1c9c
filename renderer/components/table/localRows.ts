import type { Cell, Column } from '#shared/ipc/index.ts'
import { splitFilterTerms } from '#shared/text/index.ts'
import type { CellMetric } from './metrics.ts'
import type { Sort } from './TableHead.tsx'

/** A row of an in-memory table. */
export interface LocalRow {
  readonly key: string
  readonly namespace: string
  readonly name: string
  readonly cells: readonly Cell[]
  /** Keyed by column name. */
  readonly metrics?: Readonly<
    Record<string, { readonly cell: CellMetric; readonly sortValue: number | null }>
  >
}

const collator = new Intl.Collator('en', { numeric: true })

/** Sorts by a column, then namespace and name. Dates sort by age, and empty values always come last. */
export function sortRows(
  rows: readonly LocalRow[],
  columns: readonly Column[],
  { column, descending }: Sort,
): readonly LocalRow[] {
  const columnIndex = columns.findIndex(({ name }) => name === column)
  const isDate = columns[columnIndex]?.type === 'date'
  const getSortValue = (row: LocalRow): Cell => {
    if (column === 'Name') return row.name
    if (columnIndex < 0) return row.metrics?.[column]?.sortValue ?? null
    const cell = row.cells[columnIndex] ?? null
    return isDate && typeof cell === 'number' ? -cell : cell
  }
  const sign = descending ? -1 : 1
  return [...rows].sort(
    (a, b) =>
      compareCells(getSortValue(a), getSortValue(b), sign) ||
      collator.compare(a.namespace, b.namespace) ||
      collator.compare(a.name, b.name) ||
      (a.key < b.key ? -1 : 1),
  )
}

function compareCells(a: Cell, b: Cell, sign: number): number {
  const [isEmptyA, isEmptyB] = [a === null || a === '', b === null || b === '']
  if (isEmptyA || isEmptyB) return isEmptyA === isEmptyB ? 0 : isEmptyA ? 1 : -1
  if (typeof a === 'number' && typeof b === 'number') return sign * (a - b)
  return sign * collator.compare(String(a), String(b))
}

/** Returns the rows that contain every word of the filter. */
export function filterRows(rows: readonly LocalRow[], filter: string): readonly LocalRow[] {
  const terms = splitFilterTerms(filter)
  if (terms.length === 0) return rows
  return rows.filter(({ namespace, name, cells }) => {
    const text = [namespace, name, ...cells.filter(cell => typeof cell === 'string')].join('\n').toLowerCase()
    return terms.every(term => text.includes(term))
  })
}

export const column = (name: string, type: Column['type'] = 'string', description = ''): Column => ({
  name,
  description,
  type,
  priority: 0,
})
