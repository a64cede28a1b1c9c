import { SaveToFolderDialog } from '#renderer/components/panels/SaveToFolderDialog.tsx'
import { Button, ContextName } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import { DiscardButton } from './DiscardButton.tsx'
import type { EditorProps } from './usePlanner.ts'
import styles from './Writes.module.css'

export interface EditFooterProps extends EditorProps {
  readonly onReview: () => void
  /** Whether the dialog that saves the draft as a file is open. */
  readonly isSaving: boolean
  readonly onSavingChange: (isSaving: boolean) => void
}

/** Shows a draft's target context and actions. */
export function EditFooter({ context, draftState, planner, onReview, ...saving }: EditFooterProps) {
  const { draft, text, baseText } = draftState
  const entry = useContextEntry(context)
  if (draft === null) return null
  const { isBusy } = planner
  const isDisabled = draft.isSending || text.trim() === ''
  return (
    <footer className={styles.footer} data-context-color={entry?.color ?? 11}>
      <span className={styles.stripe} />
      <span>
        Context: <ContextName entry={entry} />
      </span>
      <span className="spacer" />
      <Button variant="quiet" onPress={() => saving.onSavingChange(true)}>
        Save as file…
      </Button>
      <DiscardButton draft={draft} isUntouched={draft.ref === null ? text === '' : text === baseText} />
      <Button
        keys={isBusy ? undefined : 'Mod ↵'}
        isDisabled={isDisabled}
        onPress={isBusy ? planner.cancel : planner.dryRun}
      >
        {isBusy ? 'Cancel dry run' : 'Dry run'}
      </Button>
      <Button
        variant="primary"
        keys="Mod S"
        isDisabled={isDisabled || entry?.isReadOnly === true}
        onPress={onReview}
      >
        Review…
      </Button>
      {saving.isSaving && (
        <SaveToFolderDialog
          title={`Save ${draft.file}`}
          save={folder => engine.call('writes.saveFile', { id: draft.id, text, folder })}
          onClose={() => saving.onSavingChange(false)}
        />
      )}
    </footer>
  )
}
