import { getUnclampedRow } from '#renderer/platform/keys/rowKeys.ts'

/** Identifies a line by its current index and its stable sequence number (-1 if the line is not loaded). */
export interface LineRef {
  readonly index: number
  readonly seq: number
}

/** The active line and the anchor of the selection. */
export interface LineCursor {
  readonly activeLine: LineRef
  readonly anchor: LineRef
}

/** Returns the inclusive range of selected indexes. */
export function getSelectedRange({ activeLine, anchor }: LineCursor): {
  readonly first: number
  readonly last: number
} {
  return {
    first: Math.min(activeLine.index, anchor.index),
    last: Math.max(activeLine.index, anchor.index),
  }
}

export function shiftCursor(cursor: LineCursor, delta: number): LineCursor {
  const move = (line: LineRef): LineRef => ({ ...line, index: Math.max(0, line.index + delta) })
  return { activeLine: move(cursor.activeLine), anchor: move(cursor.anchor) }
}

/** Returns the index that a key moves to, or null if it is not a navigation key. */
export function getNavigationTarget(
  key: string,
  index: number,
  pageSize: number,
  total: number,
): number | null {
  if (key === 'J') return index + 1
  if (key === 'K') return index - 1
  return getUnclampedRow(key, index, pageSize, total)
}
