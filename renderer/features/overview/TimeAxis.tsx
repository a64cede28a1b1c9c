import type { ReactNode } from 'react'
import { getProblemTone } from '#renderer/components/problems/harm.ts'
import { formatTimestamp, useNow } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { formatAddress } from '#renderer/routing/index.ts'
import type { ClusterProblem, MapGroup, PrecedingChange } from '#shared/ipc/index.ts'
import { type AxisChange, type AxisMark, chooseSpan, positionChanges, positionOf } from './axis.ts'
import styles from './TimeAxis.module.css'

export interface TimeAxisProps extends ContextProps {
  /** The worst first. */
  readonly problems: readonly ClusterProblem[]
  /** By problem ID. */
  readonly changes: ReadonlyMap<string, PrecedingChange>
  readonly applications: readonly MapGroup[]
  /** The time of a snapshot. Null for a live cluster. */
  readonly takenAt: number | null
}

const maxBars = 4
const percent = (fraction: number): string => `${(fraction * 100).toFixed(2)}%`

/** Draws changes as dots, and the worst problems as bars. It uses only data that Overview already has. */
export function TimeAxis({ context, problems, changes, applications, takenAt }: TimeAxisProps): ReactNode {
  const now = useNow(10_000)
  const end = takenAt ?? now
  const timeOf = ({ id, since }: ClusterProblem): number => since || (changes.get(id)?.time ?? 0)
  // Undated problems fill the remaining lines, so that the rows below stay in place as changes are found.
  const bars = problems
    .toSorted((a, b) => Number(timeOf(a) === 0) - Number(timeOf(b) === 0))
    .slice(0, maxBars)
  const times = bars.map(timeOf).filter(time => time > 0)
  if (times.length === 0) return null
  const span = chooseSpan(times, end)
  const toUrl = (problem: string, since = ''): string =>
    formatAddress({ view: 'timeline', context, since, problem })
  const preceding = problems.flatMap(({ id }): AxisChange[] => {
    const change = changes.get(id)
    if (change === undefined) return []
    const { time, object, text } = change
    return [
      {
        time,
        label: `${object.name} changed`,
        detail: text,
        url: toUrl(id),
      },
    ]
  })
  const deploys = applications.map(({ title, summary }): AxisChange => {
    const label = `${title} deployed`
    return { time: summary?.deployedAt ?? 0, label, detail: label, url: toUrl('', span.id) }
  })
  return (
    <section className={styles.axis} aria-label="Time axis">
      <span className={styles.start}>Changes</span>
      <div className={styles.line}>
        {positionChanges([...preceding, ...deploys], end, span.ms).map(renderMark)}
      </div>
      <span>Problems</span>
      <div>
        {bars.map(problem => {
          const start = positionOf(problem.since || end, end, span.ms)
          const changedAt = positionOf(changes.get(problem.id)?.time ?? end, end, span.ms)
          return (
            <div
              key={problem.id}
              className={styles.track}
              role="img"
              data-tone={getProblemTone(problem)}
              title={`${problem.title}\nStart: ${problem.since ? formatTimestamp(problem.since) : 'unknown'}`}
            >
              <span className={styles.delay} style={{ width: percent(Math.max(0, start - changedAt)) }} />
              <span className={styles.bar} style={{ width: percent(1 - start) }} />
            </div>
          )
        })}
      </div>
      <p className={styles.scale}>
        <span>{`${span.label} ${takenAt === null ? 'ago' : 'earlier'}`}</span>
        <span>{takenAt === null ? 'now' : 'snapshot'}</span>
      </p>
    </section>
  )
}

function renderMark({ position, change, others, labelStart, labelWidth }: AxisMark): ReactNode {
  return (
    <span key={`${change.time} ${change.detail}`}>
      {labelStart !== null && (
        <span
          className={styles.label}
          style={{
            left: percent(labelStart),
            width: percent(labelWidth),
            textAlign: labelStart < position ? 'right' : 'left',
          }}
        >
          {others.length > 0 ? `${change.label} +${others.length}` : change.label}
        </span>
      )}
      <a
        className={styles.dot}
        style={{ left: percent(position) }}
        href={change.url}
        title={[
          formatTimestamp(change.time),
          ...[change, ...others.slice(0, 9)].map(({ detail }) => detail),
        ].join('\n')}
      >
        <span className="visually-hidden">{change.detail}</span>
      </a>
    </span>
  )
}
