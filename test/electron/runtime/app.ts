import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { Chromium } from './chromium.ts'
import { SingleInstance } from './instance.ts'
import { setRoleRunner } from './menu.ts'
import { lockSchemes } from './network.ts'
import { record } from './record.ts'
import { createEvent, StrictEmitter, strict } from './strict.ts'
import { allWindows, BrowserWindow, setWindowHost } from './window.ts'

const events = [
  'activate',
  'before-quit',
  'login',
  'open-file',
  'open-url',
  'quit',
  'ready',
  'second-instance',
  'select-client-certificate',
  'web-contents-created',
  'will-quit',
  'window-all-closed',
]

class App extends StrictEmitter {
  readonly isPackaged = process.env.MOCK_ELECTRON_RESOURCES !== undefined
  readonly commandLine = strict('app.commandLine', {
    hasSwitch: (name: string) => process.argv.includes(`--${name}`),
  })
  readonly #entry = process.argv[1] ?? ''
  name = 'Electron'
  readonly #paths = new Map<string, string>()
  readonly #ready = Promise.withResolvers<void>()
  #isReady = false
  #isQuitting = false
  #isExiting = false
  #isSandboxed = false
  #chromium: Chromium | null = null
  #instance: SingleInstance | null = null
  readonly #errors: string[] = []

