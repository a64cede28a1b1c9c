import { Age, Chip } from '#renderer/components/ui/index.ts'
import type { MetricsState } from '#shared/ipc/index.ts'
import styles from './MetricsNote.module.css'

/** Explains missing, partial or stale metrics. Renders nothing if they are live and complete. */
export function MetricsNote({ metrics }: { readonly metrics: MetricsState }) {
  const { state, error, at, namespaces } = metrics
  switch (state) {
    case 'loading':
      return null
    case 'live':
      if (namespaces.length === 0) return null
      return (
        <p className={styles.note}>
          <Chip tone="unknown">{`Metrics only for ${namespaces.join(', ')}`}</Chip>
          <span>{error?.message}</span>
        </p>
      )
    case 'absent':
      return (
        <p className={styles.note}>
          <Chip tone="unknown">Metrics unavailable</Chip>
          <span>Install metrics-server to see CPU and memory usage.</span>
        </p>
      )
    case 'denied':
      return (
        <p className={styles.note}>
          <Chip tone="unknown">No permission to list metrics</Chip>
          <span>{error?.message}</span>
        </p>
      )
    case 'failing':
      return (
        <p className={styles.note}>
          <Chip tone="warning">
            {at === 0 ? (
              'Could not load metrics'
            ) : (
              <>
                Metrics are <Age since={at} /> old
              </>
            )}
          </Chip>
          <span>{error?.message}</span>
        </p>
      )
  }
}
