import { app, type BrowserWindow, dialog } from 'electron'
import type { ErrorLogger } from '#main/platform/ipc/router.ts'
import { showMessage } from './dialogs.ts'

/** Offers to reload the window if its renderer crashes or hangs. The engine keeps its connections. */
export function handleRendererFailures(window: BrowserWindow, log: ErrorLogger): void {
  const contents = window.webContents
  let isReloading = false
  let isCrashDialogOpen = false
  contents.on('render-process-gone', (_event, { reason, exitCode }) => {
    if (reason === 'clean-exit' || isReloading || isCrashDialogOpen || window.isDestroyed()) return
    log.error('renderer process exited', { reason, exitCode })
    isCrashDialogOpen = true
    void showCrashDialog(window, reason).then(choice => {
      isCrashDialogOpen = false
      // Reload even after Quit, because the user can still cancel quitting if work is active.
      if (!window.isDestroyed()) contents.reload()
      if (choice === 'quit') app.quit()
    })
  })
  let dialogAbort: AbortController | null = null
  window.on('unresponsive', () => {
    if (dialogAbort !== null) return
    log.error('renderer is not responding', {})
    dialogAbort = new AbortController()
    void showUnresponsiveDialog(window, dialogAbort.signal).then(choice => {
      dialogAbort = null
      if (choice === 'wait' || window.isDestroyed()) return
      isReloading = true
      contents.once('did-navigate', () => {
        isReloading = false
      })
      contents.forcefullyCrashRenderer()
      contents.reload()
    })
  })
  window.on('responsive', () => dialogAbort?.abort())
}

async function showCrashDialog(window: BrowserWindow, reason: string): Promise<'reload' | 'quit'> {
  const cause = reason === 'oom' ? 'The window ran out of memory.' : `Reason: ${reason}.`
  const response = await showMessage({
    parent: window,
    type: 'error',
    message: 'The Gatehouse window crashed',
    detail: `${cause} Details are in the log. Reload to restore your tabs.`,
    buttons: ['Reload', 'Quit'],
    cancelId: 0,
  })
  return response === 1 ? 'quit' : 'reload'
}

async function showUnresponsiveDialog(
  window: BrowserWindow,
  signal: AbortSignal,
): Promise<'wait' | 'reload'> {
  const response = await showMessage({
    parent: window,
    type: 'warning',
    message: 'Gatehouse is not responding',
    detail: 'You can wait, or reload the window. Reloading restores your tabs.',
    buttons: ['Wait', 'Reload'],
    cancelId: 0,
    signal,
  })
  return response === 1 ? 'reload' : 'wait'
}

/**
 * Logs uncaught errors and shows at most one dialog at a time. Errors during startup are fatal.
 * @param getLog returns null until the log is available
 */
export function reportUncaught(getLog: () => ErrorLogger | null): void {
  let isDialogOpen = false
  const report = (error: unknown): void => {
    const stack = error instanceof Error ? (error.stack ?? error.message) : String(error)
    const log = getLog()
    if (log === null) {
      exitWithError(error)
      return
    }
    log.error('uncaught exception', { error: stack })
    if (isDialogOpen) return
    isDialogOpen = true
    void showMessage({
      type: 'error',
      message: 'Internal error',
      detail: `This is a bug in Gatehouse, not a cluster problem. Details are in the log. Data may be incomplete until you restart Gatehouse.\n\n${stack.slice(0, 600)}`,
      buttons: ['Continue', 'Quit'],
      cancelId: 0,
    }).then(response => {
      isDialogOpen = false
      if (response === 1) app.quit()
    })
  }
  process.on('uncaughtException', report)
  process.on('unhandledRejection', report)
}

/** Shows a startup error and exits. */
export function exitWithError(error: unknown): void {
  const text = error instanceof Error ? (error.stack ?? error.message) : String(error)
  console.error(text)
  dialog.showErrorBox('Gatehouse could not start', text.slice(0, 2000))
  app.exit(1)
}
