import { create } from 'zustand'
import { announceError } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'

/** The dialogs that add a context: from a kubeconfig path, a pasted kubeconfig or a snapshot. */
export type Door = 'path' | 'paste' | 'dump'

interface OpenDoor {
  readonly door: Door | null
  /** The initial paths for the snapshot dialog. */
  readonly paths: readonly string[]
}

const openDoor = create<OpenDoor>()(() => ({ door: null, paths: [] }))

export function useDoor(): OpenDoor {
  return openDoor()
}

export function closeDoor(): void {
  openDoor.setState({ door: null, paths: [] })
}

/** Opens a dialog. For a snapshot, the desktop app first shows the native file picker. */
export function showDoor(door: Door, paths: readonly string[] = []): void {
  if (door === 'dump' && paths.length === 0) void chooseDump()
  else openDoor.setState({ door, paths })
}

async function chooseDump(): Promise<void> {
  try {
    const { host } = await engine.call('diagnostics.info', {})
    if (host === 'serve') {
      openDoor.setState({ door: 'dump', paths: [] })
      return
    }
    const title = 'Open snapshot or YAML'
    const paths = await engine.call('host.pickPaths', { title, what: 'filesOrFolders' })
    // Show the selection in the dialog, so that the user can add more paths.
    if (paths !== null && paths.length > 0) openDoor.setState({ door: 'dump', paths })
  } catch (error) {
    announceError(error)
  }
}
