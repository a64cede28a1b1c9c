import { useState } from 'react'
import { momentText, Select, useNow } from '#renderer/components/ui/index.ts'
import { visibleText } from '#shared/kube/index.ts'
import {
  type Axis,
  axisOf,
  fittingSpan,
  type Lane,
  lanesOf,
  placeOn,
  type Span,
  spans,
  ticksOf,
} from './axis.ts'
import type { Entry } from './entries.ts'
import styles from './Timeline.module.css'

const pace = 5000

/** Plots the object's rollouts, restarts and events on a time axis. */
export function Timeline({ entries }: { readonly entries: readonly Entry[] }) {
  const [chosen, setChosen] = useState<Span | null>(null)
  const now = useNow(pace)
  const span = chosen ?? fittingSpan(entries, now)
  const axis = axisOf(span, entries, now)
  const { lanes, hidden } = lanesOf(entries, axis)
  return (
    <section className={styles.timeline} aria-label="Timeline">
      <div className={styles.head}>
        <Select
          label="Time range"
          options={[...spans, { id: 'all', label: 'all' }]}
          value={span}
          onChange={id => setChosen(spans.find(one => one.id === id)?.id ?? 'all')}
        />
        <Legend />
      </div>
      {lanes.length === 0 ? (
        <p className={styles.hint}>No recorded activity in this time range.</p>
      ) : (
        // Hidden from screen readers because the list below has the same entries as text.
        <div className={styles.lanes} aria-hidden="true">
          {lanes.map(lane => (
            <LaneLine key={`${lane.type} ${lane.name}`} lane={lane} axis={axis} />
          ))}
          <AxisLine axis={axis} />
        </div>
      )}
      {hidden > 0 && (
        <p
          className={styles.hint}
        >{`${hidden} more event reasons appear only in the list, not in the chart.`}</p>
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
      ).map(([look, word]) => (
        <span key={look} className={styles.key}>
          <span className={`${styles.point} ${styles[look]} ${styles.still}`} />
          {word}
        </span>
      ))}
    </p>
  )
}

function LaneLine({ lane, axis }: { readonly lane: Lane; readonly axis: Axis }) {
  return (
    <>
      <span className={styles.name}>{visibleText(lane.name)}</span>
      <div className={styles.lane}>
        {lane.entries.map(entry => (
          <Mark key={entry.id} entry={entry} axis={axis} />
        ))}
      </div>
    </>
  )
}

/** Entries shorter than this fraction of the axis are drawn as points. */
const leastBar = 0.008

function Mark({ entry, axis }: { readonly entry: Entry; readonly axis: Axis }) {
  const { from, to, meaning, title, detail, count } = entry
  const start = placeOn(axis, from)
  const end = placeOn(axis, to ?? axis.end)
  const look = styles[meaning ?? (entry.type === 'change' ? 'change' : 'plain')]
  const words = [title, count > 1 ? `${count} times` : '', momentText(to ?? from), detail]
  const hint = visibleText(words.filter(word => word !== '').join('\n'))
  if (end - start < leastBar && to !== null)
    return <span className={`${styles.point} ${look}`} style={{ left: `${end * 100}%` }} title={hint} />
  return (
    <span
      className={`${styles.bar} ${look}`}
      style={{ left: `${start * 100}%`, width: `${(end - start) * 100}%` }}
      title={hint}
    >
      {count > 1 && <span className={styles.count}>{`${count}×`}</span>}
    </span>
  )
}

const clock = new Intl.DateTimeFormat(undefined, { hour: '2-digit', minute: '2-digit' })
const day = new Intl.DateTimeFormat(undefined, { day: 'numeric', month: 'short' })
const year = new Intl.DateTimeFormat(undefined, { month: 'short', year: 'numeric' })
const dayLength = 86_400_000
/** Labels beyond this fraction of the axis would overflow. */
const lastLabel = 0.93

function AxisLine({ axis }: { readonly axis: Axis }) {
  const length = axis.end - axis.start
  const format = length < 2 * dayLength ? clock : length < 300 * dayLength ? day : year
  return (
    <>
      <span />
      <div className={styles.axis}>
        {ticksOf(axis).map(tick => (
          <span key={tick} className={styles.tick} style={{ left: `${placeOn(axis, tick) * 100}%` }}>
            {placeOn(axis, tick) < lastLabel && format.format(tick)}
          </span>
        ))}
      </div>
    </>
  )
}
