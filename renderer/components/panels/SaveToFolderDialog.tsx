import { type ReactNode, useState } from 'react'
import {
  announce,
  Banner,
  Button,
  copyText,
  Dialog,
  TextField,
  useAction,
} from '#renderer/components/ui/index.ts'
import { isDesktop } from '#renderer/platform/bridge/index.ts'
import { pickPaths } from './pickPaths.ts'

export interface SaveToFolderDialogProps {
  readonly title: string
  /** Saves a file in the folder and returns its path. */
  readonly save: (folder: string) => Promise<{ readonly path: string }>
  readonly onClose: () => void
}

/** Remembered until the page is reloaded. */
let lastFolder = '~/'

/** A dialog that saves a new file on the machine that runs Gatehouse, then shows its path. */
export function SaveToFolderDialog({ title, save, onClose }: SaveToFolderDialogProps): ReactNode {
  const [folder, setFolder] = useState(lastFolder)
  const [savedPath, setSavedPath] = useState<string | null>(null)
  const { run, error } = useAction()
  const submit = async (): Promise<void> => {
    const { path } = await save(folder)
    lastFolder = folder
    announce(`Saved ${path}`)
    setSavedPath(path)
  }
  const browse = (): void => pickPaths('Select a folder', 'folder', ([path = folder]) => setFolder(path))
  return (
    <Dialog
      title={title}
      onClose={onClose}
      actions={
        savedPath !== null ? (
          <>
            <Button onPress={() => void copyText(savedPath, 'path')}>Copy path</Button>
            {/* Without a key, React reuses Cancel, which does not take the focus. */}
            <Button key="close" variant="primary" onPress={onClose} autoFocus>
              Close
            </Button>
          </>
        ) : (
          <>
            {isDesktop() && <Button onPress={browse}>Browse…</Button>}
            <Button onPress={onClose}>Cancel</Button>
            <Button variant="primary" isDisabled={folder.trim() === ''} onPress={() => run(submit)}>
              Save
            </Button>
          </>
        )
      }
    >
      {savedPath !== null ? (
        <Banner tone="good">
          Saved as <code>{savedPath}</code>
        </Banner>
      ) : (
        <TextField
          label="Folder"
          value={folder}
          onChange={setFolder}
          onSubmit={() => run(submit)}
          description="A folder on the computer that runs Gatehouse. It is created if needed. Existing files are not overwritten."
          error={error?.message}
          isMono
          autoFocus
        />
      )}
    </Dialog>
  )
}
