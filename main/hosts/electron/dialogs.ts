import { type BrowserWindow, dialog, type MessageBoxOptions } from 'electron'

type MessageOptions = MessageBoxOptions & { readonly parent?: BrowserWindow }

let getDefaultParent = async (): Promise<BrowserWindow | null> => null

/** Sets the function that finds the parent window for app-wide dialogs. */
export function setDefaultDialogParent(getParent: () => Promise<BrowserWindow | null>): void {
  getDefaultParent = getParent
}

/**
 * Shows a message box on a window and returns the index of the chosen button. On macOS a box
 * without a parent window blocks the main process, and with it all watches and port forwards.
 */
export async function showMessage({ parent, ...options }: MessageOptions): Promise<number> {
  const window = parent ?? (await getDefaultParent())
  const boxOptions = { title: 'Gatehouse', buttons: ['Close'], defaultId: 0, noLink: true, ...options }
  const { response } = await (window
    ? dialog.showMessageBox(window, boxOptions)
    : dialog.showMessageBox(boxOptions))
  return response
}
