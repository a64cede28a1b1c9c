import { announce, announceError, copyText } from '#renderer/components/ui/index.ts'
import { engine, isDesktop } from '#renderer/platform/bridge/index.ts'
import { errorBody } from '#shared/errors/index.ts'

/** Remembered until the page is reloaded. */
let lastFolder = '~/'

/**
 * Creates the props for the dialog that saves a file to a folder.
 * @param write saves a file in the folder and returns its path
 */
export function createSaveProps(write: (folder: string) => Promise<{ readonly path: string }>) {
  return {
    folder: lastFolder,
    save: async (folder: string) => {
      try {
        const { path } = await write(folder)
        lastFolder = folder
        announce(`Saved ${path}`)
        return { path }
      } catch (error) {
        return { failure: errorBody(error).message }
      }
    },
    pickFolder: isDesktop() ? pickFolder : undefined,
    onCopy: (path: string) => void copyText(path, 'path'),
  }
}

async function pickFolder(): Promise<string | null> {
  try {
    const paths = await engine.call('host.pickPaths', { title: 'Select a folder', mode: 'folder' })
    return paths?.[0] ?? null
  } catch (error) {
    announceError(error)
    return null
  }
}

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
