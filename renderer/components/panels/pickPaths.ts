import { announceError } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'

/** Shows the native file dialog and passes the selection to `onPick`. Errors appear in the status bar. */
export function pickPaths(
  title: string,
  mode: 'files' | 'folder' | 'filesOrFolders',
  onPick: (paths: readonly string[]) => unknown,
): void {
  engine
    .call('host.pickPaths', { title, mode })
    .then(paths => (paths === null ? undefined : onPick(paths)))
    .catch(announceError)
}
