import { useState } from 'react'
import { savingInFolder } from '#renderer/components/panels/saving.ts'
import { Button, ContextName, SaveInFolder } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { DiscardButton } from './DiscardButton.tsx'
import type { OpenDraft } from './useDraft.ts'
import type { Planning } from './usePlanning.ts'
import styles from './Writes.module.css'

export interface EditFootProps {
  readonly context: ContextId
  readonly open: OpenDraft
  readonly planning: Planning
  readonly onReview: () => void
}

/** Shows a draft's target context and actions. */
export function EditFoot({ context, open: { draft, text, opened }, planning, onReview }: EditFootProps) {
  const entry = useContextEntry(context)
  const [isSaving, setIsSaving] = useState(false)
  if (draft === null) return null
  const { isBusy } = planning
  const isDisabled = draft.isSending || text.trim() === ''
  return (
    <footer className={styles.foot} data-context-colour={entry?.colour ?? 11}>
      <span className={styles.stripe} />
      <span>
        Context: <ContextName entry={entry} />
      </span>
      <span className="spacer" />
      <Button look="quiet" onPress={() => setIsSaving(true)}>
        Save as file…
      </Button>
      <DiscardButton draft={draft} isUntouched={draft.ref === null ? text === '' : text === opened} />
      <Button
        keys={isBusy ? undefined : 'Mod ↵'}
        isDisabled={isDisabled}
        onPress={isBusy ? planning.cancel : planning.ask}
      >
        {isBusy ? 'Cancel dry run' : 'Dry run'}
      </Button>
      <Button
        look="primary"
        keys="Mod S"
        isDisabled={isDisabled || entry?.isProtected === true}
        onPress={onReview}
      >
        Review…
      </Button>
      {isSaving && (
        <SaveInFolder
          title={`Save ${draft.file}`}
          {...savingInFolder(folder => engine.call('writes.saveFile', { id: draft.id, text, folder }))}
          onClose={() => setIsSaving(false)}
        />
      )}
    </footer>
  )
}
