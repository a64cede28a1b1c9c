import { existsSync } from 'node:fs'
import { homedir } from 'node:os'
import { dirname, join } from 'node:path'
import { type BrowserWindow, dialog, type OpenDialogOptions } from 'electron'
import { showMessage } from './dialogs.ts'

type What = 'files' | 'folder' | 'filesOrFolders'

/** The folder last used in each dialog, by title. Electron would always start in Downloads. */
const lastFolders = new Map<string, string>()

/** Linux dialogs hide dot folders, so `.kube` is easier to leave than to find. */
function initialFolder(): string {
  const kube = join(homedir(), '.kube')
  return existsSync(kube) ? kube : homedir()
}

/** The system's own open dialog. Null when it was cancelled. */
export async function pickPaths(
  window: BrowserWindow,
  title: string,
  what: What,
): Promise<readonly string[] | null> {
  const chosen =
    what === 'filesOrFolders' && process.platform !== 'darwin' ? await askWhat(window, title) : what
  if (chosen === null) return null
  const defaultPath = lastFolders.get(title) ?? initialFolder()
  const options: OpenDialogOptions = { title, message: title, defaultPath, properties: properties[chosen] }
  const { canceled, filePaths } = await dialog.showOpenDialog(window, options)
  if (canceled || filePaths[0] === undefined) return null
  lastFolders.set(title, dirname(filePaths[0]))
  return filePaths
}

// Kubeconfigs live in `.kube`: hidden files are shown.
const properties: Readonly<Record<What, NonNullable<OpenDialogOptions['properties']>>> = {
  files: ['openFile', 'multiSelections', 'showHiddenFiles'],
  folder: ['openDirectory', 'multiSelections', 'showHiddenFiles'],
  filesOrFolders: ['openFile', 'openDirectory', 'multiSelections', 'showHiddenFiles'],
}

/** Only macOS has a dialog for both at once. */
async function askWhat(window: BrowserWindow, title: string): Promise<'files' | 'folder' | null> {
  const response = await showMessage(
    {
      type: 'question',
      message: title,
      detail: 'Choose whether to open files or a folder.',
      buttons: ['Files…', 'Folder…', 'Cancel'],
      cancelId: 2,
    },
    window,
  )
  return response === 0 ? 'files' : response === 1 ? 'folder' : null
}
