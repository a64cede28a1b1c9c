import { app, BrowserWindow, screen } from 'electron'
import { systemClock, type Timer } from '#shared/async/index.ts'
import { cascade, getWindowGeometry, type Rectangle, type WindowState } from './bounds.ts'
import { appOrigin } from './origin.ts'
import { getBackgroundColor } from './theme.ts'

export interface WindowOptions {
  /** Path of the preload script. */
  readonly preload: string
  readonly savedState: WindowState | null
  /** The front window's bounds, for a window without a saved state. */
  readonly cascadeFrom: Rectangle | null
  readonly saveState: (state: WindowState) => void
}

export interface OpenedWindow {
  readonly window: BrowserWindow
  /** Resolves when the window is first shown, or closed before that. */
  readonly shown: Promise<void>
}

const saveDelayMs = 400
const showTimeoutMs = 2000

/** Opens a window, which stays hidden until it has content. */
export function openWindow({ preload, savedState, cascadeFrom, saveState }: WindowOptions): OpenedWindow {
  const workAreas = [screen.getPrimaryDisplay(), ...screen.getAllDisplays()].map(({ workArea }) => workArea)
  const state = savedState ?? (cascadeFrom && cascade(cascadeFrom, workAreas))
  const { isMaximized, ...geometry } = getWindowGeometry(state, workAreas)
  const window = new BrowserWindow({
    ...geometry,
    show: false,
    title: 'Gatehouse',
    backgroundColor: getBackgroundColor(),
    webPreferences: {
      preload,
      sandbox: true,
      contextIsolation: true,
      nodeIntegration: false,
      webviewTag: false,
      spellcheck: false,
      devTools: !app.isPackaged,
    },
  })
  const shown = whenReadyToShow(window).then(() => {
    if (window.isDestroyed()) return
    if (isMaximized) window.maximize()
    window.show()
  })
  persistWindowState(window, saveState)
  window.loadURL(`${appOrigin}/index.html`).catch((error: unknown) => {
    // Closing a window aborts its load.
    if (!window.isDestroyed()) throw error
  })
  return { window, shown }
}

/** On Wayland, a hidden window may never emit `ready-to-show` (electron/electron#48859). */
function whenReadyToShow(window: BrowserWindow): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>()
  const timer = systemClock.after(showTimeoutMs, resolve)
  window.once('ready-to-show', () => resolve())
  window.webContents.once('did-finish-load', () => resolve())
  window.once('closed', () => resolve())
  return promise.finally(() => timer.cancel())
}

function persistWindowState(window: BrowserWindow, saveState: WindowOptions['saveState']): void {
  let timer: Timer | null = null
  const write = (): void => {
    timer?.cancel()
    timer = null
    if (window.isDestroyed() || window.isFullScreen()) return
    saveState({ bounds: window.getNormalBounds(), isMaximized: window.isMaximized() })
  }
  const scheduleWrite = (): void => {
    timer ??= systemClock.after(saveDelayMs, write)
  }
  window.on('resize', scheduleWrite)
  window.on('move', scheduleWrite)
  window.on('maximize', scheduleWrite)
  window.on('unmaximize', scheduleWrite)
  window.on('close', write)
}

export async function bringToFront({ window, shown }: OpenedWindow): Promise<void> {
  await shown
  if (window.isDestroyed()) return
  if (window.isMinimized()) window.restore()
  window.show()
  window.focus()
}
