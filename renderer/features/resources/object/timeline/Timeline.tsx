import { useState } from 'react'
import { formatTimestamp, Select, useNow } from '#renderer/components/ui/index.ts'
import {
  type Axis,
  buildLanes,
  createAxis,
  getAxisPosition,
  getDefaultRange,
  getTicks,
  type Lane,
  type TimeRange,
  timeRanges,
} from './axis.ts'
import type { TimelineEntry } from './entries.ts'
import styles from './Timeline.module.css'

const refreshIntervalMs = 5000

/** Plots the object's rollouts, restarts and events on a time axis. */
export function Timeline({ entries }: { readonly entries: readonly TimelineEntry[] }) {
  const [selectedSpan, setSelectedSpan] = useState<TimeRange | null>(null)
  const now = useNow(refreshIntervalMs)
  const span = selectedSpan ?? getDefaultRange(entries, now)
  const axis = createAxis(span, entries, now)
  const { lanes, hiddenCount } = buildLanes(entries, axis)
  return (
    <section className={styles.timeline} aria-label="Timeline">
      <div className={styles.header}>
        <Select
          label="Time range"
          options={[...timeRanges, { id: 'all', label: 'all' }]}
          value={span}
          onChange={setSelectedSpan}
        />
        <Legend />
      </div>
      {lanes.length === 0 ? (
        <p className={styles.hint}>No recorded activity in this time range.</p>
      ) : (
        // Hidden from screen readers because the list below has the same entries as text.
        <div className={styles.lanes} aria-hidden="true">
          {lanes.map(lane => (
            <LaneRow key={`${lane.type} ${lane.name}`} lane={lane} axis={axis} />
          ))}
          <AxisLine axis={axis} />
        </div>
      )}
      {hiddenCount > 0 && (
        <p
          className={styles.hint}
        >{`${hiddenCount} more event reasons appear only in the list, not in the chart.`}</p>
      )}
    </section>
  )
}

function Legend() {
  return (
    <p className={styles.hint} aria-hidden="true">
      {(
        [
          ['bad', 'failed'],
          ['warning', 'warning'],
          ['good', 'good'],
          ['change', 'object changed'],
          ['plain', 'normal'],
        ] as const
      ).map(([variant, label]) => (
        <span key={variant} className="icon-label">
          <span className={`${styles.point} ${styles.static}`} data-tone={variant} />
          {label}
        </span>
      ))}
    </p>
  )
}

function LaneRow({ lane, axis }: { readonly lane: Lane; readonly axis: Axis }) {
  return (
    <>
      <span className={styles.name}>{lane.name}</span>
      <div className={styles.lane}>
        {lane.entries.map(entry => (
          <Marker key={entry.id} entry={entry} axis={axis} />
        ))}
      </div>
    </>
  )
}

/** Entries shorter than this fraction of the axis are drawn as points. */
const minBarWidth = 0.008

function Marker({ entry, axis }: { readonly entry: TimelineEntry; readonly axis: Axis }) {
  const { from, to, tone, title, detail, count } = entry
  const start = getAxisPosition(axis, from)
  const end = getAxisPosition(axis, to ?? axis.end)
  const variant = tone ?? (entry.type === 'change' ? 'change' : 'plain')
  const lines = [title, count > 1 ? `${count} times` : '', formatTimestamp(to ?? from), detail]
  const tooltip = lines.filter(line => line !== '').join('\n')
  if (end - start < minBarWidth && to !== null)
    return (
      <span className={styles.point} data-tone={variant} style={{ left: `${end * 100}%` }} title={tooltip} />
    )
  return (
    <span
      className={styles.bar}
      data-tone={variant}
      style={{ left: `${start * 100}%`, width: `${(end - start) * 100}%` }}
      title={tooltip}
    >
      {count > 1 && <span className={styles.count}>{`${count}×`}</span>}
    </span>
  )
}

const timeFormat = new Intl.DateTimeFormat(undefined, { hour: '2-digit', minute: '2-digit' })
const dayFormat = new Intl.DateTimeFormat(undefined, { day: 'numeric', month: 'short' })
const monthFormat = new Intl.DateTimeFormat(undefined, { month: 'short', year: 'numeric' })
const dayMs = 86_400_000
/** Labels beyond this fraction of the axis would overflow. */
const maxLabelPosition = 0.93

function AxisLine({ axis }: { readonly axis: Axis }) {
  const durationMs = axis.end - axis.start
  const format = durationMs < 2 * dayMs ? timeFormat : durationMs < 300 * dayMs ? dayFormat : monthFormat
  return (
    <>
      <span />
      <div className={styles.axis}>
        {getTicks(axis).map(tick => (
          <span key={tick} className={styles.tick} style={{ left: `${getAxisPosition(axis, tick) * 100}%` }}>
            {getAxisPosition(axis, tick) < maxLabelPosition && format.format(tick)}
          </span>
        ))}
      </div>
    </>
  )
}
