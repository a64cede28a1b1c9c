import { Button, PathField, StatusIcon } from '#renderer/components/ui/index.ts'
import { usePathCompletions } from '#renderer/platform/live/index.ts'
import styles from './Transfers.module.css'
import type { TransferStarter } from './useStartTransfer.ts'

export interface CopyFormProps {
  readonly direction: 'fromContainer' | 'toContainer'
  /** The current folder in the container. */
  readonly folder: string
  /** The path of the selected entry, or empty. */
  readonly source: string
  readonly localPath: string
  readonly transfer: TransferStarter
  readonly onLocalPathChange: (path: string) => void
  readonly onStart: (overwrite: boolean) => void
  readonly onDebug: () => void
}

/** Shows a transfer's source and destination, and any error from starting it. */
export function CopyForm(props: CopyFormProps) {
  const { direction, folder, source, localPath, transfer, onLocalPathChange, onStart, onDebug } = props
  const completions = usePathCompletions(localPath)
  const isDownload = direction === 'fromContainer'
  const localField = (
    <PathField
      // Remount when the direction changes, so that the field is focused for uploads.
      key={isDownload ? 'to' : 'from'}
      autoFocus={!isDownload}
      label={isDownload ? 'Local destination' : 'Local file or folder'}
      value={localPath}
      completions={completions}
      placeholder={isDownload ? '~/Downloads/' : '~/app.conf'}
      hint={
        isDownload
          ? 'Enter an existing folder or a new path. Press Tab to complete the path.'
          : 'Uploads to the folder in “Destination in container”. Press Tab to complete the path.'
      }
      isCompact
      onChange={onLocalPathChange}
      onSubmit={() => onStart(false)}
    />
  )
  const containerField = (
    <div className={styles.field}>
      <span className={styles.label}>{isDownload ? 'Source in container' : 'Destination in container'}</span>
      {isDownload && source === '' ? (
        <span className={styles.muted}>Select a file or folder in the list.</span>
      ) : (
        <code className={styles.path}>{isDownload ? source : folder}</code>
      )}
    </div>
  )
  return (
    <div className={styles.form}>
      {isDownload ? containerField : localField}
      {isDownload ? localField : containerField}
      {transfer.failure !== null && (
        <FailureAlert failure={transfer.failure} onOverwrite={() => onStart(true)} onDebug={onDebug} />
      )}
    </div>
  )
}

interface FailureAlertProps {
  readonly failure: NonNullable<TransferStarter['failure']>
  readonly onOverwrite: () => void
  readonly onDebug: () => void
}

function FailureAlert({ failure, onOverwrite, onDebug }: FailureAlertProps) {
  const { message, causes = [], reason } = failure
  const alreadyExists = reason === 'AlreadyExists'
  return (
    <div className={styles.failure} role="alert">
      <StatusIcon tone={alreadyExists ? 'warning' : 'bad'} />
      <div className="growing-cell">
        <p>{message}</p>
        {alreadyExists && (
          <p className={styles.muted}>
            Overwriting replaces files with the same name. Other files in the folder are kept.
          </p>
        )}
        {causes.map(cause => (
          <p key={cause} className={styles.mono}>
            {cause}
          </p>
        ))}
      </div>
      {alreadyExists && (
        <Button autoFocus onPress={onOverwrite}>
          Overwrite
        </Button>
      )}
      {(reason === 'NoShell' || reason === 'NoTar') && <Button onPress={onDebug}>Debug container…</Button>}
    </div>
  )
}
