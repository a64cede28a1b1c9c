import type { Cell, Column } from '#shared/ipc/index.ts'
import { filterWords } from '#shared/text/index.ts'
import type { CellFigure } from './figures.ts'
import type { Sort } from './TableHead.tsx'

/** A row of an in-memory table. */
export interface LocalRow {
  readonly key: string
  readonly namespace: string
  readonly name: string
  readonly cells: readonly Cell[]
  /** Keyed by column name. `order` is the sort value. */
  readonly figures: Readonly<Record<string, { readonly cell: CellFigure; readonly order: number | null }>>
}

const words = new Intl.Collator('en', { numeric: true })

/** Sorts by a column, then by namespace and name. Ages sort newest first, and empty values last. */
export function sortedRows(
  rows: readonly LocalRow[],
  columns: readonly Column[],
  { column, descending }: Sort,
): readonly LocalRow[] {
  const place = columns.findIndex(({ name }) => name === column)
  const isDate = columns[place]?.type === 'date'
  const orderOf = (row: LocalRow): Cell => {
    if (column === 'Name') return row.name
    if (place < 0) return row.figures[column]?.order ?? null
    const cell = row.cells[place] ?? null
    return isDate && typeof cell === 'number' ? -cell : cell
  }
  const sign = descending ? -1 : 1
  return [...rows].sort(
    (a, b) =>
      compared(orderOf(a), orderOf(b), sign) ||
      words.compare(a.namespace, b.namespace) ||
      words.compare(a.name, b.name) ||
      (a.key < b.key ? -1 : 1),
  )
}

function compared(a: Cell, b: Cell, sign: number): number {
  const [isNoneA, isNoneB] = [a === null || a === '', b === null || b === '']
  if (isNoneA || isNoneB) return isNoneA === isNoneB ? 0 : isNoneA ? 1 : -1
  if (typeof a === 'number' && typeof b === 'number') return sign * (a - b)
  return sign * words.compare(String(a), String(b))
}

/** Returns the rows that contain every word of the filter. */
export function filteredRows(rows: readonly LocalRow[], filter: string): readonly LocalRow[] {
  const wanted = filterWords(filter)
  if (wanted.length === 0) return rows
  return rows.filter(({ namespace, name, cells }) => {
    const text = [namespace, name, ...cells.filter(cell => typeof cell === 'string')].join('\n').toLowerCase()
    return wanted.every(word => text.includes(word))
  })
}

export const column = (name: string, type: Column['type'] = 'string', description = ''): Column => ({
  name,
  description,
  type,
  priority: 0,
})
