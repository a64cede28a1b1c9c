import type { Cell } from '#shared/ipc/index.ts'
import { parseAge, quantityToNumber } from '#shared/kube/index.ts'
import { getCellText } from './cells.ts'
import { compareNatural } from './natural.ts'
import type { RowStore, StoredRow } from './rowStore.ts'

export interface Sort {
  readonly column: string
  readonly descending: boolean
}

type RowComparator = (a: StoredRow, b: StoredRow) => number

/**
 * Returns a total order: by the sort column, then namespace, name and context. An unknown column sorts by
 * name. Ascending age means youngest first. Missing values always sort last.
 * @param getMetric values for a metric column; they must not change while the comparator is in use
 */
export function createRowComparator(
  sort: Sort,
  getMetric: ((row: StoredRow) => number | null) | null = null,
): RowComparator {
  const sign = sort.descending ? -1 : 1
  const primary: RowComparator =
    getMetric === null
      ? createPrimaryComparator(sort)
      : (a, b) => compareValues(getMetric(a), getMetric(b), sign)
  return (a, b) => primary(a, b) || compareKeys(a, b)
}

function compareKeys(a: StoredRow, b: StoredRow): number {
  return (
    compareNatural(a.namespace, b.namespace) ||
    compareNatural(a.name, b.name) ||
    compareNatural(a.store.context, b.store.context) ||
    compareNatural(a.store.resource.resource, b.store.resource.resource) ||
    compareNatural(a.store.resource.group, b.store.resource.group)
  )
}

function createPrimaryComparator({ column, descending }: Sort): RowComparator {
  const sign = descending ? -1 : 1
  const columnName = column.toLowerCase()
  switch (columnName) {
    case 'name':
      return (a, b) => sign * compareNatural(a.name, b.name)
    case 'namespace':
      return (a, b) => sign * compareNatural(a.namespace, b.namespace)
    case 'context':
      return (a, b) => sign * compareNatural(a.store.context, b.store.context)
    case 'age':
      return (a, b) => compareValues(ageSortValue(a.created), ageSortValue(b.created), sign)
    case 'health': {
      const byCell = createColumnComparator(columnName, sign)
      return (a, b) => compareValues(healthRankOf(a), healthRankOf(b), sign) || byCell(a, b)
    }
    default:
      return createColumnComparator(columnName, sign)
  }
}

const healthRanks = { degraded: 0, unknown: 1, progressing: 2, suspended: 3, healthy: 4 } as const

function healthRankOf(row: StoredRow): number | null {
  const state = row.store.healthOf(row)?.state
  return state ? healthRanks[state] : null
}

function createColumnComparator(columnName: string, sign: number): RowComparator {
  const indexCache = new Map<RowStore, { readonly columns: unknown; readonly index: number }>()
  const columnIndexOf = (store: RowStore): number => {
    const cached = indexCache.get(store)
    if (cached !== undefined && cached.columns === store.columns) return cached.index
    const index = store.columns.findIndex(({ name }) => name.toLowerCase() === columnName)
    indexCache.set(store, { columns: store.columns, index })
    return index
  }
  const isQuantity = /capacity|memory|cpu|size|storage|request|limit/.test(columnName)
  const getValue = (row: StoredRow): number | string | null => {
    const index = columnIndexOf(row.store)
    if (index < 0) return null
    const cell = row.cells[index] ?? null
    return row.store.columns[index]?.type === 'date' ? dateSortValue(cell) : cellSortValue(cell, isQuantity)
  }
  return (a, b) =>
    // Rows from stores without the column sort last, and by name among themselves.
    columnIndexOf(a.store) < 0 && columnIndexOf(b.store) < 0
      ? sign * compareNatural(a.name, b.name)
      : compareValues(getValue(a), getValue(b), sign)
}

/** Negated, because a later timestamp means a smaller age. */
const ageSortValue = (created: number): number | null => (created === 0 ? null : -created)
const dateSortValue = (cell: Cell): number | null => (typeof cell === 'number' ? ageSortValue(cell) : null)

function cellSortValue(cell: Cell, isQuantity: boolean): number | string | null {
  if (cell === null || typeof cell === 'number') return cell
  const text = getCellText(cell)
  if (typeof cell === 'object' && text === '') return -cell.since
  if (text === '' || text === '<none>' || text === '<unknown>') return null
  return (isQuantity ? quantityToNumber(text) : null) ?? parseAge(text) ?? text
}

/** Numbers sort before strings when ascending. Null always sorts last. */
function compareValues(a: number | string | null, b: number | string | null, sign: number): number {
  if (a === null || b === null) return a === b ? 0 : a === null ? 1 : -1
  if (typeof a === 'number') return typeof b === 'number' ? sign * (a - b) : -sign
  return typeof b === 'number' ? sign : sign * compareNatural(a, b)
}
