import { type ReactNode, useState } from 'react'
import { Banner, Button, copyText, Dialog, ScrollRegion } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { Commit } from '#shared/gitops/index.ts'
import styles from './CommitDialog.module.css'
import { SaveToFolderDialog } from './SaveToFolderDialog.tsx'

interface CommitDialogProps {
  readonly title: string
  readonly commits: readonly Commit[]
  /** Omitted if the change cannot be applied. */
  readonly onApply?: (() => void) | undefined
  readonly onClose: () => void
  readonly children?: ReactNode
}

/** Shows what to commit for a change to managed objects. Applying it to the cluster is the second choice. */
export function CommitDialog({ title, commits, onApply, onClose, children }: CommitDialogProps): ReactNode {
  const actions = (
    <>
      {onApply && <Button onPress={onApply}>Apply to cluster…</Button>}
      <Button onPress={onClose}>Close</Button>
    </>
  )
  return (
    <Dialog title={title} isWide onClose={onClose} actions={actions}>
      {children}
      {commits.map((commit, index) => (
        <CommitSection key={`${commit.instruction}${commit.text}`} commit={commit} isFirst={index === 0} />
      ))}
    </Dialog>
  )
}

function CommitSection({ commit, isFirst }: Readonly<{ commit: Commit; isFirst: boolean }>): ReactNode {
  const [isSaving, setIsSaving] = useState(false)
  const { manager, sources, format, instruction, text, notes } = commit
  const noun = format === 'manifest' ? 'manifest' : 'patch'
  return (
    <div className="stack gap-2 body-text break-anywhere">
      <p className="secondary-text">{`Managed by ${manager}`}</p>
      {sources.map(({ repository, path, revision }, index) => (
        <p key={`${repository} ${path} ${revision}`}>
          <strong className="strong">{index === 0 ? 'Commit to' : 'Or to'}</strong> <code>{path}</code> in{' '}
          <code>{repository}</code>
          {revision && ` (${revision})`}
        </p>
      ))}
      <p>{instruction}</p>
      {notes.map(note => (
        <Banner key={note} tone="warning">
          {note}
        </Banner>
      ))}
      {text !== '' && (
        <>
          <div className="wrapping-row">
            <Button
              variant={isFirst ? 'primary' : 'plain'}
              autoFocus={isFirst}
              onPress={() => void copyText(text, `the ${noun}`)}
            >{`Copy ${noun}`}</Button>
            <Button onPress={() => setIsSaving(true)}>{`Save ${noun}…`}</Button>
          </div>
          <ScrollRegion className={styles.text} aria-label={`The ${noun}`}>
            {text}
          </ScrollRegion>
        </>
      )}
      {isSaving && (
        <SaveToFolderDialog
          title={`Save the ${noun}`}
          save={folder => engine.call('fixes.saveCommit', { folder, name: `${noun}.yaml`, text })}
          onClose={() => setIsSaving(false)}
        />
      )}
    </div>
  )
}
