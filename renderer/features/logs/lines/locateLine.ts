/** A contiguous range of log entries. `seq` is an entry's line number. */
export interface LogWindow {
  /** The index of the first entry. */
  readonly start: number
  readonly entries: readonly { readonly seq: number }[]
  /** The total number of entries in the log. */
  readonly total: number
}

/** The index range that contains the target, and the number of windows requested so far. */
export interface SearchBounds {
  readonly low: number
  readonly high: number
  readonly steps: number
}

/** The entry's index, or the start of the next window to request. */
export type LocateResult =
  | { readonly type: 'found'; readonly index: number }
  | { readonly type: 'request'; readonly start: number; readonly bounds: SearchBounds }

export const initialBounds: SearchBounds = { low: 0, high: Number.MAX_SAFE_INTEGER, steps: 0 }

/**
 * After this many steps, switch from interpolation to binary search. Interpolation converges slowly if the
 * filtered lines are unevenly distributed.
 */
const maxInterpolationSteps = 4

/**
 * Finds the index of a line number, or of the next line if that one is gone. Trimming and filter changes
 * shift indexes, but line numbers are stable.
 */
export function locateLine(
  window: LogWindow,
  lineNumber: number,
  bounds: SearchBounds = initialBounds,
): LocateResult {
  const { start, entries, total } = window
  const first = entries[0]
  const last = entries.at(-1)
  const high = Math.min(bounds.high, total)
  if (total === 0) return { type: 'found', index: 0 }
  if (first === undefined || last === undefined)
    return requestWindow(Math.max(0, total - 1), { ...bounds, high: total })
  const matchOffset = entries.findIndex(entry => entry.seq === lineNumber)
  if (matchOffset >= 0) return { type: 'found', index: start + matchOffset }
  const density = Math.min(1, entries.length / Math.max(1, last.seq - first.seq + 1))
  const halfWindow = Math.floor(entries.length / 2)
  if (lineNumber < first.seq) {
    if (start <= bounds.low) return { type: 'found', index: start }
    const guess = start - Math.ceil((first.seq - lineNumber) * density) - halfWindow
    return requestWindow(guess, { ...bounds, high: start }, halfWindow)
  }
  if (lineNumber > last.seq) {
    const end = start + entries.length
    if (end >= high) return { type: 'found', index: Math.min(end, total - 1) }
    const guess = end + Math.floor((lineNumber - last.seq) * density) - halfWindow
    return requestWindow(guess, { ...bounds, low: end, high }, halfWindow)
  }
  return { type: 'found', index: start + entries.findIndex(entry => entry.seq > lineNumber) }
}

function requestWindow(guess: number, { low, high, steps }: SearchBounds, halfWindow = 0): LocateResult {
  const middle = Math.floor((low + high) / 2) - halfWindow
  const start = steps < maxInterpolationSteps ? guess : middle
  return {
    type: 'request',
    start: Math.max(low - halfWindow, 0, Math.min(high - 1, start)),
    bounds: { low, high, steps: steps + 1 },
  }
}
