/**
 * Mock of the `electron` module. It implements the APIs that the app uses on top of headless Chromium, and
 * throws on all others. See README.md for a comparison with real Electron.
 */
import { app } from './app.ts'
import { handleTestRequests } from './control.ts'
import { Menu } from './menu.ts'
import { net, protocol, session } from './network.ts'
import { record } from './record.ts'
import { strict } from './strict.ts'
import { clipboard, dialog, nativeTheme, powerMonitor, screen, shell } from './system.ts'
import { ipcMain } from './webContents.ts'
import { BrowserWindow as Window } from './window.ts'

const BrowserWindow = strict('BrowserWindow', Window)

handleTestRequests({
  record,
  app,
  BrowserWindow,
  dialog,
  ipcMain,
  Menu,
  nativeTheme,
  powerMonitor,
  protocol,
  screen,
  session,
  shell,
})

export {
  app,
  BrowserWindow,
  clipboard,
  dialog,
  ipcMain,
  Menu,
  nativeTheme,
  net,
  powerMonitor,
  protocol,
  screen,
  session,
  shell,
}
