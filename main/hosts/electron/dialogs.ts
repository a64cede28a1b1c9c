import { BrowserWindow, dialog, type MessageBoxOptions } from 'electron'

/**
 * Shows a message box on the app's window and returns the index of the chosen button. On macOS a box
 * without a parent window blocks the main process, and with it all watches and port forwards.
 */
export async function showMessage(options: MessageBoxOptions): Promise<number> {
  const [window] = BrowserWindow.getAllWindows()
  const box = { title: 'Gatehouse', buttons: ['Close'], defaultId: 0, noLink: true, ...options }
  const { response } = await (window ? dialog.showMessageBox(window, box) : dialog.showMessageBox(box))
  return response
}
