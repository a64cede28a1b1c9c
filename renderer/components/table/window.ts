export interface RowWindow {
  readonly start: number
  readonly count: number
}

export const initialWindow: RowWindow = { start: 0, count: 120 }
/** The number of extra pages to prefetch per side. */
const prefetchPages = 2
const minWindowSize = 60
/** The protocol's limit. */
const maxWindowSize = 500

/**
 * Returns the window to request when rows `first` to `last` (exclusive) are visible. To limit requests, it
 * stays the same until the visible rows approach its edge. A new window extends further in the scroll
 * direction.
 */
export function planWindow(current: RowWindow, first: number, last: number, rowCount: number): RowWindow {
  const visibleCount = Math.max(1, last - first)
  const margin = Math.ceil(visibleCount / 2)
  const end = current.start + current.count
  const isCovered =
    (current.start === 0 || current.start <= first - margin) && (end >= rowCount || end >= last + margin)
  if (isCovered && current.start <= first && end >= Math.min(last, rowCount)) return current
  const count = Math.min(maxWindowSize, Math.max(minWindowSize, visibleCount * (1 + 2 * prefetchPages)))
  const isDownward = first >= current.start
  const rowsBefore = Math.floor((count - visibleCount) * (isDownward ? 0.3 : 0.7))
  return { start: Math.max(0, first - rowsBefore), count }
}
