import type { ResourceUsage } from '#shared/ipc/index.ts'
import type { Unit } from './format.ts'
import styles from './UsageBar.module.css'
import { type BoundLabel, toUsageDisplay } from './usageDisplay.ts'

export interface UsageBarProps {
  readonly unit: Unit
  readonly usage: ResourceUsage
  readonly bound?: BoundLabel
}

/**
 * Shows a resource's usage as a bar relative to its limit or request. The tooltip and screen reader text have
 * the full details.
 */
export function UsageBar({ unit, usage, bound = 'limit' }: UsageBarProps) {
  const { text, share, mark, level, description } = toUsageDisplay(unit, usage, bound)
  return (
    <span className={styles.usage} title={description}>
      <span className={styles.text} aria-hidden="true">
        {text === '' ? '–' : text}
      </span>
      <span className="visually-hidden">{description}</span>
      <svg className={styles.bar} viewBox="0 0 100 4" preserveAspectRatio="none" aria-hidden="true">
        <rect className={styles.track} width="100" height="4" />
        {share !== null && <rect className={styles[level]} width={share * 100} height="4" />}
        {mark !== null && (
          <rect className={styles.mark} x={Math.min(98.5, mark * 100)} width="1.5" height="4" />
        )}
      </svg>
    </span>
  )
}
