import { type Entry, endOf } from './entries.ts'

const minute = 60_000
const hour = 60 * minute

/** Selectable time ranges. Lengths are in milliseconds. */
export const spans = [
  { id: '15m', label: '15 minutes', length: 15 * minute },
  { id: '1h', label: '1 hour', length: hour },
  { id: '6h', label: '6 hours', length: 6 * hour },
  { id: '24h', label: '24 hours', length: 24 * hour },
  { id: '7d', label: '7 days', length: 7 * 24 * hour },
] as const
export type Span = (typeof spans)[number]['id'] | 'all'

/** Clips entries that start just before a span, rather than switching to a much longer span. */
const slack = 1.1

/** Returns the shortest span that shows all events, or the latest entry if there are no events. */
export function fittingSpan(entries: readonly Entry[], now: number): Span {
  const events = entries.filter(({ type }) => type === 'event')
  const [latest] = entries
  const oldest = events.length > 0 ? Math.min(...events.map(({ from }) => from)) : latest && endOf(latest)
  if (oldest === undefined) return '1h'
  return spans.find(({ length }) => oldest >= now - length * slack)?.id ?? 'all'
}

/** Times are in milliseconds since the epoch. */
export interface Axis {
  readonly start: number
  readonly end: number
}

export function axisOf(span: Span, entries: readonly Entry[], now: number): Axis {
  const known = spans.find(({ id }) => id === span)
  if (known !== undefined) return { start: now - known.length, end: now }
  const oldest = Math.min(now - 15 * minute, ...entries.map(({ from }) => from))
  return { start: oldest - (now - oldest) * 0.02, end: now }
}

/** Returns the position of a timestamp on the axis, from 0 to 1. */
export function placeOn({ start, end }: Axis, moment: number): number {
  return Math.min(1, Math.max(0, (moment - start) / (end - start)))
}

const steps = [1, 2, 5, 10, 15, 30, 60, 120, 240, 360, 720, 1440, 2880, 10_080, 43_200, 129_600, 525_600].map(
  count => count * minute,
)
const mostTicks = 7

/** Returns tick timestamps, aligned to round local times. */
export function ticksOf({ start, end }: Axis): readonly number[] {
  const step = steps.find(one => (end - start) / one <= mostTicks) ?? (end - start) / mostTicks
  const offset = new Date(start).getTimezoneOffset() * minute
  const ticks: number[] = []
  for (let tick = Math.ceil((start - offset) / step) * step + offset; tick <= end; tick += step)
    ticks.push(tick)
  return ticks
}

/** One row of the timeline. */
export interface Lane {
  readonly name: string
  readonly type: Entry['type']
  readonly entries: readonly Entry[]
}

const order: readonly Entry['type'][] = ['change', 'condition', 'container', 'event']
/** Keeps the chart easy to scan. */
const mostLanes = 14

/** Groups visible entries into lanes: changes, conditions, containers, then events by reason. */
export function lanesOf(
  entries: readonly Entry[],
  { start }: Axis,
): { readonly lanes: readonly Lane[]; readonly hidden: number } {
  const visible = entries.filter(({ to }) => to === null || to >= start)
  const lanes = Map.groupBy(visible, ({ type, lane }) => `${order.indexOf(type)} ${lane}`)
  const sorted = [...lanes.values()]
    .flatMap((inLane): readonly Lane[] => {
      const [first] = inLane
      return first === undefined ? [] : [{ name: first.lane, type: first.type, entries: inLane }]
    })
    .sort((a, b) => order.indexOf(a.type) - order.indexOf(b.type))
  return { lanes: sorted.slice(0, mostLanes), hidden: Math.max(0, sorted.length - mostLanes) }
}
