import { useState } from 'react'
import { Banner, Button, TextField, useAction } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { ContextId, ObjectRef } from '#shared/kube/index.ts'
import styles from './Operations.module.css'

/** Remembered until the page is reloaded. */
let lastFolder = '~/'

export interface DataKeyRef {
  readonly context: ContextId
  readonly ref: ObjectRef
  readonly key: string
}

interface SaveKeyFormProps {
  readonly keyRef: DataKeyRef
  readonly onClose: () => void
}

/** Saves the value of a Secret or ConfigMap key to a file, byte for byte. */
export function SaveKeyForm({ keyRef, onClose }: SaveKeyFormProps) {
  const [folder, setFolder] = useState(lastFolder)
  const [savedPath, setSavedPath] = useState('')
  const { run, error } = useAction()
  const save = async () => {
    const { path } = await engine.call('operations.saveKey', { ...keyRef, folder })
    lastFolder = folder
    setSavedPath(path)
  }
  if (savedPath !== '')
    return (
      <Banner tone="good" actions={<Button onPress={onClose}>Close</Button>}>
        Saved as <code>{savedPath}</code>. Only you can read the file.
      </Banner>
    )
  return (
    <div className={styles.row}>
      <TextField
        label="Folder"
        value={folder}
        onChange={setFolder}
        onSubmit={() => run(save)}
        description="A folder on the machine that runs Gatehouse. The value is saved unencrypted. Existing files are not overwritten."
        error={error?.message}
        isMono
        autoFocus
      />
      <Button isDisabled={folder.trim() === ''} onPress={() => run(save)}>
        Save
      </Button>
      <Button onPress={onClose}>Cancel</Button>
    </div>
  )
}
