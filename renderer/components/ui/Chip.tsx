import type { ReactNode } from 'react'
import styles from './Chip.module.css'
import { StatusIcon } from './StatusIcon.tsx'
import type { Tone } from './tone.ts'

export interface ChipProps {
  /** Omit for a neutral chip. */
  readonly tone?: Tone | undefined
  readonly children: ReactNode
  /** Tooltip text. Do not put essential information only here. */
  readonly title?: string | undefined
}

/** A short label, with an optional status icon and color. */
export function Chip({ tone, children, title }: ChipProps) {
  return (
    <span className={styles.chip} data-tone={tone} title={title}>
      {tone !== undefined && <StatusIcon tone={tone} />}
      <span className="clipped">{children}</span>
    </span>
  )
}
