import { Button, MeaningMark, PathField } from '#renderer/components/ui/index.ts'
import { usePathCompletions } from '#renderer/platform/live/index.ts'
import { visibleText } from '#shared/kube/index.ts'
import styles from './Transfers.module.css'
import type { Starting } from './useStart.ts'

export interface CopyFormProps {
  readonly direction: 'fromContainer' | 'toContainer'
  /** The current folder in the container. */
  readonly folder: string
  /** The path of the selected entry, or empty. */
  readonly source: string
  readonly local: string
  readonly starting: Starting
  readonly onLocal: (path: string) => void
  readonly onStart: (mayOverwrite: boolean) => void
  readonly onDebug: () => void
}

/** Shows a transfer's source and destination, and any error from starting it. */
export function CopyForm(props: CopyFormProps) {
  const { direction, folder, source, local, starting, onLocal, onStart, onDebug } = props
  const completions = usePathCompletions(local)
  const isFrom = direction === 'fromContainer'
  const path = (
    <PathField
      // Remount when the direction changes, so that the field is focused for uploads.
      key={isFrom ? 'to' : 'from'}
      autoFocus={!isFrom}
      label={isFrom ? 'Local destination' : 'Local file or folder'}
      value={local}
      completions={completions}
      placeholder={isFrom ? '~/Downloads/' : '~/app.conf'}
      hint={
        isFrom
          ? 'Enter an existing folder or a new path. Press Tab to complete the path.'
          : 'Uploads to the folder in “Destination in container”. Press Tab to complete the path.'
      }
      isCompact
      onChange={onLocal}
      onSubmit={() => onStart(false)}
    />
  )
  const inContainer = (
    <div className={styles.fact}>
      <span className={styles.label}>{isFrom ? 'Source in container' : 'Destination in container'}</span>
      {isFrom && source === '' ? (
        <span className={styles.quiet}>Select a file or folder in the list.</span>
      ) : (
        <code className={styles.path}>{visibleText(isFrom ? source : folder)}</code>
      )}
    </div>
  )
  return (
    <div className={styles.form}>
      {isFrom ? inContainer : path}
      {isFrom ? path : inContainer}
      {starting.failure !== null && (
        <Failure failure={starting.failure} onOverwrite={() => onStart(true)} onDebug={onDebug} />
      )}
    </div>
  )
}

interface FailureProps {
  readonly failure: NonNullable<Starting['failure']>
  readonly onOverwrite: () => void
  readonly onDebug: () => void
}

function Failure({ failure, onOverwrite, onDebug }: FailureProps) {
  const { message, causes = [], reason } = failure
  const isThere = reason === 'AlreadyExists'
  return (
    <div className={styles.failure} role="alert">
      <MeaningMark meaning={isThere ? 'warning' : 'bad'} />
      <div className={styles.failureText}>
        <p>{visibleText(message)}</p>
        {isThere && (
          <p className={styles.quiet}>
            Overwriting replaces files with the same name. Other files in the folder are kept.
          </p>
        )}
        {causes.map(cause => (
          <p key={cause} className={styles.mono}>
            {visibleText(cause)}
          </p>
        ))}
      </div>
      {isThere && (
        <Button autoFocus onPress={onOverwrite}>
          Overwrite
        </Button>
      )}
      {(reason === 'NoShell' || reason === 'NoTar') && <Button onPress={onDebug}>Debug container…</Button>}
    </div>
  )
}
