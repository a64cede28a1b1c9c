import { Button, EmptyState, useLater } from '#renderer/components/ui/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import { emptyState } from './emptyState.ts'
import styles from './Logs.module.css'
import type { LogParts } from './parts.ts'

interface LogStatesProps extends LogParts {
  readonly context: ContextId
}

/** The empty state of the log view. */
export function LogStates({ context, place, words, logs, actions }: LogStatesProps) {
  const { facts, error } = logs
  const isLate = useLater(200)
  const isDump = useContextEntry(context)?.origin === 'snapshot'
  const state = emptyState({ place, words, facts, error, isDump })
  // Delay transient states by 200 ms to avoid flicker.
  if (state.isPassing && !isLate) return null
  return (
    <div className={styles.state}>
      <EmptyState
        meaning={state.meaning}
        title={state.title}
        detail={state.detail}
        causes={state.causes}
        actions={
          state.canClear ? (
            <Button onPress={actions.clearFilter}>{`Show all ${counted(facts?.held ?? 0, 'line')}`}</Button>
          ) : undefined
        }
      />
    </div>
  )
}
