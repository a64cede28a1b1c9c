import { openStreamDialog } from '#renderer/components/panels/streams.ts'
import { announceError, Button, StatusIcon, useAction } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { Terminal } from '#shared/ipc/index.ts'
import { canReconnect, describeExit } from './exitStatus.ts'
import styles from './Terminal.module.css'

export interface ExitBarProps {
  readonly terminal: Terminal
  readonly onReopen: () => void
  readonly onClose: () => void
}

/** Shows why a terminal ended, with follow-up actions. */
export function ExitBar({ terminal, onReopen, onClose }: ExitBarProps) {
  const { run, isBusy } = useAction(announceError)
  const deletePod = () => run(() => engine.call('terminals.removeLeftoverPod', { id: terminal.id }))
  const status = describeExit(terminal)
  if (status === null) return null
  const { kind, phase, namespace, pod } = terminal
  const hasNoShell = kind === 'shell' && phase === 'failed'
  const podRef = { resource: { group: '', version: 'v1', resource: 'pods' }, namespace, name: pod }
  return (
    <div className={styles.exitBar} data-tone={status.tone} role="status">
      <StatusIcon tone={status.tone} />
      <div className="growing-cell">
        <strong>{status.title}</strong> {status.detail}
        {(terminal.reason?.causes ?? []).map(cause => (
          <span key={cause} className="secondary-text block">
            {cause}
          </span>
        ))}
        {terminal.debugPod !== undefined && <span>{terminal.debugPod} still exists.</span>}
      </div>
      {terminal.debugPod !== undefined && (
        <Button isDisabled={isBusy} onPress={deletePod}>
          Delete Pod
        </Button>
      )}
      {hasNoShell && (
        <Button
          onPress={() => openStreamDialog({ type: 'debug', context: terminal.context, objectRef: podRef })}
        >
          Debug container…
        </Button>
      )}
      {canReconnect(terminal) && (
        <span data-reopen="">
          <Button variant="primary" keys="Enter" onPress={onReopen}>
            Reconnect
          </Button>
        </span>
      )}
      <Button onPress={onClose}>Close</Button>
    </div>
  )
}
