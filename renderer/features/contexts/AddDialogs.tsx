import { useId, useState } from 'react'
import { announce, ConfirmDialog, TextField } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { errorBody } from '#shared/errors/index.ts'

interface DialogProps {
  readonly onClose: () => void
}

/** Adds a kubeconfig file, or a folder of them, by its path. */
export function AddPathDialog({ onClose }: DialogProps) {
  const [path, setPath] = useState('')
  const [error, setError] = useState<string>()
  const add = async () => {
    const trimmedPath = path.trim()
    if (trimmedPath === '') return setError('Enter a file or folder path.')
    try {
      await engine.call('contexts.addPath', { path: trimmedPath })
      announce(`Added ${trimmedPath}`)
      onClose()
    } catch (cause) {
      setError(errorBody(cause).message)
    }
  }
  return (
    <ConfirmDialog
      title="Add kubeconfig"
      onClose={onClose}
      primary={{ text: 'Add', onPress: () => void add() }}
    >
      <TextField
        label="Kubeconfig file or folder"
        placeholder="~/.kube/clusters"
        value={path}
        onChange={value => {
          setPath(value)
          setError(undefined)
        }}
        onSubmit={() => void add()}
        error={error}
        description="Gatehouse watches this path for changes. It writes to a kubeconfig only to save refreshed OIDC tokens."
        isMono
        autoFocus
      />
    </ConfirmDialog>
  )
}

/** Saves a pasted kubeconfig to a file managed by Gatehouse. */
export function PasteDialog({ onClose }: DialogProps) {
  const id = useId()
  const [text, setText] = useState('')
  const [error, setError] = useState<string>()
  const add = async () => {
    if (text.trim() === '') return setError('Paste a kubeconfig first.')
    try {
      await engine.call('contexts.paste', { text })
      announce('Added the pasted kubeconfig')
      onClose()
    } catch (cause) {
      setError(errorBody(cause).message)
    }
  }
  return (
    <ConfirmDialog
      title="Paste kubeconfig"
      isWide
      onClose={onClose}
      primary={{ text: 'Add', onPress: () => void add() }}
    >
      <label htmlFor={id} className="hint-text">
        Kubeconfig YAML (saved to a file that only you can read)
      </label>
      <textarea
        id={id}
        className="paste-area"
        rows={14}
        spellCheck={false}
        // biome-ignore lint/a11y/noAutofocus: the field is in a modal dialog
        autoFocus
        value={text}
        aria-invalid={error !== undefined}
        aria-describedby={error === undefined ? undefined : `${id}e`}
        onChange={event => setText(event.target.value)}
      />
      {error !== undefined && (
        <p id={`${id}e`} role="alert" className="error-text">
          {error}
        </p>
      )}
    </ConfirmDialog>
  )
}
