import { ConfirmDialog, Icon } from '#renderer/components/ui/index.ts'
import { useContextEntry, useSession } from '#renderer/platform/live/index.ts'
import type { TraceQuestion } from '#shared/ipc/index.ts'
import { type ContextId, visibleText } from '#shared/kube/index.ts'
import styles from './DryRunConsent.module.css'
import { dryRunSummary } from './dryRunSummary.ts'

export interface DryRunConsentProps {
  readonly context: ContextId
  readonly question: TraceQuestion
  readonly kind: string
  readonly hasPods: boolean
  readonly onAgree: () => void
  readonly onClose: () => void
}

/** Asks the user to confirm a dry run in a read-only context. */
export function DryRunConsent({ context, question, kind, hasPods, onAgree, onClose }: DryRunConsentProps) {
  const entry = useContextEntry(context)
  const me = useSession(context)?.userName ?? ''
  return (
    <ConfirmDialog
      title="Send a dry-run request to a read-only context?"
      onClose={onClose}
      primary={{ text: 'Run dry run', autoFocus: true, onPress: onAgree }}
    >
      <p className={styles.context}>
        <span className={styles.dot} data-context-colour={entry?.colour ?? 0} />
        <span className={styles.name} title={entry?.name}>
          {visibleText(entry?.label ?? '')}
        </span>
        <Icon name="lock" />
        <span className="hint-text">read-only</span>
      </p>
      <ul className={styles.lines}>
        {dryRunSummary(question, { kind, me }).map(line => (
          <li key={line}>{visibleText(line)}</li>
        ))}
        {hasPods && (
          <li>If the workload is allowed, its Pod is also sent as a dry run, as the controller.</li>
        )}
      </ul>
      <p className="hint-text">This confirmation applies to one dry run only.</p>
    </ConfirmDialog>
  )
}
