import styles from './ShareBar.module.css'
import type { UsageLevel } from './usageDisplay.ts'

export interface ShareBarProps {
  /** The filled fraction, from 0 to 1. Null renders an empty bar. */
  readonly share: number | null
  /** `reserved` is for requests and limits. */
  readonly variant: UsageLevel | 'reserved'
  /** The position of a tick, from 0 to 1. */
  readonly tick?: number | null
}

/** A usage bar. It is hidden from screen readers, so callers must also show the value as text. */
export function ShareBar({ share, variant, tick = null }: ShareBarProps) {
  return (
    <svg className={styles.bar} viewBox="0 0 100 6" preserveAspectRatio="none" aria-hidden="true">
      <rect className={styles.track} width="100" height="6" />
      {share !== null && <rect className={styles[variant]} width={Math.min(1, share) * 100} height="6" />}
      {tick !== null && <rect fill="var(--text-1)" x={Math.min(98.5, tick * 100)} width="1.5" height="6" />}
    </svg>
  )
}
