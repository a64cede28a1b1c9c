import { Banner, Button } from '#renderer/components/ui/index.ts'
import type { Draft, FieldConflict } from '#shared/ipc/index.ts'
import { counted } from '#shared/text/index.ts'
import type { Merging } from './useMerging.ts'
import styles from './Writes.module.css'
import { sideText } from './words.ts'

export interface EditNoticesProps {
  readonly draft: Draft | null
  readonly merging: Merging
  /** The error from the dry run request. */
  readonly error: string | null
  readonly isProtected: boolean
}

/** Banners for the draft's status, merged live changes and merge conflicts. */
export function EditNotices({ draft, merging, error, isProtected }: EditNoticesProps) {
  return (
    <>
      {isProtected && (
        <Banner meaning="warning">
          This context is read-only. You can edit and save the draft, but not apply it.
        </Banner>
      )}
      {draft?.isSending === false && (draft.state === 'sent' || draft.outcome !== undefined) && (
        <Banner meaning="warning">
          {draft.outcome ??
            'The request to apply this draft got no response. Checking whether the draft was applied…'}
        </Banner>
      )}
      {draft?.liveState === 'gone' && (
        <Banner meaning="warning">
          The object was deleted from the cluster. Applying this draft will recreate it.
        </Banner>
      )}
      {draft?.liveState === 'failed' && (
        <Banner meaning="bad">{`Could not load the live object: ${draft.liveError?.message ?? ''}`}</Banner>
      )}
      {error !== null && <Banner meaning="bad">{error}</Banner>}
      {merging.error !== null && (
        <Banner meaning="bad">{`Could not merge live changes: ${merging.error}`}</Banner>
      )}
      {merging.taken.length > 0 && (
        <p className={styles.note} role="status">
          {`Merged ${counted(merging.taken.length, 'live change')} into the draft: ${merging.taken.slice(0, 3).join('; ')}${merging.taken.length > 3 ? '; …' : '.'}`}
        </p>
      )}
      {merging.conflicts.length > 0 && (
        <section className={styles.questions} aria-label="Merge conflicts">
          {merging.conflicts.map(conflict => (
            <Question key={conflict.field} conflict={conflict} merging={merging} />
          ))}
        </section>
      )}
    </>
  )
}

function Question({ conflict, merging }: { readonly conflict: FieldConflict; readonly merging: Merging }) {
  const { field, managers, mine, theirs } = conflict
  const who = managers.filter(name => name !== '').join(', ') || 'another client'
  return (
    <Banner
      meaning="warning"
      actions={
        <>
          <Button label={`Keep draft value: ${field}`} onPress={() => merging.decide(conflict, 'mine')}>
            Keep draft value
          </Button>
          <Button label={`Use live value: ${field}`} onPress={() => merging.decide(conflict, 'theirs')}>
            Use live value
          </Button>
        </>
      }
    >
      <code>{field}</code>
      {` was also changed by ${who}. Live: ${sideText(theirs)}. Draft: ${sideText(mine)}.`}
    </Banner>
  )
}
