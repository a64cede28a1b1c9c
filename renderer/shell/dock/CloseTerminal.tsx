import { useEffect, useRef, useState } from 'react'
import { closeInDock } from '#renderer/components/panels/dock.ts'
import { dockKey } from '#renderer/components/panels/dockItems.ts'
import { announceError, Banner, Button, ConfirmDialog } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import { errorBody } from '#shared/errors/index.ts'
import type { Terminal } from '#shared/ipc/index.ts'
import { visibleText } from '#shared/kube/index.ts'

export interface CloseTerminalProps {
  readonly terminal: Terminal
  readonly onDone: () => void
}

/** Closes a terminal. Asks for confirmation if it is still running or has a debug Pod to clean up. */
export function CloseTerminal({ terminal, onDone }: CloseTerminalProps) {
  const name = useContextEntry(terminal.context)?.label ?? terminal.context
  const { id, leftBehind } = terminal
  const runs = terminal.phase === 'open' || terminal.phase === 'connecting'
  const isOver = !runs && leftBehind === undefined
  const isClosed = useRef(false)
  const [isRemoving, setIsRemoving] = useState(false)
  const [problem, setProblem] = useState('')
  const close = () => {
    if (isClosed.current) return
    isClosed.current = true
    onDone()
    closeInDock(dockKey({ kind: 'terminal', terminal: id }))
    engine.call('terminals.close', { id }).catch(announceError)
  }
  const closeAndDelete = async () => {
    setIsRemoving(true)
    setProblem('')
    try {
      await engine.call('terminals.removeLeft', { id })
      close()
    } catch (error) {
      setProblem(errorBody(error).message)
      setIsRemoving(false)
    }
  }
  // biome-ignore lint/correctness/useExhaustiveDependencies: close as soon as the terminal finishes, even during the prompt
  useEffect(() => {
    if (isOver) close()
  }, [isOver])
  if (isOver) return null
  return (
    <ConfirmDialog
      title={runs ? 'Close this running terminal?' : 'Close this terminal?'}
      onClose={onDone}
      focusCancel
      actions={
        <>
          <Button
            look={leftBehind === undefined ? 'primary' : 'plain'}
            isDisabled={isRemoving}
            onPress={close}
          >
            {leftBehind === undefined ? 'Close terminal' : 'Keep Pod'}
          </Button>
          {leftBehind !== undefined && (
            <Button look="primary" isDisabled={isRemoving} onPress={() => void closeAndDelete()}>
              Delete Pod
            </Button>
          )}
        </>
      }
    >
      {problem !== '' && (
        <div role="alert">
          <Banner meaning="bad">{problem}</Banner>
        </div>
      )}
      {runs && (
        <p>
          {visibleText(
            `${terminal.command[0] ?? 'A process'} is running in ${terminal.pod}/${terminal.container} in ${name}. Closing the terminal disconnects it and may stop the process.`,
          )}
        </p>
      )}
      {leftBehind !== undefined && <p>{visibleText(leftWords(leftBehind, terminal.node, name))}</p>}
    </ConfirmDialog>
  )
}

/** @param pod For example `Pod debug/node-debugger-x`. */
function leftWords(left: string, node: string, context: string): string {
  return `${left} was created for this terminal in ${context}. Until it is deleted, the Pod has access to node ${node}. To delete the Pod later, open “Debug shell…” on that node before you quit Gatehouse. You can also find the Pod by its label app.kubernetes.io/managed-by=gatehouse.`
}
