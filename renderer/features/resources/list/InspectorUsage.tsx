import { useSyncExternalStore } from 'react'
import { toUsageDisplay } from '#renderer/components/charts/usageDisplay.ts'
import type { Row } from '#shared/ipc/index.ts'
import styles from './ResourceList.module.css'
import type { RowUsageStore } from './RowUsageStore.ts'

/** Shows the active row's live usage, request and limit as text. */
export function InspectorUsage({ row, store }: { readonly row: Row; readonly store: RowUsageStore }) {
  const usage = useSyncExternalStore(
    listener => store.subscribe(listener),
    () => store.usageOf(row),
  )
  if (usage === undefined) return null
  const boundLabel = row.namespace === '' ? 'allocatable' : 'limit'
  return (
    <dl className={styles.usage}>
      {(['cpu', 'memory'] as const).map(unit => (
        <div key={unit}>
          <dt>{unit === 'cpu' ? 'CPU' : 'Memory'}</dt>
          <dd>{toUsageDisplay(unit, usage[unit], boundLabel).description}</dd>
        </div>
      ))}
    </dl>
  )
}
