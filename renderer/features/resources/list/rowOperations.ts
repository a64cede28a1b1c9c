import { announce } from '#renderer/components/ui/index.ts'
import { findContextEntry } from '#renderer/platform/live/index.ts'
import type { Column, Row } from '#shared/ipc/index.ts'
import { kindInfoForResource } from '#shared/kinds/index.ts'
import type { ObjectRef, ResourceInfo } from '#shared/kube/index.ts'
import { getOperationActions, type OperationAction } from '../operationActions.ts'

/**
 * Returns the operations for the rows. Returns none if the rows span contexts, since an operation runs in one
 * context. Also returns none if some selected rows are not loaded, since the operation would skip them.
 */
export function getRowOperations(
  rows: readonly Row[],
  selectedCount: number,
  kind: ResourceInfo | null,
  refOf: (row: Row) => ObjectRef,
  columns: readonly Pick<Column, 'name'>[],
): readonly OperationAction[] {
  const [first] = rows
  if (first === undefined || (selectedCount > 0 && rows.length !== selectedCount)) return []
  if (rows.some(({ context }) => context !== first.context)) return []
  const contextEntry = findContextEntry(first.context)
  return getOperationActions(
    first.context,
    rows.map(refOf),
    kind,
    contextEntry,
    getInapplicableRowActions(rows, kind, columns),
  )
}

/** Returns the loaded rows that are selected, or else the active row. */
export function getTargetRows(
  selected: ReadonlySet<string>,
  activeRow: Row | undefined,
  loadedRows: readonly (Row | undefined)[],
): readonly Row[] {
  if (selected.size === 0) return activeRow === undefined ? [] : [activeRow]
  const rows = new Map<string, Row>()
  for (const row of loadedRows) if (row !== undefined && selected.has(row.key)) rows.set(row.key, row)
  return [...rows.values()]
}

/** Opens the delete dialog, or announces why the rows cannot be deleted. */
export function deleteRows(operations: readonly OperationAction[]): void {
  const deletion = operations.find(({ id }) => id === 'delete')
  if (deletion !== undefined) deletion.run()
  else
    announce(
      'Cannot delete the selected rows together. Select rows from only one context. If some selected rows are not loaded yet, scroll to load them.',
    )
}

/** The actions that apply to none of the rows in their current state. */
export function getInapplicableRowActions(
  rows: readonly Row[],
  kind: ResourceInfo | null,
  columns: readonly Pick<Column, 'name'>[],
): ReadonlySet<string> {
  const getUnavailable = kind === null ? undefined : kindInfoForResource(kind)?.unavailableActions
  const columnNames = columns.map(({ name }) => name.toLowerCase())
  const [first = [], ...others] = rows.map(
    ({ cells, health }) =>
      getUnavailable?.(column => String(cells[columnNames.indexOf(column)] ?? ''), health) ?? [],
  )
  return new Set(first.filter(id => others.every(ids => ids.includes(id))))
}