  constructor() {
    super('app', events)
    const platform = process.env.MOCK_ELECTRON_PLATFORM
    if (platform !== undefined) Object.defineProperty(process, 'platform', { value: platform })
    setRoleRunner(role => (role === 'quit' ? this.quit() : runWindowRole(role)))
    if (this.isPackaged) {
      // A packaged app has no script among its arguments.
      process.argv.splice(1, 1)
      Reflect.set(process, 'resourcesPath', process.env.MOCK_ELECTRON_RESOURCES)
    }
    // The app's entry module runs first, as in Electron.
    setTimeout(() => void this.#start(), 0)
    // Electron quits on these signals, unless the app replaces its handler.
    for (const signal of ['SIGINT', 'SIGTERM'] as const)
      process.on(signal, () => process.listenerCount(signal) > 1 || this.quit())
    // A failed test disconnects without quitting the app, so exit to avoid leaking processes.
    process.on('disconnect', () => this.exit(1))
  }

  async #start(): Promise<void> {
    if (this.#isQuitting) return
    if (this.#isSandboxed === this.commandLine.hasSwitch('no-sandbox'))
      throw new Error('Exactly one of app.enableSandbox() and --no-sandbox is required.')
    const chromium = await Chromium.launch(this.getPath('userData'))
    this.#chromium = chromium
    await this.#watchDownloads(chromium)
    setWindowHost({
      chromium,
      onContentsCreated: contents => {
        contents.errors = this.#errors
        this.emit('web-contents-created', createEvent({}), contents)
      },
      onWindowClosed: () => this.#onWindowClosed(),
    })
    lockSchemes()
    this.#isReady = true
    this.emit('ready')
    this.#ready.resolve()
    if (this.commandLine.hasSwitch('remote-debugging-port=0'))
      console.error(`DevTools listening on ${chromium.endpoint}`)
    process.send?.({ type: 'ready', endpoint: chromium.endpoint, browserPid: chromium.pid })
  }

  async #watchDownloads(chromium: Chromium): Promise<void> {
    chromium.listen('', ({ method, params }) => {
      if (method === 'Browser.downloadWillBegin') {
        const { url } = params as { url: string }
        for (const window of allWindows()) window.webContents.handleDownload(url)
      }
    })
    await chromium.send('Browser.setDownloadBehavior', { behavior: 'deny', eventsEnabled: true })
  }

  whenReady(): Promise<void> {
    return this.#ready.promise
  }

  isReady(): boolean {
    return this.#isReady
  }

  setName(name: string): void {
    this.name = name
  }

  setAppUserModelId(_id: string): void {
    // No-op: this applies only to Windows.
  }

  setAboutPanelOptions(options: object): void {
    record.about = options
  }

  getVersion(): string {
    const file = join(dirname(this.#entry), '../../package.json')
    return JSON.parse(readFileSync(file, 'utf8')).version
  }

  setPath(name: string, path: string): void {
    if (this.#chromium !== null) throw new Error('Paths must be set before the app is ready.')
    if (!existsSync(path)) throw new Error(`There is no folder ${path}.`)
    this.#paths.set(name, path)
  }

  getPath(name: string): string {
    const path = this.#paths.get(name)
    if (path === undefined) throw new Error(`The path “${name}” has not been set.`)
    return path
  }

  enableSandbox(): void {
    if (this.#isReady) throw new Error('The sandbox must be enabled before the app is ready.')
    this.#isSandboxed = true
  }

  requestSingleInstanceLock(data: unknown): boolean {
    this.#instance = new SingleInstance(this.getPath('userData'), launch => {
      void this.whenReady().then(() =>
        this.emit('second-instance', createEvent({}), launch.argv, launch.cwd, launch.data),
      )
    })
    return this.#instance.acquire({ argv: process.argv, cwd: process.cwd(), data })
  }

  quit(): void {
    if (this.#isQuitting) return
    const event = createEvent({})
    this.emit('before-quit', event)
    if (event.defaultPrevented) return
    this.#isQuitting = true
    if (allWindows().length === 0) this.#willQuit()
    for (const window of allWindows()) if (!window.close()) this.#isQuitting = false
  }

  #willQuit(): void {
    const event = createEvent({})
    // Electron runs the handlers' microtasks before it cancels the quit, and ignores quit() until then.
    setImmediate(() => {
      if (event.defaultPrevented) this.#isQuitting = false
    })
    this.emit('will-quit', event)
    if (!event.defaultPrevented) this.exit(0)
  }

  exit(code: number): void {
    this.#isExiting = true
    this.#isQuitting = true
    for (const window of allWindows()) window.destroy()
    this.emit('quit', createEvent({}), code)
    void this.#shutdown(code)
  }

  async #shutdown(code: number): Promise<void> {
    await this.#chromium?.close()
    this.#instance?.release()
    // Sockets and workers close asynchronously, and take longer on a busy machine.
    for (let attempt = 0; attempt < 50 && (attempt === 0 || getOpenResources().length > 0); attempt++) {
      await new Promise(resolve => setTimeout(resolve, 60))
      // The timer above counts as open until its turn of the event loop has ended.
      await new Promise(resolve => setImmediate(resolve))
    }
    if (process.connected) process.send?.({ type: 'quit', leaks: getOpenResources(), errors: this.#errors })
    // Give the message time to be sent before exiting.
    setTimeout(() => process.exit(code), 20)
  }

  #onWindowClosed(): void {
    if (allWindows().length > 0 || this.#isExiting) return
    if (this.#isQuitting) this.#willQuit()
    else if (this.listenerCount('window-all-closed') === 0) this.quit()
    else this.emit('window-all-closed')
  }
}

function runWindowRole(role: string): void {
  const window = BrowserWindow.getFocusedWindow()
  if (window === null) return
  if (role === 'close') window.close()
  else if (role === 'minimize') window.minimize()
  else if (role === 'zoomIn') window.webContents.zoomLevel += 0.5
  else if (role === 'zoomOut') window.webContents.zoomLevel -= 0.5
  else if (role === 'resetZoom') window.webContents.zoomLevel = 0
  else throw new Error(`The mock does not execute the role ${role}.`)
}

/** Lists resources that keep the process alive, such as sockets, workers and timers. */
function getOpenResources(): readonly string[] {
  const ignored = new Set(['PipeWrap', 'TTYWrap', 'Pipe', 'FSReqCallback', 'SignalWrap', 'Immediate'])
  return process.getActiveResourcesInfo().filter(name => !ignored.has(name))
}

export const app: App = strict<App>('app', new App())
