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
  const limitLabel = row.namespace === '' ? 'allocatable' : 'limit'
  return (
    <dl className={styles.usage}>
      {(['cpu', 'memory'] as const).map(metric => (
        <div key={metric}>
          <dt className="secondary-text">{metric === 'cpu' ? 'CPU' : 'Memory'}</dt>
          <dd>{toUsageDisplay(metric, usage[metric], limitLabel).description}</dd>
        </div>
      ))}
    </dl>
  )
}
