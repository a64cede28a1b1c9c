import { useId, useState } from 'react'
import { ConfirmDialog } from './Dialog.tsx'
import { useAction } from './useAction.ts'

interface PasteTextDialogProps {
  readonly title: string
  readonly label: string
  readonly labelClassName: string
  readonly rows: number
  readonly submitText: string
  /** Resolves to a message if the text is invalid. The dialog closes on success. */
  readonly onSubmit: (text: string) => Promise<string | undefined>
  readonly onClose: () => void
}

export function PasteTextDialog({ title, onClose, ...props }: PasteTextDialogProps) {
  const id = useId()
  const [text, setText] = useState('')
  const { run, error, fail, clearError } = useAction()
  const submit = async () => {
    const problem = await props.onSubmit(text)
    if (problem === undefined) onClose()
    else fail(problem)
  }
  const primary = { text: props.submitText, onPress: () => run(submit) }
  return (
    <ConfirmDialog title={title} isWide onClose={onClose} primary={primary}>
      <label htmlFor={id} className={props.labelClassName}>
        {props.label}
      </label>
      <textarea
        id={id}
        className="paste-area"
        rows={props.rows}
        spellCheck={false}
        // biome-ignore lint/a11y/noAutofocus: the field is in a modal dialog
        autoFocus
        value={text}
        aria-invalid={error !== null}
        aria-describedby={error === null ? undefined : `${id}e`}
        onChange={event => {
          setText(event.target.value)
          clearError()
        }}
      />
      {error !== null && (
        <p id={`${id}e`} role="alert" className="error-text">
          {error.message}
        </p>
      )}
    </ConfirmDialog>
  )
}
