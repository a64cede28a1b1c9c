import { create } from 'zustand'
import { announceError } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'

/** The dialogs that add a context: from a kubeconfig path, a pasted kubeconfig or a snapshot. */
export type AddDialogType = 'path' | 'paste' | 'snapshot'

interface AddDialogState {
  readonly dialog: AddDialogType | null
  /** The initial paths for the snapshot dialog. */
  readonly paths: readonly string[]
}

export const useAddDialog = create<AddDialogState>()(() => ({ dialog: null, paths: [] }))

export function closeAddDialog(): void {
  useAddDialog.setState({ dialog: null, paths: [] })
}

/** Opens a dialog. For a snapshot, the desktop app first shows the native file picker. */
export function showAddDialog(dialog: AddDialogType, paths: readonly string[] = []): void {
  if (dialog === 'snapshot' && paths.length === 0) pickSnapshotFiles().catch(announceError)
  else useAddDialog.setState({ dialog, paths })
}

async function pickSnapshotFiles(): Promise<void> {
  const { host } = await engine.call('diagnostics.info', {})
  if (host === 'serve') {
    useAddDialog.setState({ dialog: 'snapshot', paths: [] })
    return
  }
  const title = 'Open snapshot or YAML'
  const paths = await engine.call('host.pickPaths', { title, mode: 'filesOrFolders' })
  // Show the selection in the dialog, so that the user can add more paths.
  if (paths !== null && paths.length > 0) useAddDialog.setState({ dialog: 'snapshot', paths })
}
