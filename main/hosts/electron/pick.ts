import { existsSync } from 'node:fs'
import { homedir } from 'node:os'
import { dirname, join } from 'node:path'
import { type BrowserWindow, dialog, type OpenDialogOptions } from 'electron'
import { showMessage } from './dialogs.ts'

type PickMode = 'files' | 'folder' | 'filesOrFolders'

/** The folder last used in each dialog, by title. Electron would always start in Downloads. */
const lastFolders = new Map<string, string>()

/** Starts in `.kube` if it exists, because Linux dialogs hide dot folders. */
function initialFolder(): string {
  const kubeFolder = join(homedir(), '.kube')
  return existsSync(kubeFolder) ? kubeFolder : homedir()
}

/** Shows the native open dialog. Returns null if the user cancels. */
export async function pickPaths(
  window: BrowserWindow,
  title: string,
  mode: PickMode,
): Promise<readonly string[] | null> {
  const resolvedMode =
    mode === 'filesOrFolders' && process.platform !== 'darwin' ? await promptForMode(window, title) : mode
  if (resolvedMode === null) return null
  const defaultPath = lastFolders.get(title) ?? initialFolder()
  const properties = propertiesByMode[resolvedMode]
  const options: OpenDialogOptions = { title, message: title, defaultPath, properties }
  const { canceled, filePaths } = await dialog.showOpenDialog(window, options)
  if (canceled || filePaths[0] === undefined) return null
  lastFolders.set(title, dirname(filePaths[0]))
  return filePaths
}

// Hidden files are shown because kubeconfigs live in `.kube`.
const propertiesByMode: Readonly<Record<PickMode, NonNullable<OpenDialogOptions['properties']>>> = {
  files: ['openFile', 'multiSelections', 'showHiddenFiles'],
  folder: ['openDirectory', 'multiSelections', 'showHiddenFiles'],
  filesOrFolders: ['openFile', 'openDirectory', 'multiSelections', 'showHiddenFiles'],
}

/** Only macOS can select both files and folders in one dialog. */
async function promptForMode(window: BrowserWindow, title: string): Promise<'files' | 'folder' | null> {
  const response = await showMessage({
    parent: window,
    type: 'question',
    message: title,
    detail: 'Choose whether to open files or a folder.',
    buttons: ['Files…', 'Folder…', 'Cancel'],
    cancelId: 2,
  })
  return response === 0 ? 'files' : response === 1 ? 'folder' : null
}
