import styles from './ShareBar.module.css'
import type { Level } from './usageDisplay.ts'

export interface ShareBarProps {
  /** 1 or more fills the bar. Null leaves it empty. */
  readonly share: number | null
  /** `promised` is for requests and limits. */
  readonly variant: Level | 'promised'
}

/** A share of allocatable capacity. Screen readers skip it, so show the amount next to it. */
export function ShareBar({ share, variant }: ShareBarProps) {
  return (
    <svg className={styles.bar} viewBox="0 0 100 6" preserveAspectRatio="none" aria-hidden="true">
      <rect className={styles.track} width="100" height="6" />
      {share !== null && <rect className={styles[variant]} width={Math.min(1, share) * 100} height="6" />}
    </svg>
  )
}
