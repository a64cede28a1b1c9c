import { pluralize } from '#shared/text/index.ts'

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
  readonly labelWidth: number
}

interface Span {
  readonly ms: number
  readonly id: string
  readonly label: string
}

const minuteMs = 60_000
const toSpan = (unit: string, minutes: number, count: number): Span => ({
  ms: count * minutes * minuteMs,
  id: `${count}${unit[0]}`,
  label: pluralize(count, unit),
})
const longestSpan = toSpan('day', 1440, 30)
const spans = [
  ...[1, 2, 3, 5, 10, 15, 20, 30, 45].map(count => toSpan('minute', 1, count)),
  ...[1, 2, 3, 4, 6, 9, 12, 18, 24].map(count => toSpan('hour', 60, count)),
  ...[2, 3, 5, 7, 10, 14, 21].map(count => toSpan('day', 1440, count)),
]
/** A time that is this many times older than the median would squeeze the others. */
const outlierFactor = 5
const markWidth = 0.04
/** At the smallest window size. */
const characterWidth = 0.01
const countWidth = 0.03
const maxLabelWidth = 0.5

/** The shortest span that contains the times, except for outliers. */
export function chooseSpan(times: readonly number[], end: number): Span {
  const ages = times.map(time => end - time).sort((a, b) => a - b)
  const median = ages[Math.floor((ages.length - 1) / 2)] ?? 0
  const oldest = ages.findLast(age => age <= median * outlierFactor) ?? 0
  return spans.find(({ ms }) => ms > oldest) ?? longestSpan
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
    const labelWidth = Math.min(maxLabelWidth, change.label.length * characterWidth + countWidth)
    const isFree = (start: number): boolean =>
      start >= 0 &&
      start + labelWidth <= 1 &&
      marks.every(
        mark =>
          mark.labelStart === null ||
          start >= mark.labelStart + mark.labelWidth ||
          start + labelWidth <= mark.labelStart,
      )
    if (neighbor === undefined)
      marks.push({
        position,
        change,
        others: [],
        labelWidth,
        labelStart: [position, position - labelWidth].find(isFree) ?? null,
      })
    else if (![neighbor.change, ...neighbor.others].some(({ detail }) => detail === change.detail))
      neighbor.others.push(change)
  }
  return marks.sort((a, b) => a.position - b.position)
}
