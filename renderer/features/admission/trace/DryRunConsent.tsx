import { ConfirmDialog, Icon } from '#renderer/components/ui/index.ts'
import { useContextEntry, useSession } from '#renderer/platform/live/index.ts'
import type { TraceQuery } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import styles from './DryRunConsent.module.css'
import { dryRunSummary } from './dryRunSummary.ts'

export interface DryRunConsentProps {
  readonly context: ContextId
  readonly request: TraceQuery
  readonly kind: string
  readonly hasPods: boolean
  readonly onConfirm: () => void
  readonly onClose: () => void
}

/** Asks the user to confirm a dry run in a read-only context. */
export function DryRunConsent({ context, request, kind, hasPods, onConfirm, onClose }: DryRunConsentProps) {
  const entry = useContextEntry(context)
  const userName = useSession(context)?.userName ?? ''
  return (
    <ConfirmDialog
      title="Send a dry-run request to a read-only context?"
      onClose={onClose}
      primary={{ text: 'Run dry run', autoFocus: true, onPress: onConfirm }}
    >
      <p className={styles.context}>
        <span className={styles.dot} data-context-color={entry?.color ?? 0} />
        <span className="strong break-anywhere" title={entry?.name}>
          {entry?.label ?? ''}
        </span>
        <Icon name="lock" />
        <span className="hint-text">read-only</span>
      </p>
      <ul className={styles.lines}>
        {dryRunSummary(request, { kind, currentUser: userName }).map(line => (
          <li key={line}>{line}</li>
        ))}
        {hasPods && (
          <li>If the workload is allowed, its Pod is also sent as a dry run, as the controller.</li>
        )}
      </ul>
      <p className="hint-text">This confirmation applies to one dry run only.</p>
    </ConfirmDialog>
  )
}
