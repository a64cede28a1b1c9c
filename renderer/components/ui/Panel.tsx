import { type ReactNode, useId } from 'react'
import styles from './Panel.module.css'
import type { Tone } from './tone.ts'

export interface PanelProps {
  readonly title?: ReactNode
  readonly children: ReactNode
  /** Sets the border color. */
  readonly tone?: Tone | undefined
}

/** A bordered card with an optional header. */
export function Panel({ title, children, tone }: PanelProps) {
  return (
    <div className={styles.panel} data-tone={tone}>
      {title !== undefined && <div className="strong">{title}</div>}
      {children}
    </div>
  )
}

export interface SectionProps {
  readonly title: string
  /** Shown after the title, such as a count or a chip. */
  readonly subtitle?: ReactNode
  readonly actions?: ReactNode
  readonly children: ReactNode
}

/** A titled part of a view, reachable as a landmark. */
export function Section({ title, subtitle, actions, children }: SectionProps) {
  const id = useId()
  return (
    <section className="stack gap-2" aria-labelledby={id}>
      <div className="row shrinkable">
        <h2 id={id} className="section-title">
          {title}
        </h2>
        {subtitle !== undefined && <span className="faint-text">{subtitle}</span>}
        <span className="spacer" />
        {actions}
      </div>
      {children}
    </section>
  )
}
