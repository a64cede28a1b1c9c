import { Button, CodeBlock, ConfirmDialog } from '#renderer/components/ui/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import type { Terminal } from '#shared/ipc/index.ts'
import { formatBytes, pluralize } from '#shared/text/index.ts'
import type { PasteWarning } from './paste.ts'
import styles from './Terminal.module.css'

export interface PasteDialogProps {
  readonly warning: PasteWarning
  readonly terminal: Terminal
  readonly onPaste: (isOneLine: boolean) => void
  readonly onClose: () => void
}

const maxPreviewLength = 4000

/** Previews a paste before sending it, because a shell may run each pasted line immediately. */
export function PasteDialog({ warning, terminal, onPaste, onClose }: PasteDialogProps) {
  const { text, lineCount, hasNewline, hiddenCount } = warning
  const contextEntry = useContextEntry(terminal.context)
  const omittedLength = text.length - maxPreviewLength
  return (
    <ConfirmDialog
      title={lineCount > 1 ? `Paste ${lineCount} lines?` : 'Paste this text?'}
      isWide
      onClose={onClose}
      actions={hasNewline && <Button onPress={() => onPaste(true)}>Paste as one line</Button>}
      primary={{ text: 'Paste', autoFocus: true, onPress: () => onPaste(false) }}
    >
      <div className="stack gap-3">
        <p>
          {`The text will be sent to ${terminal.pod}/${terminal.container} in ${contextEntry?.label ?? terminal.context}.`}
          {hasNewline && ' The shell may run each line immediately.'}
          {hiddenCount > 0 &&
            ` ${pluralize(hiddenCount, 'hidden or control character')} (marked in the preview) will be removed.`}
        </p>
        <CodeBlock label="Text to paste">{text.slice(0, maxPreviewLength)}</CodeBlock>
        {omittedLength > 0 && <p className={styles.hint}>{`And ${formatBytes(omittedLength)} more.`}</p>}
      </div>
    </ConfirmDialog>
  )
}
