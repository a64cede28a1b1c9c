import type { ResourceUsage } from '#shared/ipc/index.ts'
import type { ComputeResource } from './format.ts'
import { ShareBar } from './ShareBar.tsx'
import styles from './UsageBar.module.css'
import { toUsageDisplay } from './usageDisplay.ts'

export interface UsageBarProps {
  readonly unit: ComputeResource
  readonly usage: ResourceUsage
}

/**
 * Shows a resource's usage as a bar relative to its limit or request. The tooltip and screen reader text have
 * the full details.
 */
export function UsageBar({ unit, usage }: UsageBarProps) {
  const { text, fraction, requestMarker, level, description } = toUsageDisplay(unit, usage)
  return (
    <span className={styles.usage} title={description}>
      <span className={styles.text} aria-hidden="true">
        {text === '' ? '–' : text}
      </span>
      <span className="visually-hidden">{description}</span>
      <ShareBar share={fraction} variant={level} tick={requestMarker} />
    </span>
  )
}
