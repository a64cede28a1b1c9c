import { announceError, Button, Icon, IconButton, KeyHint } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import type { ExitBarProps } from './ExitBar.tsx'
import styles from './Terminal.module.css'
import type { ScreenHandle } from './useTerminalScreen.ts'

export interface TerminalTitleProps extends ExitBarProps {
  readonly handle: ScreenHandle
}

const kindLabels = {
  shell: 'Shell',
  attach: 'Attached',
  debug: 'Debug container',
  node: 'Debug shell',
} as const

/** Shows a terminal's context, container and command. */
export function TerminalTitle({ terminal, handle, onReopen, onClose }: TerminalTitleProps) {
  const { size, hasOutput } = handle.state
  const contextEntry = useContextEntry(terminal.context)
  const { kind, namespace, pod, container, node, command, isTty, phase } = terminal
  const closeStdin = () => engine.call('terminals.endInput', { id: terminal.id }).catch(announceError)
  return (
    <header className={styles.title} data-context-color={contextEntry?.color ?? 0}>
      <span className={styles.context} title={contextEntry?.name}>
        {contextEntry?.label ?? terminal.context}
        {contextEntry?.isReadOnly === true && (
          <span className={styles.lock}>
            <Icon name="lock" /> read-only
          </span>
        )}
      </span>
      <span className="no-shrink">{kindLabels[kind]}</span>
      <strong className={styles.target}>{kind === 'node' ? node : `${namespace}/${pod}`}</strong>
      {kind !== 'node' && <span className="clipped mono shrinkable">{container}</span>}
      {command.length > 0 && (
        <code className={styles.command} title={command.join(' ')}>
          {command.join(' ')}
        </code>
      )}
      {phase === 'connecting' && <span role="status">{terminal.progress ?? 'connecting…'}</span>}
      {phase === 'open' && kind !== 'shell' && !hasOutput && (
        <span role="status">If you don't see a prompt, press Enter.</span>
      )}
      <span className="spacer" />
      <span className={styles.leaveHint}>
        <KeyHint keys="Mod Shift ↑" /> to leave terminal
      </span>
      {isTty && <span className={styles.size}>{`${size.columns} × ${size.rows}`}</span>}
      <IconButton
        icon="search"
        label="Find in terminal"
        onPress={() => handle.update({ isSearchOpen: true })}
      />
      {!isTty && phase === 'open' && (
        <Button variant="quiet" onPress={() => void closeStdin()}>
          Close stdin
        </Button>
      )}
      {terminal.canReopen && phase !== 'open' && phase !== 'connecting' && (
        <Button variant="quiet" onPress={onReopen}>
          Reconnect
        </Button>
      )}
      <IconButton icon="close" label="Close terminal" onPress={onClose} />
    </header>
  )
}
