import { Chip, Select, TextField } from '#renderer/components/ui/index.ts'
import { visibleText } from '#shared/kube/index.ts'
import { type MethodName, methodOptions } from './methods.ts'
import type { OpenDraft } from './useDraft.ts'
import type { Planning, Validation } from './usePlanning.ts'
import styles from './Writes.module.css'

export interface EditHeadProps {
  readonly open: OpenDraft
  readonly planning: Planning
}

/** Shows a draft's title, save status and apply options. */
export function EditHead({ open, planning }: EditHeadProps) {
  const { draft } = open
  const { choices, choose } = planning
  return (
    <div className={styles.bar}>
      <h1 className={styles.title}>{visibleText(draft?.title ?? 'Draft')}</h1>
      <Kept open={open} />
      <span className="spacer" />
      <Select
        label="Method"
        value={choices.name}
        options={methodOptions(draft?.ref !== null)}
        onChange={name => choose({ name: name as MethodName })}
      />
      <Select
        label="Unknown fields"
        value={choices.fieldValidation}
        options={[
          { id: 'Strict', label: 'reject' },
          { id: 'Warn', label: 'warn' },
          { id: 'Ignore', label: 'ignore' },
        ]}
        onChange={value => choose({ fieldValidation: value as Validation })}
      />
      {draft?.ref === null && (
        <div className={styles.namespace} title="Used for objects without metadata.namespace">
          <TextField
            label="Namespace"
            isLabelHidden
            before={<span aria-hidden="true">Namespace</span>}
            placeholder="from context"
            value={choices.namespace}
            onChange={namespace => choose({ namespace })}
          />
        </div>
      )}
    </div>
  )
}

function Kept({ open: { draft, isSaved, saveError } }: Pick<EditHeadProps, 'open'>) {
  if (saveError !== null) return <Chip meaning="bad">{`Draft not saved: ${saveError}`}</Chip>
  if (draft?.isSending === true) return <Chip>Applying…</Chip>
  if (!isSaved) return <Chip>Saving…</Chip>
  if (draft?.isOnDisk === false) return <Chip meaning="warning">Memory only (contains Secret values)</Chip>
  return <Chip meaning="good">Draft saved</Chip>
}
