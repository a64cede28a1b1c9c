import { Button, EmptyState, useDelay } from '#renderer/components/ui/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { getEmptyState } from './emptyState.ts'
import styles from './Logs.module.css'
import type { LogViewerProps } from './props.ts'

/** The empty state of the log view. */
export function LogEmptyState({ context, params, targetLabel, logs, actions }: LogViewerProps) {
  const { stats, error } = logs
  const hasDelayElapsed = useDelay(200)
  const isSnapshot = useContextEntry(context)?.origin === 'snapshot'
  const state = getEmptyState({ params, targetLabel, stats, error, isSnapshot })
  // Delay transient states by 200 ms to avoid flicker.
  if (state.isLoading && !hasDelayElapsed) return null
  return (
    <div className={styles.state}>
      <EmptyState
        {...state}
        actions={
          state.canClearFilter ? (
            <Button
              onPress={actions.clearFilter}
            >{`Show all ${pluralize(stats?.bufferedCount ?? 0, 'line')}`}</Button>
          ) : undefined
        }
      />
    </div>
  )
}
