import { type KeyboardEvent, useState } from 'react'
import { openFilesToApply } from '#renderer/components/panels/review.ts'
import {
  announceError,
  Button,
  ConfirmDialog,
  Icon,
  IconButton,
  PathField,
  useAction,
} from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { usePathCompletions, waitForContext } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import { isCanceled } from '#shared/errors/index.ts'
import { ApplyFiles } from './ApplyFiles.tsx'
import styles from './Snapshot.module.css'

export interface SnapshotDialogProps {
  readonly paths: readonly string[]
  readonly onClose: () => void
}

/** Collects the files, folders and archives to open as one snapshot context. */
export function SnapshotDialog({ paths: initialPaths, onClose }: SnapshotDialogProps) {
  const [paths, setPaths] = useState(initialPaths)
  const [input, setInput] = useState('')
  const { run, isBusy, error, fail, clearError } = useAction()
  const completions = usePathCompletions(input)
  const allPaths = withPath(paths, input)
  const addPath = () => {
    setPaths(allPaths)
    setInput('')
    clearError()
  }
  const runAction = async (action: (paths: readonly string[]) => Promise<void>) => {
    if (allPaths.length === 0) return fail('Enter the path of a file, folder or archive.')
    await run(() => action(allPaths).then(onClose))
  }
  const open = () => runAction(openSnapshot)
  // Pressing Enter in the empty field opens the paths added so far.
  const submit = () => (input.trim() === '' ? void open() : addPath())
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return
    event.preventDefault()
    void open()
  }
  return (
    <ConfirmDialog
      title="Open snapshot or YAML"
      isWide
      onClose={onClose}
      actions={
        <ApplyFiles
          isDisabled={isBusy}
          onApply={context => void runAction(files => openFilesToApply(context, files))}
        />
      }
      primary={{
        text: allPaths.length > 1 ? `Open ${allPaths.length} files and folders` : 'Open',
        keys: 'Mod ↵',
        isDisabled: isBusy || allPaths.length === 0,
        onPress: () => void open(),
      }}
    >
      {/* biome-ignore lint/a11y/noStaticElementInteractions: only handles the keyboard shortcut for the Open button */}
      <div className="stack gap-3" onKeyDown={onKeyDown}>
        <p className="help-text">
          Open the output of <code>kubectl get -o yaml</code>, <code>-o json</code>, must-gather or{' '}
          <code>cluster-info dump</code>, or a GitOps repository. You can add files, folders, and tar.gz or
          zip archives. A snapshot is read-only and stays on this computer. If you choose to apply the files,
          they open in the editor first.
        </p>
        {paths.length > 0 && (
          <ul className="column framed" aria-label="Paths to open">
            {paths.map(path => (
              <li key={path} className={styles.path}>
                <code className="growing-cell">{path}</code>
                <IconButton
                  icon="close"
                  label={`Remove ${path}`}
                  onPress={() => setPaths(paths.filter(other => other !== path))}
                />
              </li>
            ))}
          </ul>
        )}
        <div className={styles.entry}>
          <PathField
            label={paths.length === 0 ? 'Path' : 'Additional path'}
            value={input}
            completions={completions}
            placeholder="~/Downloads/must-gather.tar.gz"
            hint={
              <>
                A local path (<code>~/</code> is your home folder). Press Tab to complete the path, the arrow
                keys to select a suggestion, and Enter to add the path.
              </>
            }
            error={error?.message}
            autoFocus
            onChange={value => {
              setInput(value)
              clearError()
            }}
            onSubmit={submit}
          />
          <Button isDisabled={input.trim() === ''} onPress={addPath}>
            <Icon name="plus" />
            Add
          </Button>
        </div>
      </div>
    </ConfirmDialog>
  )
}

function withPath(paths: readonly string[], input: string): readonly string[] {
  const path = input.trim()
  return path === '' || paths.includes(path) ? paths : [...paths, path]
}

/**
 * Adds the paths as a snapshot context, navigates to it and starts loading.
 * @throws AppError if a path does not exist
 */
export async function openSnapshot(paths: readonly string[], cluster?: string): Promise<void> {
  const { context } = await engine.call('snapshots.add', {
    paths: [...paths],
    ...(cluster !== undefined && { cluster }),
  })
  await waitForContext(context)
  navigate(urlFor.context(context))
  // The context's view shows loading progress and errors. Only report a failure to start.
  engine.call('contexts.open', { context }).catch((error: unknown) => {
    if (!isCanceled(error)) announceError(error)
  })
}
