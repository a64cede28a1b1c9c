import { targetOf } from '#renderer/components/table/index.ts'

/** Identifies a line by its current index and by its number, which stays the same when indexes shift. */
export interface Marked {
  readonly place: number
  readonly number: number
}

/** The active line and the anchor of the selection. */
export interface LineCursor {
  readonly active: Marked
  readonly anchor: Marked
}

/** Returns the inclusive range of selected indexes. */
export function selectedOf({ active, anchor }: LineCursor): {
  readonly first: number
  readonly last: number
} {
  return {
    first: Math.min(active.place, anchor.place),
    last: Math.max(active.place, anchor.place),
  }
}

export function shifted(cursor: LineCursor, by: number): LineCursor {
  const move = (marked: Marked): Marked => ({ ...marked, place: Math.max(0, marked.place + by) })
  return { active: move(cursor.active), anchor: move(cursor.anchor) }
}

/** Returns the index that a key moves to, or null if it is not a navigation key. */
export function keyTarget(key: string, place: number, page: number, total: number): number | null {
  if (key === 'J') return place + 1
  if (key === 'K') return place - 1
  return targetOf(key, place, page, total)
}
