import { Banner, Button } from '#renderer/components/ui/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import type { FieldConflict } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { formatConflictValue } from './format.ts'
import type { LiveMerge } from './useLiveMerge.ts'
import type { EditorProps } from './usePlanner.ts'
import styles from './Writes.module.css'

/** Banners for the draft's status, merged live changes and merge conflicts. */
export function EditNotices({ liveMerge, ...editor }: EditorProps & { readonly liveMerge: LiveMerge }) {
  const { draft } = editor.draftState
  const { error } = editor.planner
  const isReadOnly = useContextEntry(editor.context)?.isReadOnly
  return (
    <>
      {isReadOnly && (
        <Banner tone="warning">
          This context is read-only. You can edit and save the draft, but not apply it.
        </Banner>
      )}
      {draft?.isSending === false && (draft.state === 'sent' || draft.outcome !== undefined) && (
        <Banner tone="warning">
          {draft.outcome ??
            'The request to apply this draft got no response. Checking whether the draft was applied…'}
        </Banner>
      )}
      {draft?.liveState === 'gone' && (
        <Banner tone="warning">
          The object was deleted from the cluster. Applying this draft will recreate it.
        </Banner>
      )}
      {draft?.liveState === 'failed' && (
        <Banner tone="bad">{`Could not load the live object: ${draft.liveError?.message ?? ''}`}</Banner>
      )}
      {error !== null && <Banner tone="bad">{error}</Banner>}
      {liveMerge.error !== null && (
        <Banner tone="bad">{`Could not merge live changes: ${liveMerge.error}`}</Banner>
      )}
      {liveMerge.mergedChanges.length > 0 && (
        <p className={styles.note} role="status">
          {`Merged ${pluralize(liveMerge.mergedChanges.length, 'live change')} into the draft: ${liveMerge.mergedChanges.slice(0, 3).join('; ')}${liveMerge.mergedChanges.length > 3 ? '; …' : '.'}`}
        </p>
      )}
      {liveMerge.conflicts.length > 0 && (
        <section className="notice-list" aria-label="Merge conflicts">
          {liveMerge.conflicts.map(conflict => (
            <MergeConflict key={conflict.field} conflict={conflict} liveMerge={liveMerge} />
          ))}
        </section>
      )}
    </>
  )
}

interface MergeConflictProps {
  readonly conflict: FieldConflict
  readonly liveMerge: LiveMerge
}

function MergeConflict({ conflict, liveMerge }: MergeConflictProps) {
  const { field, managers, draftValue, liveValue } = conflict
  const author = managers.filter(name => name !== '').join(', ') || 'another client'
  return (
    <Banner
      tone="warning"
      actions={
        <>
          <Button label={`Keep draft value: ${field}`} onPress={() => liveMerge.resolve(conflict, 'mine')}>
            Keep draft value
          </Button>
          <Button label={`Use live value: ${field}`} onPress={() => liveMerge.resolve(conflict, 'theirs')}>
            Use live value
          </Button>
        </>
      }
    >
      <code>{field}</code>
      {` was also changed by ${author}. Live: ${formatConflictValue(liveValue)}. Draft: ${formatConflictValue(draftValue)}.`}
    </Banner>
  )
}
