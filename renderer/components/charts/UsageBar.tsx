import type { ResourceUsage } from '#shared/ipc/index.ts'
import type { Unit } from './format.ts'
import { ShareBar } from './ShareBar.tsx'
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
      <ShareBar share={share} variant={level} mark={mark} />
    </span>
  )
}
