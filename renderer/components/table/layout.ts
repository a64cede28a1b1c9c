import type { ShownColumn } from './columns.ts'
import { isStatusColumn } from './columns.ts'

/** In pixels. */
export interface ColumnPlace {
  readonly left: number
  readonly width: number
}

export interface ColumnLayout {
  readonly places: readonly ColumnPlace[]
  /** The total width, including distributed spare space. */
  readonly width: number
}

/** The minimum user-set width, in pixels. */
export const narrowest = 48

/** The name column grows by this fraction of its width before other columns grow. */
const nameGrowth = 0.5

/** Text and name columns do not shrink below this many pixels. */
const leastText = 130
const leastName = 0.75

/**
 * Lays out columns side by side. Spare space goes to the name column first, then to all columns
 * proportionally. If space is short, name and text columns shrink to fit. If that is not enough, nothing
 * shrinks and the table scrolls. User-set widths never change.
 * All widths are in pixels, and both maps are keyed by column name.
 */
export function placeColumns(
  columns: readonly ShownColumn[],
  fitted: ReadonlyMap<string, number>,
  chosen: ReadonlyMap<string, number>,
  room: number,
): ColumnLayout {
  const whole = columns.map(({ name }) => chosen.get(name) ?? fitted.get(name) ?? narrowest)
  const least = narrowed(columns, whole, chosen, room)
  const grows = columns.map(({ name }) => !chosen.has(name))
  const widths = [...least]
  let spare = room - sum(least)
  const name = columns.findIndex(column => column.type === 'name' && !chosen.has(column.name))
  if (name >= 0 && spare > 0) {
    const extra = Math.min(spare, (least[name] ?? 0) * nameGrowth)
    widths[name] = (least[name] ?? 0) + extra
    spare -= extra
  }
  const growing = sum(widths.filter((_, index) => grows[index]))
  if (spare > 0 && growing > 0) {
    const factor = 1 + spare / growing
    for (const [index, width] of widths.entries()) if (grows[index]) widths[index] = width * factor
  }
  const places: ColumnPlace[] = []
  let left = 0
  for (const width of widths) {
    // Round to whole pixels to avoid blurry text.
    const right = Math.round(left + width)
    places.push({ left: Math.round(left), width: right - Math.round(left) })
    left += width
  }
  return { places, width: Math.round(left) }
}

function narrowed(
  columns: readonly ShownColumn[],
  widths: readonly number[],
  chosen: ReadonlyMap<string, number>,
  room: number,
): readonly number[] {
  const missing = sum(widths) - room
  if (missing <= 0) return widths
  const nameShare = columns.some(({ name }) => name === 'Message') ? 0.5 : leastName
  const gives = columns.map((column, index) =>
    chosen.has(column.name) ? 0 : (widths[index] ?? 0) - leastOf(column, widths[index] ?? 0, nameShare),
  )
  const most = sum(gives)
  if (missing > most) return widths
  return widths.map((width, index) => width - ((gives[index] ?? 0) * missing) / most)
}

function leastOf(column: ShownColumn, width: number, nameShare: number): number {
  if (column.type === 'name')
    return column.keepsWidth ? width : Math.max(width * nameShare, Math.min(width, leastText))
  const isText =
    column.type === 'cell' && !column.isNumber && !column.showsHealth && !isStatusColumn(column.name)
  return isText ? Math.min(width, leastText) : width
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0)
}

/** The rows from `first` to `last` (exclusive) are drawn. */
export interface RowRange {
  readonly first: number
  readonly last: number
}

/** Extra rows rendered beyond the viewport, in case scrolling runs a frame ahead. */
const overscan = 4

/** Returns the rows to render at a scroll offset. The header is one row high. */
export function rowsAt(top: number, height: number, rowHeight: number, matching: number): RowRange {
  const first = Math.floor(top / rowHeight) - overscan
  const last = Math.ceil((top + height) / rowHeight) + overscan
  return { first: Math.min(Math.max(0, first), matching), last: Math.max(0, Math.min(matching, last)) }
}

/** Returns the number of rows that Page Down moves. */
export function pageOf(height: number, rowHeight: number): number {
  return Math.max(1, Math.floor(height / rowHeight) - 2)
}

/** Returns the nearest scroll offset at which the row is fully visible below the header. */
export function scrollShowing(index: number, top: number, height: number, rowHeight: number): number {
  const start = index * rowHeight
  const end = start + 2 * rowHeight
  if (start < top) return start
  return end > top + height ? end - height : top
}
