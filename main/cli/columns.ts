import { escapeHidden, hiddenCharPlaceholder } from '#shared/kube/index.ts'

/** kubectl's minimum column width, excluding padding. */
const minWidth = 3

/**
 * Pads each column to its widest cell, with three spaces between columns.
 * @param widths widths from earlier rows of the same table; updated in place
 */
export function alignColumns(
  header: readonly string[],
  rows: readonly (readonly string[])[],
  widths: number[] = [],
): string[] {
  const lines = [header, ...rows].map(row => row.map(escapeCell))
  for (const line of lines)
    for (const [column, cell] of line.entries())
      widths[column] = Math.max(widths[column] ?? minWidth, cell.length)
  return lines.map(line =>
    line
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join('   ')
      .trimEnd(),
  )
}

/** Escapes control characters so that a cell always occupies one line. */
function escapeCell(text: string): string {
  return escapeHidden(text).replace(/[\t\r\n]/g, character => hiddenCharPlaceholder(character.charCodeAt(0)))
}
