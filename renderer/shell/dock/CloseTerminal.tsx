import { useEffect, useRef } from 'react'
import { closeDockTab } from '#renderer/components/panels/dock.ts'
import { dockKey } from '#renderer/components/panels/dockItems.ts'
import { announceError, Banner, Button, ConfirmDialog, useAction } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import type { Terminal } from '#shared/ipc/index.ts'

export interface CloseTerminalProps {
  readonly terminal: Terminal
  readonly onDone: () => void
}

/** Closes a terminal. Asks for confirmation if it is still running or has a debug Pod to clean up. */
export function CloseTerminal({ terminal, onDone }: CloseTerminalProps) {
  const contextName = useContextEntry(terminal.context)?.label ?? terminal.context
  const { id, debugPod } = terminal
  const isRunning = terminal.phase === 'open' || terminal.phase === 'connecting'
  const canCloseSilently = !isRunning && debugPod === undefined
  const isClosed = useRef(false)
  const { run, isBusy, error } = useAction()
  const close = () => {
    if (isClosed.current) return
    isClosed.current = true
    onDone()
    closeDockTab(dockKey({ kind: 'terminal', terminal: id }))
    engine.call('terminals.close', { id }).catch(announceError)
  }
  const closeAndDelete = () => run(() => engine.call('terminals.removeLeftoverPod', { id }).then(close))
  // biome-ignore lint/correctness/useExhaustiveDependencies: close as soon as the terminal finishes, even during the prompt
  useEffect(() => {
    if (canCloseSilently) close()
  }, [canCloseSilently])
  if (canCloseSilently) return null
  return (
    <ConfirmDialog
      title={isRunning ? 'Close this running terminal?' : 'Close this terminal?'}
      onClose={onDone}
      focusCancel
      actions={
        <>
          <Button variant={debugPod === undefined ? 'primary' : 'plain'} isDisabled={isBusy} onPress={close}>
            {debugPod === undefined ? 'Close terminal' : 'Keep Pod'}
          </Button>
          {debugPod !== undefined && (
            <Button variant="primary" isDisabled={isBusy} onPress={closeAndDelete}>
              Delete Pod
            </Button>
          )}
        </>
      }
    >
      {error !== null && (
        <div role="alert">
          <Banner tone="bad">{error.message}</Banner>
        </div>
      )}
      {isRunning && (
        <p>
          {`${terminal.command[0] ?? 'A process'} is running in ${terminal.pod}/${terminal.container} in ${contextName}. Closing the terminal disconnects it and may stop the process.`}
        </p>
      )}
      {debugPod !== undefined && <p>{formatDebugPodWarning(debugPod, terminal.node, contextName)}</p>}
    </ConfirmDialog>
  )
}

/** @param podDescription For example `Pod debug/node-debugger-x`. */
function formatDebugPodWarning(podDescription: string, node: string, contextName: string): string {
  return `${podDescription} was created for this terminal in ${contextName}. Until it is deleted, the Pod has access to node ${node}. To delete the Pod later, open “Debug shell…” on that node before you quit Gatehouse. You can also find the Pod by its label app.kubernetes.io/managed-by=gatehouse.`
}
