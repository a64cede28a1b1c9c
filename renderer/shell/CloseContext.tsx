import { useLayoutEffect } from 'react'
import { endClosing, useClosing } from '#renderer/components/panels/closing.ts'
import { ConfirmDialog } from '#renderer/components/ui/index.ts'
import {
  useContextEntry,
  useForwards,
  useRuns,
  useTerminals,
  useTransfers,
} from '#renderer/platform/live/index.ts'
import { activeWork } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import { closeContext } from './actions.ts'

/** Handles a request to close a context. Asks for confirmation if that would stop active work. */
export function CloseContext() {
  const context = useClosing()
  return context === null ? null : <Question key={context} context={context} />
}

function Question({ context }: { readonly context: ContextId }) {
  const name = useContextEntry(context)?.label ?? context
  const running = useRunning(context)
  const isQuiet = running?.length === 0
  const close = () => {
    endClosing()
    closeContext(context)
  }
  // biome-ignore lint/correctness/useExhaustiveDependencies: close once, when the context becomes idle
  useLayoutEffect(() => {
    if (isQuiet) close()
  }, [isQuiet])
  if (running === null || isQuiet) return null
  return (
    <ConfirmDialog
      title={`Close ${name}?`}
      onClose={endClosing}
      focusCancel
      primary={{ text: 'Close context', onPress: close }}
    >
      <p>{`Closing the context stops ${running.join(', ')}.`}</p>
    </ConfirmDialog>
  )
}

/** Returns labels such as "2 terminals" for a context's active work. Null while loading. */
function useRunning(context: ContextId): readonly string[] | null {
  const terminals = useTerminals()
  const forwards = useForwards()
  const transfers = useTransfers()
  const runs = useRuns()
  if (terminals === null || forwards === null || transfers === null || runs === null) return null
  const active = activeWork({ terminals, forwards, transfers, runs })
  const kinds = [
    ['terminal', active.terminals],
    ['port forward', active.forwards],
    ['file transfer', active.transfers],
    ['running change', active.runs],
  ] as const
  return kinds.flatMap(([word, all]) => {
    const here = all.filter(each => each.context === context).length
    return here === 0 ? [] : [counted(here, word)]
  })
}
