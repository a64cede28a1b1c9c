import type { DisplayColumn } from './columns.ts'
import { isStatusColumn } from './columns.ts'

/** In pixels. */
export interface ColumnPosition {
  readonly left: number
  readonly width: number
}

export interface ColumnLayout {
  readonly positions: readonly ColumnPosition[]
  /** The total width, including distributed spare space. */
  readonly width: number
}

/** The minimum user-set width, in pixels. */
export const minColumnWidth = 48

/** The name column grows by this fraction of its width before other columns grow. */
const nameGrowthRatio = 0.5

/** Text and name columns do not shrink below this many pixels. */
const minTextWidth = 130
const minNameWidthRatio = 0.75

/**
 * Lays out columns side by side. Spare space goes to the name column first, then to all columns
 * proportionally. If space is short, name and text columns shrink to fit. If that is not enough, nothing
 * shrinks and the table scrolls. User-set widths never change.
 * All widths are in pixels, and both maps are keyed by column name.
 */
export function layOutColumns(
  columns: readonly DisplayColumn[],
  contentWidths: ReadonlyMap<string, number>,
  userWidths: ReadonlyMap<string, number>,
  availableWidth: number,
): ColumnLayout {
  const preferredWidths = columns.map(
    ({ name }) => userWidths.get(name) ?? contentWidths.get(name) ?? minColumnWidth,
  )
  const baseWidths = shrinkToFit(columns, preferredWidths, userWidths, availableWidth)
  const canGrow = columns.map(({ name }) => !userWidths.has(name))
  const widths = [...baseWidths]
  let spareWidth = availableWidth - sum(baseWidths)
  const nameIndex = columns.findIndex(column => column.type === 'name' && !userWidths.has(column.name))
  if (nameIndex >= 0 && spareWidth > 0) {
    const extra = Math.min(spareWidth, (baseWidths[nameIndex] ?? 0) * nameGrowthRatio)
    widths[nameIndex] = (baseWidths[nameIndex] ?? 0) + extra
    spareWidth -= extra
  }
  const growableWidth = sum(widths.filter((_, index) => canGrow[index]))
  if (spareWidth > 0 && growableWidth > 0) {
    const factor = 1 + spareWidth / growableWidth
    for (const [index, width] of widths.entries()) if (canGrow[index]) widths[index] = width * factor
  }
  const positions: ColumnPosition[] = []
  let left = 0
  for (const width of widths) {
    // Round to whole pixels to avoid blurry text.
    const right = Math.round(left + width)
    positions.push({ left: Math.round(left), width: right - Math.round(left) })
    left += width
  }
  return { positions, width: Math.round(left) }
}

function shrinkToFit(
  columns: readonly DisplayColumn[],
  widths: readonly number[],
  userWidths: ReadonlyMap<string, number>,
  availableWidth: number,
): readonly number[] {
  const overflow = sum(widths) - availableWidth
  if (overflow <= 0) return widths
  const nameRatio = columns.some(({ name }) => name === 'Message') ? 0.5 : minNameWidthRatio
  const slack = columns.map((column, index) => {
    const width = widths[index] ?? 0
    return userWidths.has(column.name) ? 0 : width - getMinWidth(column, width, nameRatio)
  })
  const totalSlack = sum(slack)
  if (overflow > totalSlack) return widths
  return widths.map((width, index) => width - ((slack[index] ?? 0) * overflow) / totalSlack)
}

function getMinWidth(column: DisplayColumn, width: number, nameRatio: number): number {
  if (column.type === 'name')
    return column.keepWidth ? width : Math.max(width * nameRatio, Math.min(width, minTextWidth))
  const isText =
    column.type === 'cell' && !column.isNumber && !column.isHealthColumn && !isStatusColumn(column.name)
  return isText ? Math.min(width, minTextWidth) : width
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0)
}

/** The row indexes to render. `last` is exclusive. */
export interface RowRange {
  readonly first: number
  readonly last: number
}

/** Extra rows rendered beyond the viewport, in case scrolling runs a frame ahead. */
const overscan = 4

/** Returns the rows to render at a scroll offset. The header is one row high. */
export function getVisibleRange(top: number, height: number, rowHeight: number, rowCount: number): RowRange {
  const first = Math.floor(top / rowHeight) - overscan
  const last = Math.ceil((top + height) / rowHeight) + overscan
  return { first: Math.min(Math.max(0, first), rowCount), last: Math.max(0, Math.min(rowCount, last)) }
}

/** Returns the number of rows that Page Down moves. */
export function getPageSize(height: number, rowHeight: number): number {
  return Math.max(1, Math.floor(height / rowHeight) - 2)
}

/** Returns the nearest scroll offset at which the row is fully visible below the header. */
export function getScrollTopForRow(index: number, top: number, height: number, rowHeight: number): number {
  const start = index * rowHeight
  const end = start + 2 * rowHeight
  if (start < top) return start
  return end > top + height ? end - height : top
}
