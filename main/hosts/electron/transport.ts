import { type BrowserWindow, type IpcMainEvent, ipcMain } from 'electron'
import { Connection, type ErrorLogger } from '#main/platform/ipc/router.ts'
import type { Handlers } from '#shared/ipc/index.ts'
import { isAppUrl } from './origin.ts'

const channel = 'gatehouse'

/**
 * Connects a window to the engine. Ignores messages from other frames, windows or origins. A reload or crash
 * closes the page's subscriptions and calls `onDisconnect`.
 */
export function connectWindow(
  window: BrowserWindow,
  handlers: Handlers,
  log: ErrorLogger,
  onDisconnect: () => void,
): void {
  const contents = window.webContents
  let connection: Connection | null = null
  let hasLoaded = false
  const stop = (): void => {
    connection?.close()
    connection = null
    onDisconnect()
  }
  const start = (): void => {
    connection?.close()
    connection = new Connection(
      handlers,
      message => {
        if (!contents.isDestroyed()) contents.send(channel, message)
      },
      log,
      reason => log.error('protocol error from the renderer', { reason }),
    )
  }
  const onMessage = (event: IpcMainEvent, message: unknown): void => {
    if (event.sender !== contents || !isAppMainFrame(event.senderFrame) || typeof message !== 'string') return
    connection?.receive(message)
  }
  ipcMain.on(channel, onMessage)
  // `did-navigate` fires before the new document can send messages. Earlier events are unsuitable, because
  // the navigation can still be blocked.
  contents.on('did-navigate', () => {
    // On the first load, keep the commands that were queued while the window opened.
    if (hasLoaded) onDisconnect()
    hasLoaded = true
    start()
  })
  contents.on('render-process-gone', stop)
  window.once('closed', () => {
    ipcMain.off(channel, onMessage)
    stop()
  })
  start()
}

/** The frame can be destroyed before its message is received. */
function isAppMainFrame(frame: IpcMainEvent['senderFrame']): boolean {
  return frame !== null && !frame.isDestroyed() && frame.parent === null && isAppUrl(frame.url)
}
