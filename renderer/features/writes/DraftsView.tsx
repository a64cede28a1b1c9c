import { openEditor } from '#renderer/components/panels/review.ts'
import { Age, announceError, Button, Chip, DockTable, EmptyState } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useContextEntry, useStream } from '#renderer/platform/live/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import { DiscardButton } from './DiscardButton.tsx'
import styles from './Writes.module.css'

/** Lists a context's unapplied drafts. */
export function DraftsView({ context }: ContextProps) {
  const { value, error } = useStream('writes.drafts', {})
  const contextName = useContextEntry(context)?.label ?? context
  if (value === null)
    return error === null ? null : (
      <EmptyState tone="bad" title="Could not load drafts" detail={error.message} />
    )
  const drafts = value.filter(draft => draft.context === context)
  const createDraft = () => {
    openEditor({ context, ref: null, text: '', title: 'Apply YAML' }).catch(announceError)
  }
  return (
    <div className={styles.view}>
      <h1 className="visually-hidden">Drafts</h1>
      <div className={styles.bar}>
        <span className="hint-text">{`Unapplied edits for ${contextName}`}</span>
        <span className="spacer" />
        <Button onPress={createDraft}>Apply YAML…</Button>
      </div>
      {drafts.length === 0 ? (
        <EmptyState
          title="No drafts"
          detail="A draft is created when you edit an object or paste YAML, and is kept until you apply or discard it."
        />
      ) : (
        <DockTable label="Drafts" columns={['Draft', 'Kind', 'Storage', 'State', 'Modified']}>
          {drafts.map(draft => (
            <tbody key={draft.id}>
              <tr>
                <td>
                  <a href={urlFor.edit(context, draft.id)}>{draft.title}</a>
                </td>
                <td>{draft.kind}</td>
                <td>{draft.isOnDisk ? 'Disk' : 'Memory only (contains Secret values)'}</td>
                <td>
                  {draft.state === 'sent' ? (
                    <Chip tone="warning">{draft.outcome ?? 'Sent, result unknown'}</Chip>
                  ) : (
                    'Not applied'
                  )}
                </td>
                <td>
                  <Age since={draft.changedAt} />
                </td>
                <td>
                  <DiscardButton draft={draft} />
                </td>
              </tr>
            </tbody>
          ))}
        </DockTable>
      )}
    </div>
  )
}
