import { type ReactNode, useState } from 'react'
import { Button, StatusIcon, type Tone } from '#renderer/components/ui/index.ts'
import styles from './Forecast.module.css'
import type { Verdict } from './verdict.ts'

interface ForecastFrameProps {
  readonly verdict: Verdict
  /** Shown on the line of the verdict. */
  readonly controls: ReactNode
  /** Called when the user follows a link. */
  readonly onNavigate: (() => void) | undefined
  readonly children: ReactNode
}

/** The verdict, then the sections that support it. */
export function ForecastFrame({ verdict, controls, onNavigate, children }: ForecastFrameProps): ReactNode {
  return (
    <section
      className={styles.forecast}
      aria-label="Forecast"
      onClickCapture={event => (event.target as Element).closest('a') && onNavigate?.()}
    >
      <div className="wrapping-row">
        <p className="tight-row card-title" role="status">
          <StatusIcon tone={verdict.tone} />
          {verdict.text}
        </p>
        {controls}
      </div>
      {children}
    </section>
  )
}

interface RowListProps {
  readonly label: string
  /** List items with keys. */
  readonly rows: readonly ReactNode[]
  readonly initialCount?: number
}

const pageSize = 50

/** Shows the first few rows, and more on request. */
export function RowList({ label, rows, initialCount = 3 }: RowListProps): ReactNode {
  const [limit, setLimit] = useState(initialCount)
  if (rows.length === 0) return null
  const nextCount = Math.min(rows.length - limit, pageSize)
  return (
    <>
      <ul className="small" aria-label={label}>
        {rows.slice(0, limit)}
      </ul>
      {rows.length > initialCount && (
        <div className={styles.more}>
          <Button onPress={() => setLimit(nextCount > 0 ? limit + pageSize : initialCount)}>
            {nextCount > 0 ? `Show ${nextCount} more` : 'Show fewer'}
          </Button>
        </div>
      )}
    </>
  )
}

/** A titled list. Renders nothing without rows. */
export function RowGroup({ label, rows }: RowListProps): ReactNode {
  if (rows.length === 0) return null
  return (
    <div className="stack gap-1">
      <h2 className="section-title">{label}</h2>
      <div className={styles.group}>
        <RowList label={label} rows={rows} />
      </div>
    </div>
  )
}

interface RowProps {
  /** Null for a neutral row. */
  readonly tone: Tone | null
  readonly title: string
  readonly children: ReactNode
}

export function Row({ tone, title, children }: RowProps): ReactNode {
  return (
    <li className={styles.row}>
      <span className={styles.mark} aria-hidden="true">
        {tone === null ? '–' : <StatusIcon tone={tone} />}
      </span>
      <div>
        <p className="card-title">{title}</p>
        {children}
      </div>
    </li>
  )
}
