/** Entries from `first` to `last` (exclusive). */
export interface PlaceRange {
  readonly first: number
  readonly last: number
}

/** The lines to request from the main process. `end` follows new lines. */
export interface LogWindow {
  readonly start: number | 'end'
  readonly count: number
}

/** Extra lines rendered outside the viewport, to avoid blank areas while scrolling. */
export const overscan = 8
/** The protocol's limit. */
const largest = 500

/** Returns the range to render when the given line is at the top edge. */
export function drawnFrom(place: number, viewport: number, unit: number, total: number): PlaceRange {
  const first = Math.max(0, Math.min(total, place - overscan))
  return { first, last: Math.max(first, Math.min(total, place + linesIn(viewport, unit) + overscan)) }
}

/** Returns the range to render at the end of the log. */
export function drawnAtEnd(viewport: number, unit: number, total: number): PlaceRange {
  return { first: Math.max(0, total - linesIn(viewport, unit) - overscan), last: total }
}

function linesIn(viewport: number, unit: number): number {
  return Math.ceil(viewport / unit) + 1
}

/** Returns the window to request while following. */
export function windowAtEnd(viewport: number, unit: number): LogWindow {
  return { start: 'end', count: Math.min(largest, linesIn(viewport, unit) + 2 * overscan) }
}

/**
 * Returns the window to request for a rendered range. The current window is kept while it covers the range
 * plus a margin, to avoid a request on every scroll step.
 */
export function windowAround(current: LogWindow, { first, last }: PlaceRange, total: number): LogWindow {
  const drawn = Math.max(1, last - first)
  const margin = Math.ceil(drawn / 2)
  if (current.start !== 'end') {
    const end = current.start + current.count
    const isCovered =
      (current.start === 0 || current.start <= first - margin) && (end >= total || end >= last + margin)
    if (isCovered) return current
  }
  const count = Math.min(largest, drawn * 4)
  return { start: Math.max(0, first - Math.floor((count - drawn) / 2)), count }
}
