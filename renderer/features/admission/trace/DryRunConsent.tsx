import { ConfirmDialog, Icon } from '#renderer/components/ui/index.ts'
import { useContextEntry, useSession } from '#renderer/platform/live/index.ts'
import styles from './DryRunConsent.module.css'
import { describeDryRun } from './dryRunSummary.ts'
import type { RequestProps } from './useTraceRequest.ts'

/** Asks the user to confirm a dry run in a read-only context. */
export function DryRunConsent({ context, request: { resolved, state, dryRun } }: RequestProps) {
  const contextEntry = useContextEntry(context)
  const userName = useSession(context)?.userName ?? ''
  if (resolved.type !== 'complete') return null
  const kind = resolved.kind?.kind ?? resolved.request.resource.resource
  return (
    <ConfirmDialog
      title="Send a dry-run request to a read-only context?"
      onClose={dryRun.decline}
      primary={{ text: 'Run dry run', autoFocus: true, onPress: dryRun.consent }}
    >
      <p className={styles.context}>
        <span className={styles.dot} data-context-color={contextEntry?.color ?? 0} />
        <span className="strong break-anywhere" title={contextEntry?.name}>
          {contextEntry?.label ?? ''}
        </span>
        <Icon name="lock" />
        <span className="hint-text">read-only</span>
      </p>
      <ul className={styles.lines}>
        {describeDryRun(resolved.request, { kind, currentUser: userName }).map(line => (
          <li key={line}>{line}</li>
        ))}
        {state.lastTrace?.trace.pods && (
          <li>If the workload is allowed, its Pod is also sent as a dry run, as the controller.</li>
        )}
      </ul>
      <p className="hint-text">This confirmation applies to one dry run only.</p>
    </ConfirmDialog>
  )
}
