import { Button, CodeBlock, ConfirmDialog } from '#renderer/components/ui/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import type { Terminal } from '#shared/ipc/index.ts'
import { visibleText } from '#shared/kube/index.ts'
import { bytesText, counted } from '#shared/text/index.ts'
import type { PasteQuestion } from './paste.ts'
import styles from './Terminal.module.css'

export interface PasteDialogProps {
  readonly question: PasteQuestion
  readonly terminal: Terminal
  readonly onPaste: (isOneLine: boolean) => void
  readonly onClose: () => void
}

const mostShown = 4000

/** Previews a paste before sending it, because a shell may run each pasted line immediately. */
export function PasteDialog({ question, terminal, onPaste, onClose }: PasteDialogProps) {
  const { text, lines, hasBreak, hidden } = question
  const entry = useContextEntry(terminal.context)
  const rest = text.length - mostShown
  return (
    <ConfirmDialog
      title={lines > 1 ? `Paste ${lines} lines?` : 'Paste this text?'}
      isWide
      onClose={onClose}
      actions={hasBreak && <Button onPress={() => onPaste(true)}>Paste as one line</Button>}
      primary={{ text: 'Paste', autoFocus: true, onPress: () => onPaste(false) }}
    >
      <div className={styles.body}>
        <p>
          {visibleText(
            `The text will be sent to ${terminal.pod}/${terminal.container} in ${entry?.label ?? terminal.context}.`,
          )}
          {hasBreak && ' The shell may run each line immediately.'}
          {hidden > 0 &&
            ` ${counted(hidden, 'hidden or control character')} (marked in the preview) will be removed.`}
        </p>
        <CodeBlock label="Text to paste">{text.slice(0, mostShown)}</CodeBlock>
        {rest > 0 && <p className={styles.quiet}>{`And ${bytesText(rest)} more.`}</p>}
      </div>
    </ConfirmDialog>
  )
}
