import { useRef } from 'react'
import type { TableSnapshot } from '#renderer/components/table/index.ts'
import type { Row } from '#shared/ipc/index.ts'

/**
 * Returns the selected rows, or else the active row. Selected rows that have scrolled out of the loaded
 * window keep their last known value.
 */
export function useTargetRows(
  selected: ReadonlySet<string>,
  active: Row | undefined,
  snapshot: TableSnapshot,
): readonly Row[] {
  const cache = useRef<ReadonlyMap<string, Row>>(new Map())
  if (selected.size === 0) {
    if (cache.current.size > 0) cache.current = new Map()
    return active === undefined ? [] : [active]
  }
  const next = new Map<string, Row>()
  for (const [key, row] of cache.current) if (selected.has(key)) next.set(key, row)
  for (const row of snapshot.rows) if (row !== undefined && selected.has(row.key)) next.set(row.key, row)
  cache.current = next
  return [...next.values()]
}
