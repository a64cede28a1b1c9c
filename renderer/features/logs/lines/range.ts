/** Line indexes from `first` (inclusive) to `last` (exclusive). */
export interface IndexRange {
  readonly first: number
  readonly last: number
}

/** The lines to request from the main process. With `start: 'end'`, the window follows new lines. */
export interface LogWindow {
  readonly start: number | 'end'
  readonly count: number
}

/** Extra lines rendered outside the viewport, to avoid blank areas while scrolling. */
export const overscan = 8
/** The maximum number of lines that the main process sends at once. */
const maxWindowSize = 500

/** Returns the range to render when the given line is at the top edge. */
export function getRangeFrom(
  index: number,
  viewportHeight: number,
  rowHeight: number,
  total: number,
): IndexRange {
  const first = Math.max(0, Math.min(total, index - overscan))
  return {
    first,
    last: Math.max(first, Math.min(total, index + countVisibleLines(viewportHeight, rowHeight) + overscan)),
  }
}

/** Returns the range to render at the end of the log. */
export function getRangeAtEnd(viewportHeight: number, rowHeight: number, total: number): IndexRange {
  return { first: Math.max(0, total - countVisibleLines(viewportHeight, rowHeight) - overscan), last: total }
}

function countVisibleLines(viewportHeight: number, rowHeight: number): number {
  return Math.ceil(viewportHeight / rowHeight) + 1
}

/** Returns the window to request while following the log. */
export function getWindowAtEnd(viewportHeight: number, rowHeight: number): LogWindow {
  return {
    start: 'end',
    count: Math.min(maxWindowSize, countVisibleLines(viewportHeight, rowHeight) + 2 * overscan),
  }
}

/**
 * Returns the window to request for a rendered range. The current window is kept while it covers the range
 * plus a margin, to avoid a request on every scroll step.
 */
export function getWindowAround(current: LogWindow, { first, last }: IndexRange, total: number): LogWindow {
  const length = Math.max(1, last - first)
  const margin = Math.ceil(length / 2)
  if (current.start !== 'end') {
    const end = current.start + current.count
    const isCovered =
      (current.start === 0 || current.start <= first - margin) && (end >= total || end >= last + margin)
    if (isCovered) return current
  }
  const count = Math.min(maxWindowSize, length * 4)
  return { start: Math.max(0, first - Math.floor((count - length) / 2)), count }
}
