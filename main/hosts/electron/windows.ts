import type { BrowserWindow } from 'electron'
import type { ErrorLogger } from '#main/platform/ipc/router.ts'
import { Observable, observeState, type ReadonlyObservable } from '#shared/async/index.ts'
import type { EngineHandlers, Handlers, HostCommand, RunningSignIn } from '#shared/ipc/index.ts'
import { addContextMenu } from './contextMenu.ts'
import { handleRendererFailures } from './crashHandling.ts'
import { confirmAndOpenLink } from './openLink.ts'
import { pickPaths } from './pick.ts'
import { type HostRequestInput, RequestQueue } from './requests.ts'
import { findTargetWindow, type RoutedWindow, SignInRouter } from './routing.ts'
import { connectWindow } from './transport.ts'
import { bringToFront, type OpenedWindow, openWindow } from './window.ts'
import type { WindowStateStore } from './windowStateStore.ts'

interface AppWindow extends OpenedWindow {
  /** Identifies the window's saved position, tabs and dock. */
  readonly index: number
  readonly requests: RequestQueue
  readonly signIns: Observable<readonly RunningSignIn[]>
  isClosing: boolean
  commands: readonly HostCommand[]
  context: RoutedWindow['context'] // The kubeconfig context that the window shows.
}

export interface WindowsOptions {
  readonly preload: string
  readonly stateStore: WindowStateStore
  readonly handlers: EngineHandlers
  readonly signIns: ReadonlyObservable<readonly RunningSignIn[]>
  readonly log: ErrorLogger
  readonly isQuitting: () => boolean
  /** Called before the last window closes. Return false to keep it open. */
  readonly canCloseLast: () => boolean
  /** Called when the network is back. */
  readonly onOnline: () => void
}

/** These commands open a window if there is none, as on macOS after the last window closed. */
const windowlessCommands: readonly HostCommand[] = ['settings', 'contexts', 'openKubeconfig', 'openSnapshot']

/** The app's windows. They share one engine, and each has its own connection to it. */
export class Windows {
  /** The menu commands that the front window can run. */
  readonly commands = new Observable(windowlessCommands)
  readonly #options: WindowsOptions
  readonly #signInRouter = new SignInRouter<AppWindow>()
  /** The most recently focused first. */
  #windows: readonly AppWindow[] = []

  constructor(options: WindowsOptions) {
    this.#options = options
    options.signIns.subscribe(() => this.#refresh())
  }

  /** Reopens the windows from the last session. */
  restore(): Promise<unknown> {
    const indexes = this.#options.isQuitting() ? [] : this.#options.stateStore.readOpenWindows()
    return Promise.all(indexes.map(index => this.#open(index).shown))
  }

  openNew(): void {
    if (this.#windows.length === 0) void this.restore()
    else if (!this.#options.isQuitting()) {
      const usedIndexes = new Set(this.#windows.map(({ index }) => index))
      let index = 0
      while (usedIndexes.has(index)) index++
      this.#open(index)
    }
  }

  /** A window that can be the parent of a dialog. Opens one if necessary. Null while the app quits. */
  async dialogParent(): Promise<BrowserWindow | null> {
    const [frontWindow] = this.#ensureOpen()
    await frontWindow?.shown
    if (frontWindow === undefined || frontWindow.window.isDestroyed()) return null
    if (frontWindow.window.isMinimized()) frontWindow.window.restore()
    return frontWindow.window
  }

  /** Shows and focuses the front window. Opens one if necessary. */
  reveal(): void {
    const [frontWindow] = this.#ensureOpen()
    if (frontWindow !== undefined) void bringToFront(frontWindow)
  }

  /** Passes a menu command, link or files to the right window. */
  send(request: HostRequestInput): void {
    const target = findTargetWindow(request, this.#ensureOpen())
    if (target === undefined) return
    target.requests.add(request)
    void bringToFront(target)
  }

  #ensureOpen(): readonly AppWindow[] {
    if (this.#windows.length === 0) void this.restore()
    return this.#windows
  }

  #open(index: number): AppWindow {
    const { preload, stateStore, log, isQuitting, canCloseLast } = this.#options
    const appWindow: AppWindow = {
      ...openWindow({
        preload,
        savedState: stateStore.readState(index),
        cascadeFrom: this.#windows[0]?.window.getNormalBounds() ?? null,
        saveState: state => stateStore.writeState(index, state),
      }),
      index,
      requests: new RequestQueue(),
      signIns: new Observable<readonly RunningSignIn[]>([]),
      isClosing: false,
      commands: [],
      context: null,
    }
    const { window } = appWindow
    const getOtherWindows = (): readonly AppWindow[] => this.#windows.filter(other => other !== appWindow)
    window.on('focus', () => {
      if (this.#windows.includes(appWindow)) this.#setWindows([appWindow, ...getOtherWindows()])
    })
    window.on('close', event => {
      // A taskbar's Close All sends `close` to every window before the first one has closed.
      if (getOtherWindows().some(other => !other.isClosing) || canCloseLast()) appWindow.isClosing = true
      else event.preventDefault()
    })
    window.once('closed', () => {
      this.#setWindows(getOtherWindows())
      // Skip saving when quitting or closing the last window, so that those windows are restored.
      if (!isQuitting() && this.#windows.length > 0) this.#saveOpenWindows()
    })
    addContextMenu(window)
    handleRendererFailures(window, log)
    connectWindow(window, this.#createHandlers(appWindow), log, () => {
      appWindow.commands = []
      appWindow.requests.dropCommands()
      this.#refresh()
    })
    this.#setWindows([appWindow, ...this.#windows])
    this.#saveOpenWindows()
    return appWindow
  }

  #createHandlers(appWindow: AppWindow): Handlers {
    const { window, index, requests, signIns } = appWindow
    return {
      ...this.#options.handlers,
      'signIns.running': (_params, notify) => observeState(signIns, notify),
      'host.window': (_params, notify) => observeState(new Observable(index), notify),
      'host.requests': (_params, notify) => observeState(requests.pending, notify),
      'host.acknowledge': async ({ id }) => requests.acknowledge(id),
      'host.setMenuState': async ({ commands, context }) => {
        appWindow.commands = commands
        appWindow.context = context
        this.#refresh()
        return null
      },
      'host.online': async () => this.#options.onOnline(),
      'host.newWindow': async () => this.openNew(),
      'host.openLink': ({ url }) => confirmAndOpenLink(window, url),
      'host.pickPaths': ({ title, mode }) => pickPaths(window, title, mode),
    }
  }

  #setWindows(windows: readonly AppWindow[]): void {
    this.#windows = windows
    this.#refresh()
  }

  #refresh(): void {
    this.commands.set(this.#windows[0]?.commands ?? windowlessCommands)
    for (const [window, signIns] of this.#signInRouter.route(this.#options.signIns.get(), this.#windows))
      if (signIns.length > 0 || window.signIns.get().length > 0) window.signIns.set(signIns)
  }

  #saveOpenWindows(): void {
    this.#options.stateStore.writeOpenWindows(this.#windows.map(({ index }) => index).reverse())
  }
}
