import type { Cell, Column, Row } from '#shared/ipc/index.ts'
import { healthText } from '#shared/kinds/index.ts'
import { type RowStore, rowKey, type StoredRow } from './rowStore.ts'

interface ColumnOptions {
  readonly showContext: boolean
  readonly showNamespace: boolean
  readonly getContextName: (context: string) => string
}

function textColumn(name: string, description: string): Column {
  return { name, description, type: 'string', priority: 0 }
}

const contextColumn = textColumn('Context', 'Context of the row')
const namespaceColumn = textColumn('Namespace', 'Namespace of the object')
const healthColumn = textColumn('Health', 'Health, computed from the status of the object')

/**
 * Merges the columns of several stores by name. Adds Context and Namespace before them and Health after them,
 * as needed.
 */
export class ViewColumns {
  readonly columns: readonly Column[]
  readonly #options: ColumnOptions
  readonly #showHealth: boolean
  /** For each store, the cell index of each column, or -1 if the store does not have it. */
  readonly #cellIndexes = new Map<RowStore, readonly number[]>()

  constructor(stores: readonly RowStore[], options: ColumnOptions) {
    this.#options = options
    const byName = new Map<string, Column>()
    for (const store of stores)
      for (const column of store.columns) if (!byName.has(column.name)) byName.set(column.name, column)
    const storeColumns = [...byName.values()]
    for (const store of stores) {
      const indexes = storeColumns.map(({ name }) => store.columns.findIndex(column => column.name === name))
      this.#cellIndexes.set(store, indexes)
    }
    const hasColumns = storeColumns.length > 0
    this.#showHealth = !byName.has(healthColumn.name) && stores.some(store => store.needsHealthColumn)
    this.columns = [
      ...(hasColumns && options.showContext ? [contextColumn] : []),
      ...(hasColumns && options.showNamespace ? [namespaceColumn] : []),
      ...storeColumns,
      ...(this.#showHealth ? [healthColumn] : []),
    ]
  }

  toRow(row: StoredRow): Row {
    const { store, namespace, name, uid, created, deleting, changedAt } = row
    const indexes = this.#cellIndexes.get(store) ?? []
    const cells: Cell[] = []
    if (this.#options.showContext) cells.push(this.#options.getContextName(store.context))
    if (this.#options.showNamespace) cells.push(namespace)
    for (const index of indexes) cells.push(row.cells[index] ?? null)
    const health = store.healthOf(row)
    if (this.#showHealth) cells.push(healthText(health))
    return {
      key: rowKey(row),
      context: store.context,
      namespace,
      name,
      uid,
      cells,
      created,
      deleting,
      changedAt,
      ...(health && { health }),
    }
  }
}
