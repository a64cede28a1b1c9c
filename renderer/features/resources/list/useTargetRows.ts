import { useRef } from 'react'
import type { TableSnapshot } from '#renderer/components/table/index.ts'
import type { Row } from '#shared/ipc/index.ts'
import { getTargetRows } from './rowOperations.ts'

/**
 * Returns the selected rows, or else the active row. Selected rows that have scrolled out of the loaded
 * window keep their last known value.
 */
export function useTargetRows(
  selected: ReadonlySet<string>,
  active: Row | undefined,
  snapshot: TableSnapshot,
): readonly Row[] {
  const lastSelected = useRef<readonly Row[]>([])
  const rows = getTargetRows(selected, active, [...lastSelected.current, ...snapshot.rows])
  lastSelected.current = selected.size === 0 ? [] : rows
  return rows
}
