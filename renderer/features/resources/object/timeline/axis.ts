import { getEndTime, type TimelineEntry } from './entries.ts'

const minute = 60_000
const hour = 60 * minute

export const timeRanges = [
  { id: '15m', label: '15 minutes', durationMs: 15 * minute },
  { id: '1h', label: '1 hour', durationMs: hour },
  { id: '6h', label: '6 hours', durationMs: 6 * hour },
  { id: '24h', label: '24 hours', durationMs: 24 * hour },
  { id: '7d', label: '7 days', durationMs: 7 * 24 * hour },
] as const
export type TimeRange = (typeof timeRanges)[number]['id'] | 'all'

/** Clips entries that start just before a range, rather than switching to a much longer range. */
const rangeTolerance = 1.1

/** Returns the shortest range that shows all events, or the latest entry if there are no events. */
export function getDefaultRange(entries: readonly TimelineEntry[], now: number): TimeRange {
  const events = entries.filter(({ type }) => type === 'event')
  const [latest] = entries
  const oldest =
    events.length > 0 ? Math.min(...events.map(({ from }) => from)) : latest && getEndTime(latest)
  if (oldest === undefined) return '1h'
  return timeRanges.find(({ durationMs }) => oldest >= now - durationMs * rangeTolerance)?.id ?? 'all'
}

/** Times are in milliseconds since the epoch. */
export interface Axis {
  readonly start: number
  readonly end: number
}

export function createAxis(range: TimeRange, entries: readonly TimelineEntry[], now: number): Axis {
  const preset = timeRanges.find(({ id }) => id === range)
  if (preset !== undefined) return { start: now - preset.durationMs, end: now }
  const oldest = Math.min(now - 15 * minute, ...entries.map(({ from }) => from))
  return { start: oldest - (now - oldest) * 0.02, end: now }
}

/** Returns the position of a timestamp on the axis, from 0 to 1. */
export function getAxisPosition({ start, end }: Axis, timestamp: number): number {
  return Math.min(1, Math.max(0, (timestamp - start) / (end - start)))
}

const tickIntervalsMs = [
  1, 2, 5, 10, 15, 30, 60, 120, 240, 360, 720, 1440, 2880, 10_080, 43_200, 129_600, 525_600,
].map(minutes => minutes * minute)
const maxTicks = 7

/** Returns tick timestamps, aligned to round local times. */
export function getTicks({ start, end }: Axis): readonly number[] {
  const stepMs =
    tickIntervalsMs.find(candidate => (end - start) / candidate <= maxTicks) ?? (end - start) / maxTicks
  const offsetMs = new Date(start).getTimezoneOffset() * minute
  const ticks: number[] = []
  for (let tick = Math.ceil((start - offsetMs) / stepMs) * stepMs + offsetMs; tick <= end; tick += stepMs)
    ticks.push(tick)
  return ticks
}

/** One row of the timeline. */
export interface Lane {
  readonly name: string
  readonly type: TimelineEntry['type']
  readonly entries: readonly TimelineEntry[]
}

const laneOrder: readonly TimelineEntry['type'][] = ['change', 'condition', 'container', 'event']
/** Keeps the chart easy to scan. */
const maxLanes = 14

/** Groups visible entries into lanes: changes, conditions, containers, then events by reason. */
export function buildLanes(
  entries: readonly TimelineEntry[],
  { start }: Axis,
): { readonly lanes: readonly Lane[]; readonly hiddenCount: number } {
  const visible = entries.filter(({ to }) => to === null || to >= start)
  const lanes = Map.groupBy(visible, ({ type, lane }) => `${laneOrder.indexOf(type)} ${lane}`)
  const sorted = [...lanes.values()]
    .flatMap((laneEntries): readonly Lane[] => {
      const [first] = laneEntries
      return first === undefined ? [] : [{ name: first.lane, type: first.type, entries: laneEntries }]
    })
    .sort((a, b) => laneOrder.indexOf(a.type) - laneOrder.indexOf(b.type))
  return { lanes: sorted.slice(0, maxLanes), hiddenCount: Math.max(0, sorted.length - maxLanes) }
}
