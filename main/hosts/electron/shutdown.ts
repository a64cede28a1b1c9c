import { app, powerMonitor } from 'electron'
import type { ErrorLogger } from '#main/platform/ipc/router.ts'
import { showMessage } from './dialogs.ts'
import { QuitGuard } from './quitGuard.ts'

/** Time allowed for the engine to close its connections. */
const shutdownTimeoutMs = 3000

/** Prompts before quitting while work is active. A downloaded update installs only after the app quits. */
export function guardQuit(activeWork: () => readonly string[], focusWindow: () => void): QuitGuard {
  const confirm = async (work: readonly string[]): Promise<boolean> => {
    focusWindow()
    const button = await showMessage({
      type: 'warning',
      message: 'Quit Gatehouse?',
      detail: `Quitting stops the following:\n\n${work.map(line => `• ${line}`).join('\n')}`,
      buttons: ['Cancel', 'Quit'],
      cancelId: 0,
    })
    return button === 1
  }
  const guard = new QuitGuard({ platform: process.platform, activeWork, confirm, quit: () => app.quit() })
  app.on('before-quit', event => {
    if (!guard.requestQuit()) event.preventDefault()
  })
  app.on('window-all-closed', () => guard.allWindowsClosed())
  // The prompt must not block an OS shutdown or a signal. Windows emits no `before-quit` at shutdown.
  powerMonitor.on('shutdown', () => guard.forceQuit())
  if (process.platform !== 'win32')
    for (const signal of ['SIGHUP', 'SIGINT', 'SIGTERM']) process.once(signal, () => guard.forceQuit())
  return guard
}

/** Delays quitting until `close` completes or times out. */
export function closeBeforeQuit(close: () => Promise<void>, log: ErrorLogger): void {
  let state: 'open' | 'closing' | 'closed' = 'open'
  app.on('will-quit', event => {
    if (state === 'closed') return
    event.preventDefault()
    if (state === 'closing') return
    state = 'closing'
    void closeWithTimeout(close, log).then(() => {
      state = 'closed'
      // Electron ignores a quit until `will-quit` and its microtasks have returned.
      setImmediate(() => app.quit())
    })
  })
}

async function closeWithTimeout(close: () => Promise<void>, log: ErrorLogger): Promise<void> {
  const { promise: timeout, resolve } = Promise.withResolvers<void>()
  const timer = setTimeout(() => {
    log.error('engine shutdown timed out', { milliseconds: shutdownTimeoutMs })
    resolve()
  }, shutdownTimeoutMs)
  try {
    await Promise.race([close(), timeout])
  } catch (error) {
    log.error('engine shutdown failed', { error: String(error) })
  } finally {
    clearTimeout(timer)
  }
}
