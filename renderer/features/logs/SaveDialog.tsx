import { useState } from 'react'
import {
  Banner,
  Button,
  Checkbox,
  ConfirmDialog,
  copyText,
  MessageDialog,
  TextField,
  useAction,
} from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { formatBytes, pluralize } from '#shared/text/index.ts'

export interface SaveDialogProps {
  readonly session: string // The ID of the log session.
  readonly isFiltered: boolean
  readonly showSources: boolean // Whether to include Pod and container names by default.
  readonly onClose: () => void
}

interface SaveResult {
  readonly path: string
  readonly lines: number
  readonly bytes: number
}

/** Saves the buffered lines to a file. */
export function SaveDialog(props: SaveDialogProps) {
  const { session, onClose } = props
  const [isFiltered, setIsFiltered] = useState(props.isFiltered)
  const [hasTimes, setHasTimes] = useState(true)
  const [hasSources, setHasSources] = useState(props.showSources)
  const [path, setPath] = useState('')
  const [result, setResult] = useState<SaveResult | null>(null)
  const { run, isBusy, error } = useAction()
  const params = { session, isFiltered, hasTimes, hasSources, path: path.trim() || null }
  const save = () => run(() => engine.call('logs.save', params).then(setResult))
  if (result !== null) return <SavedDialog result={result} onClose={onClose} />
  return (
    <ConfirmDialog
      title="Save logs"
      onClose={onClose}
      primary={{ text: 'Save', isDisabled: isBusy, onPress: save }}
    >
      {error !== null && <Banner tone="bad">{error.message}</Banner>}
      <Checkbox
        isChecked={isFiltered}
        onChange={setIsFiltered}
        isDisabled={!props.isFiltered}
        description={props.isFiltered ? 'Uncheck to save all buffered lines' : 'No filter is active'}
      >
        Filtered lines only
      </Checkbox>
      <Checkbox isChecked={hasTimes} onChange={setHasTimes}>
        Include timestamps
      </Checkbox>
      <Checkbox isChecked={hasSources} onChange={setHasSources}>
        Include Pod and container names
      </Checkbox>
      <TextField
        label="File"
        isMono
        value={path}
        onChange={setPath}
        onSubmit={save}
        placeholder="New file in Downloads"
        description="The file must not exist yet. If older lines were dropped from the buffer, the first line of the file shows how many."
      />
    </ConfirmDialog>
  )
}

function SavedDialog({ result, onClose }: { readonly result: SaveResult; readonly onClose: () => void }) {
  const { path, lines, bytes } = result
  return (
    <MessageDialog
      title="Saved"
      onClose={onClose}
      actions={<Button onPress={() => void copyText(path, 'the path')}>Copy path</Button>}
    >
      <p>{`Saved ${pluralize(lines, 'line')} (${formatBytes(bytes)}) to`}</p>
      <code>{path}</code>
    </MessageDialog>
  )
}
