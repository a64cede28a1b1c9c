import { Chip, Select, TextField } from '#renderer/components/ui/index.ts'
import { type ApplyMethodName, getMethodOptions } from './methods.ts'
import type { EditorProps, FieldValidationMode } from './usePlanner.ts'
import styles from './Writes.module.css'

/** Shows a draft's title, save status and apply options. */
export function EditHeader({ draftState, planner }: EditorProps) {
  const { draft } = draftState
  const { choices, updateChoices } = planner
  return (
    <div className={styles.bar}>
      <h1 className="mono-text card-title">{draft?.title ?? 'Draft'}</h1>
      <SaveStatus draftState={draftState} />
      <span className="spacer" />
      <Select
        label="Method"
        value={choices.name}
        options={getMethodOptions(draft?.ref !== null)}
        onChange={name => updateChoices({ name: name as ApplyMethodName })}
      />
      <Select
        label="Unknown fields"
        value={choices.fieldValidation}
        options={[
          { id: 'Strict', label: 'reject' },
          { id: 'Warn', label: 'warn' },
          { id: 'Ignore', label: 'ignore' },
        ]}
        onChange={value => updateChoices({ fieldValidation: value as FieldValidationMode })}
      />
      {draft?.ref === null && (
        <div className={styles.namespace} title="Used for objects without metadata.namespace">
          <TextField
            label="Namespace"
            isLabelHidden
            prefix={<span aria-hidden="true">Namespace</span>}
            placeholder="from context"
            value={choices.namespace}
            onChange={namespace => updateChoices({ namespace })}
          />
        </div>
      )}
    </div>
  )
}

function SaveStatus({ draftState: { draft, isSaved, saveError } }: Pick<EditorProps, 'draftState'>) {
  if (saveError !== null) return <Chip tone="bad">{`Draft not saved: ${saveError}`}</Chip>
  if (draft?.isSending === true) return <Chip>Applying…</Chip>
  if (!isSaved) return <Chip>Saving…</Chip>
  if (draft?.isOnDisk === false) return <Chip tone="warning">Memory only (contains Secret values)</Chip>
  return <Chip tone="good">Draft saved</Chip>
}
