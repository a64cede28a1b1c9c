import styles from './ShareBar.module.css'
import type { Level } from './usageDisplay.ts'

export interface ShareBarProps {
  /** The filled fraction, from 0 to 1. Null renders an empty bar. */
  readonly share: number | null
  /** `reserved` is for requests and limits. */
  readonly variant: Level | 'reserved'
  /** The position of a tick, from 0 to 1. */
  readonly mark?: number | null
}

/** A usage bar. It is hidden from screen readers, so callers must also show the value as text. */
export function ShareBar({ share, variant, mark = null }: ShareBarProps) {
  return (
    <svg className={styles.bar} viewBox="0 0 100 6" preserveAspectRatio="none" aria-hidden="true">
      <rect className={styles.track} width="100" height="6" />
      {share !== null && <rect className={styles[variant]} width={Math.min(1, share) * 100} height="6" />}
      {mark !== null && <rect fill="var(--text-1)" x={Math.min(98.5, mark * 100)} width="1.5" height="6" />}
    </svg>
  )
}
