import type { ReactNode } from 'react'
import styles from './Chip.module.css'
import type { Meaning } from './meaning.ts'
import { StatusIcon } from './StatusIcon.tsx'
import { visibleNode } from './visibleNode.ts'

export interface ChipProps {
  /** Omit for a neutral chip. */
  readonly meaning?: Meaning | undefined
  readonly children: ReactNode
  /** Tooltip text. Do not put essential information only here. */
  readonly title?: string | undefined
}

/** A short label, with an optional status icon and color. */
export function Chip({ meaning, children, title }: ChipProps) {
  return (
    <span
      className={`${styles.chip} ${meaning === undefined ? styles.neutral : styles[meaning]}`}
      title={title}
    >
      {meaning !== undefined && <StatusIcon meaning={meaning} />}
      <span className={styles.text}>{visibleNode(children)}</span>
    </span>
  )
}
