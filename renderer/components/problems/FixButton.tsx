import { type ReactNode, useState } from 'react'
import { CommitDialog } from '#renderer/components/panels/CommitDialog.tsx'
import { getWriteDisabledReason } from '#renderer/components/panels/writeAccess.ts'
import {
  announceError,
  Button,
  Consequences,
  copyText,
  Dialog,
  ScrollRegion,
  useAction,
} from '#renderer/components/ui/index.ts'
import { useContextEntry, useDiscovery } from '#renderer/platform/live/index.ts'
import type { Commit } from '#shared/gitops/index.ts'
import type { Fix } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { getCautions } from './advice.ts'
import { describeMissingPermission, findCommit, startFix } from './fixActions.ts'
import styles from './ProblemRow.module.css'

interface FixButtonProps {
  readonly context: ContextId
  readonly fix: Pick<Fix, 'label' | 'title' | 'action' | 'command'> & Partial<Fix>
  readonly isPrimary?: boolean
}

/** Opens the patch to commit, or else the review of a fix. A user who cannot apply the fix gets it to copy. */
export function FixButton({ context, fix, isPrimary }: FixButtonProps): ReactNode {
  const { run, isBusy } = useAction(announceError)
  const [copyReason, setCopyReason] = useState<string | null>(null)
  const entry = useContextEntry(context)
  const discovery = useDiscovery(context)
  const [commit, setCommit] = useState<Commit | null>(null)
  const apply = async (): Promise<void> => {
    setCommit(null)
    const reason =
      getWriteDisabledReason(entry) ?? (await describeMissingPermission(context, fix.action, discovery))
    setCopyReason(reason)
    if (reason === null) await startFix(context, fix.action, getCautions(fix))
  }
  const start = async (): Promise<void> => {
    const found = fix.commit === undefined ? await findCommit(context, fix.action) : fix.commit
    if (found === null) await apply()
    else setCommit(found)
  }
  return (
    <>
      <Button variant={isPrimary ? 'primary' : 'plain'} isPending={isBusy} onPress={() => void run(start)}>
        {isBusy ? 'Checking…' : `${fix.label}…`}
      </Button>
      {commit !== null && (
        <CommitDialog
          title={fix.label}
          commits={[commit]}
          onApply={() => void run(apply)}
          onClose={() => setCommit(null)}
        >
          <p className="card-title break-anywhere">{fix.title}</p>
          <Consequences consequences={getCautions(fix)} />
        </CommitDialog>
      )}
      {copyReason !== null && (
        <CopyDialog fix={fix} reason={copyReason} onClose={() => setCopyReason(null)} />
      )}
    </>
  )
}

interface CopyDialogProps extends Pick<FixButtonProps, 'fix'> {
  readonly reason: string
  readonly onClose: () => void
}

function CopyDialog({ fix, reason, onClose }: CopyDialogProps): ReactNode {
  const { label, title, action, command } = fix
  const texts = Object.entries({
    command,
    patch: action.type === 'patch' ? JSON.stringify(action.operations) : '',
    manifest: action.type === 'create' ? action.manifest : '',
  }).filter(([, text]) => text !== '')
  return (
    <Dialog title={label} onClose={onClose}>
      <div className="stack gap-3">
        <p className="card-title break-anywhere">{title}</p>
        <p className="secondary-text">{reason}</p>
        <Consequences consequences={getCautions(fix)} />
        {texts.map(([noun, text]) => (
          <ScrollRegion key={noun} className={styles.code} aria-label={`The ${noun}`}>
            {text}
          </ScrollRegion>
        ))}
        <div className="action-row">
          {texts.map(([noun, text]) => (
            <Button key={noun} onPress={() => void copyText(text, `the ${noun}`)}>{`Copy ${noun}`}</Button>
          ))}
          <Button onPress={onClose}>Close</Button>
        </div>
      </div>
    </Dialog>
  )
}
