import { useState } from 'react'
import { Banner } from './Banner.tsx'
import { Button } from './Button.tsx'
import { Dialog } from './Dialog.tsx'
import { TextField } from './TextField.tsx'

export type SaveOutcome = { readonly path: string } | { readonly failure: string }

export interface SaveToFolderDialogProps {
  readonly title: string
  /** The initial value, usually the last folder used. */
  readonly folder: string
  readonly save: (folder: string) => Promise<SaveOutcome>
  /** Opens the native folder picker. Omit if there is none. */
  readonly pickFolder?: (() => Promise<string | null>) | undefined
  readonly onCopy: (path: string) => void
  readonly onClose: () => void
}

/** A dialog that saves a new file on the machine that runs Gatehouse, then shows its path. */
export function SaveToFolderDialog(props: SaveToFolderDialogProps) {
  const { title, save, pickFolder, onCopy, onClose } = props
  const [folder, setFolder] = useState(props.folder)
  const [outcome, setOutcome] = useState<SaveOutcome | null>(null)
  const isSaved = outcome !== null && 'path' in outcome
  const submit = async () => setOutcome(await save(folder))
  const browse = async () => {
    const selected = (await pickFolder?.()) ?? null
    if (selected !== null) setFolder(selected)
  }
  return (
    <Dialog
      title={title}
      onClose={onClose}
      actions={
        isSaved ? (
          <>
            <Button onPress={() => onCopy(outcome.path)}>Copy path</Button>
            <Button variant="primary" onPress={onClose} autoFocus>
              Close
            </Button>
          </>
        ) : (
          <>
            {pickFolder !== undefined && <Button onPress={() => void browse()}>Browse…</Button>}
            <Button onPress={onClose}>Cancel</Button>
            <Button variant="primary" isDisabled={folder.trim() === ''} onPress={() => void submit()}>
              Save
            </Button>
          </>
        )
      }
    >
      {isSaved ? (
        <Banner tone="good">
          Saved as <code>{outcome.path}</code>
        </Banner>
      ) : (
        <TextField
          label="Folder"
          value={folder}
          onChange={setFolder}
          onSubmit={() => void submit()}
          description="A folder on the computer that runs Gatehouse. It is created if needed. Existing files are not overwritten."
          error={outcome !== null && 'failure' in outcome ? outcome.failure : undefined}
          isMono
          autoFocus
        />
      )}
    </Dialog>
  )
}
