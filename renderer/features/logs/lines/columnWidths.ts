import type { LogEntry } from '#shared/ipc/index.ts'
import { getFieldText } from './cells.ts'

/** Column width limits, in characters. */
const minWidth = 6
const maxWidth = 60

/**
 * Returns each column's width in characters. Widths never shrink, so that columns do not jump as lines
 * arrive.
 */
export function computeColumnWidths(
  columns: readonly string[],
  entries: readonly LogEntry[],
  previous: readonly number[],
): readonly number[] {
  const widths = columns.map((column, index) => Math.max(minWidth, previous[index] ?? 0, column.length + 2))
  for (const entry of entries) {
    if (entry.type !== 'line' || entry.fields === null) continue
    for (const [index, column] of columns.entries()) {
      const { length } = getFieldText(entry, column)
      if (length + 2 > (widths[index] ?? 0)) widths[index] = length + 2
    }
  }
  return widths.map(width => Math.min(maxWidth, width))
}
