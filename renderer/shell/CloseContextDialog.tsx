import { useLayoutEffect } from 'react'
import { clearCloseRequest, useCloseRequest } from '#renderer/components/panels/closeRequest.ts'
import { ConfirmDialog } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import {
  useContextEntry,
  useForwards,
  useTerminals,
  useTransfers,
  useWriteRuns,
} from '#renderer/platform/live/index.ts'
import { filterActiveWork } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { closeContext } from './actions.ts'

/** Handles a request to close a context. Asks for confirmation if that would stop active work. */
export function CloseContextDialog() {
  const context = useCloseRequest()
  return context === null ? null : <CloseConfirmation key={context} context={context} />
}

function CloseConfirmation({ context }: ContextProps) {
  const name = useContextEntry(context)?.label ?? context
  const workLabels = useActiveWorkLabels(context)
  const isIdle = workLabels?.length === 0
  const close = () => {
    clearCloseRequest()
    closeContext(context)
  }
  // biome-ignore lint/correctness/useExhaustiveDependencies: close once, when the context becomes idle
  useLayoutEffect(() => {
    if (isIdle) close()
  }, [isIdle])
  if (workLabels === null || isIdle) return null
  return (
    <ConfirmDialog
      title={`Close ${name}?`}
      onClose={clearCloseRequest}
      focusCancel
      primary={{ text: 'Close context', onPress: close }}
    >
      <p>{`Closing the context stops ${workLabels.join(', ')}.`}</p>
    </ConfirmDialog>
  )
}

/** Returns labels such as "2 terminals" for a context's active work. Null while loading. */
function useActiveWorkLabels(context: ContextId): readonly string[] | null {
  const terminals = useTerminals()
  const forwards = useForwards()
  const transfers = useTransfers()
  const runs = useWriteRuns()
  if (terminals === null || forwards === null || transfers === null || runs === null) return null
  const active = filterActiveWork({ terminals, forwards, transfers, runs })
  const categories = [
    ['terminal', active.terminals],
    ['port forward', active.forwards],
    ['file transfer', active.transfers],
    ['running change', active.runs],
  ] as const
  return categories.flatMap(([noun, items]) => {
    const count = items.filter(item => item.context === context).length
    return count === 0 ? [] : [pluralize(count, noun)]
  })
}
