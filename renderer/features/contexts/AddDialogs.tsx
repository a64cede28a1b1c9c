import { useState } from 'react'
import {
  announce,
  ConfirmDialog,
  PasteTextDialog,
  TextField,
  useAction,
} from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'

interface DialogProps {
  readonly onClose: () => void
}

/** Adds a kubeconfig file, or a folder of them, by its path. */
export function AddPathDialog({ onClose }: DialogProps) {
  const [path, setPath] = useState('')
  const { run, error, fail, clearError } = useAction()
  const add = async () => {
    const trimmedPath = path.trim()
    if (trimmedPath === '') return fail('Enter a file or folder path.')
    await engine.call('contexts.addPath', { path: trimmedPath })
    announce(`Added ${trimmedPath}`)
    onClose()
  }
  return (
    <ConfirmDialog
      title="Add kubeconfig"
      onClose={onClose}
      primary={{ text: 'Add', onPress: () => run(add) }}
    >
      <TextField
        label="Kubeconfig file or folder"
        placeholder="~/.kube/clusters"
        value={path}
        onChange={value => {
          setPath(value)
          clearError()
        }}
        onSubmit={() => run(add)}
        error={error?.message}
        description="Gatehouse watches this path for changes. It writes to a kubeconfig only to save refreshed OIDC tokens."
        isMono
        autoFocus
      />
    </ConfirmDialog>
  )
}

/** Saves a pasted kubeconfig to a file managed by Gatehouse. */
export function PasteDialog({ onClose }: DialogProps) {
  const add = async (text: string) => {
    if (text.trim() === '') return 'Paste a kubeconfig first.'
    await engine.call('contexts.paste', { text })
    announce('Added the pasted kubeconfig')
    return undefined
  }
  return (
    <PasteTextDialog
      title="Paste kubeconfig"
      label="Kubeconfig YAML (saved to a file that only you can read)"
      labelClassName="hint-text"
      rows={14}
      submitText="Add"
      onSubmit={add}
      onClose={onClose}
    />
  )
}
