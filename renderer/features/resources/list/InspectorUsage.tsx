import { useSyncExternalStore } from 'react'
import { drawnFigure } from '#renderer/components/charts/figure.ts'
import type { Row } from '#shared/ipc/index.ts'
import styles from './ResourceList.module.css'
import type { UsageFigures } from './usageFigures.ts'

/** Shows the active row's live usage, request and limit as text. */
export function InspectorUsage({ row, figures }: { readonly row: Row; readonly figures: UsageFigures }) {
  const usage = useSyncExternalStore(
    listener => figures.subscribe(listener),
    () => figures.usageOf(row),
  )
  if (usage === undefined) return null
  const bound = row.namespace === '' ? 'allocatable' : 'limit'
  return (
    <dl className={styles.usage}>
      {(['cpu', 'memory'] as const).map(unit => (
        <div key={unit}>
          <dt>{unit === 'cpu' ? 'CPU' : 'Memory'}</dt>
          <dd>{drawnFigure(unit, usage[unit], bound).words}</dd>
        </div>
      ))}
    </dl>
  )
}
