export interface AxisChange {
  readonly time: number
  readonly label: string
  readonly detail: string
  readonly url: string
}

/** Changes that are too close to draw apart. Positions are fractions of the axis. */
export interface AxisMark {
  readonly position: number
  readonly change: AxisChange
  readonly others: AxisChange[]
  /** Null if the label would overlap another. */
  readonly labelStart: number | null
}

const minuteMs = 60_000
const longestSpan = { ms: 30 * 24 * 60 * minuteMs, id: '30d', label: '30 days' }
const spans = [
  { ms: 10 * minuteMs, id: '10m', label: '10 minutes' },
  { ms: 60 * minuteMs, id: '1h', label: '1 hour' },
  { ms: 6 * 60 * minuteMs, id: '6h', label: '6 hours' },
  { ms: 24 * 60 * minuteMs, id: '24h', label: '24 hours' },
  { ms: 7 * 24 * 60 * minuteMs, id: '7d', label: '7 days' },
]
export const labelWidth = 0.2
const markWidth = 0.04

/** The shortest span in which at least half of the problems began, so that an old one cannot squeeze the others. */
export function chooseSpan(starts: readonly number[], end: number): typeof longestSpan {
  return (
    spans.find(({ ms }) => 2 * starts.filter(time => time > end - ms).length >= starts.length) ?? longestSpan
  )
}

export function positionOf(time: number, end: number, spanMs: number): number {
  return Math.min(1, Math.max(0, 1 - (end - time) / spanMs))
}

/** @param changes the most important first */
export function positionChanges(
  changes: readonly AxisChange[],
  end: number,
  spanMs: number,
): readonly AxisMark[] {
  const marks: AxisMark[] = []
  for (const change of changes) {
    if (change.time < end - spanMs) continue
    const position = positionOf(change.time, end, spanMs)
    const neighbor = marks.find(mark => Math.abs(mark.position - position) < markWidth)
    const isFree = (start: number): boolean =>
      start >= 0 &&
      start + labelWidth <= 1 &&
      marks.every(({ labelStart }) => labelStart === null || Math.abs(labelStart - start) >= labelWidth)
    if (neighbor === undefined)
      marks.push({
        position,
        change,
        others: [],
        labelStart: [position, position - labelWidth].find(isFree) ?? null,
      })
    else if (![neighbor.change, ...neighbor.others].some(({ detail }) => detail === change.detail))
      neighbor.others.push(change)
  }
  return marks.sort((a, b) => a.position - b.position)
}
