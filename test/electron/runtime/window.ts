import type { Chromium } from './chromium.ts'
import { isGranted } from './network.ts'
import { createEvent, StrictEmitter, strict } from './strict.ts'
import { nativeTheme, screen } from './system.ts'
import { toBrowserUrl } from './urls.ts'
import { WebContents } from './webContents.ts'

interface Bounds {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

export interface WindowOptions extends Partial<Bounds> {
  readonly show?: boolean
  readonly title?: string
  readonly minWidth?: number
  readonly minHeight?: number
  readonly backgroundColor?: string
  readonly webPreferences: Readonly<Record<string, unknown>> & { readonly preload: string }
}

const events = [
  'close',
  'closed',
  'focus',
  'maximize',
  'move',
  'ready-to-show',
  'resize',
  'responsive',
  'unmaximize',
  'unresponsive',
]

/** Maps Electron permission names to DevTools permission descriptors. */
const permissions: readonly (readonly [string, Readonly<Record<string, unknown>>])[] = [
  ['clipboard-read', { name: 'clipboard-read' }],
  ['clipboard-sanitized-write', { name: 'clipboard-write', allowWithoutSanitization: false }],
  ['geolocation', { name: 'geolocation' }],
  ['media', { name: 'camera' }],
  ['media', { name: 'microphone' }],
  ['midi', { name: 'midi' }],
  ['notifications', { name: 'notifications' }],
  ['persistent-storage', { name: 'persistent-storage' }],
  ['screen-wake-lock', { name: 'screen-wake-lock' }],
]

const requiredPreferences = {
  sandbox: true,
  contextIsolation: true,
  nodeIntegration: false,
  webviewTag: false,
}

export interface WindowHost {
  readonly chromium: Chromium
  onContentsCreated(contents: WebContents): void
  onWindowClosed(): void
}

let windowHost: WindowHost | null = null
const windows = new Set<BrowserWindow>()
let focusedWindow: BrowserWindow | null = null
let nextId = 1

export function setWindowHost(host: WindowHost): void {
  windowHost = host
}

export function allWindows(): readonly BrowserWindow[] {
  return [...windows]
}

/** Mock of BrowserWindow, backed by a headless Chromium page. */
export class BrowserWindow extends StrictEmitter {
  readonly id = nextId++
  readonly #options: WindowOptions
  #bounds: Bounds
  #isMaximized = false
  #isMinimized = false
  #isFullScreen = false
  #isShown: boolean
  #isDestroyed = false
  #title: string
  #backgroundColor: string
  #targetId = ''
  readonly #contents = new WebContents()
  readonly #url = Promise.withResolvers<string>()

  constructor(options: WindowOptions) {
    super('BrowserWindow', events)
    for (const [name, value] of Object.entries(requiredPreferences)) {
      if (options.webPreferences[name] !== value)
        throw new Error(`The Electron mock requires the web preference ${name}: ${value}.`)
    }
    this.#options = options
    const area = screen.getPrimaryDisplay().workArea
    const width = Math.max(options.width ?? 800, options.minWidth ?? 0)
    const height = Math.max(options.height ?? 600, options.minHeight ?? 0)
    const x = options.x ?? area.x + Math.round((area.width - width) / 2)
    const y = options.y ?? area.y + Math.round((area.height - height) / 2)
    this.#bounds = { x, y, width, height }
    this.#isShown = options.show ?? true
    this.#title = options.title ?? ''
    this.#backgroundColor = options.backgroundColor ?? '#ffffff'
    windows.add(this)
    const host = windowHost
    if (host === null) throw new Error('Windows cannot be opened before the app is ready.')
    this.#contents.onTitleChange = title => this.handleTitleChange(title)
    this.#contents.onUserInput = () => this.focus()
    host.onContentsCreated(this.#contents.proxy())
    this.#opening = this.#open(host)
    this.#opening.catch(error => {
      if (this.#isDestroyed) return
      setImmediate(() => {
        throw error
      })
    })
    // biome-ignore lint/correctness/noConstructorReturn: the app must get the strict proxy
    return strict<BrowserWindow>('BrowserWindow', this)
  }
  readonly #opening: Promise<void>

  static getAllWindows(): readonly BrowserWindow[] {
    return allWindows()
  }

  static getFocusedWindow(): BrowserWindow | null {
    return focusedWindow
  }

  async #open({ chromium }: WindowHost): Promise<void> {
    const { targetId } = await chromium.send<{ targetId: string }>('Target.createTarget', {
      url: 'about:blank',
      newWindow: true,
    })
    this.#targetId = targetId
    if (this.#isDestroyed) return void (await chromium.send('Target.closeTarget', { targetId }))
    const { sessionId } = await chromium.send<{ sessionId: string }>('Target.attachToTarget', {
      targetId,
      flatten: true,
    })
    const contents = this.#contents
    contents.attach(chromium, sessionId, targetId)
    await contents.prepare(this.#options.webPreferences.preload)
    await this.#resizePage()
    await this.#setTheme()
    nativeTheme.on('updated', () => void this.#setTheme())
    // On Wayland, a hidden window may never paint.
    if (process.env.MOCK_ELECTRON_WAYLAND === undefined)
      contents.once('did-finish-load', () => this.emit('ready-to-show'))
    const url = await this.#url.promise
    await this.#setPermissions(chromium, url)
    await contents.loadURL(url)
  }

  get webContents(): WebContents {
    return this.#contents.proxy()
  }

  get target(): string {
    return this.#targetId
  }

  async loadURL(url: string): Promise<void> {
    this.#url.resolve(url)
    await this.#opening
  }

  async #setPermissions(chromium: Chromium, url: string): Promise<void> {
    const { origin } = new URL(toBrowserUrl(url))
    for (const [name, permission] of permissions) {
      const setting = (await isGranted(name, origin)) ? 'granted' : 'denied'
      await chromium.send('Browser.setPermission', { origin, permission, setting })
    }
  }

  async #setTheme(): Promise<void> {
    if (this.#isDestroyed) return
    const value = nativeTheme.shouldUseDarkColors ? 'dark' : 'light'
    await this.#contents.command('Emulation.setEmulatedMedia', {
      features: [{ name: 'prefers-color-scheme', value }],
    })
  }

  async #resizePage(): Promise<void> {
    const { width, height } = this.getBounds()
    await this.#contents.command('Emulation.setDeviceMetricsOverride', {
      width,
      height,
      deviceScaleFactor: 1,
      mobile: false,
    })
  }

  getBounds(): Bounds {
    return this.#isMaximized ? screen.getDisplayMatching(this.#bounds).workArea : this.#bounds
  }

  getNormalBounds(): Bounds {
    return this.#bounds
  }

  setBounds(bounds: Partial<Bounds>): void {
    const before = this.#bounds
    const requested = { ...before, ...bounds }
    this.#bounds = {
      ...requested,
      width: Math.max(requested.width, this.#options.minWidth ?? 0),
      height: Math.max(requested.height, this.#options.minHeight ?? 0),
    }
    if (before.width !== this.#bounds.width || before.height !== this.#bounds.height) this.emit('resize')
    if (before.x !== this.#bounds.x || before.y !== this.#bounds.y) this.emit('move')
    void this.#resizePage()
  }

  maximize(): void {
    this.#isMaximized = true
    this.emit('maximize')
    this.emit('resize')
    void this.#resizePage()
  }

  unmaximize(): void {
    this.#isMaximized = false
    this.emit('unmaximize')
    this.emit('resize')
    void this.#resizePage()
  }

  isMaximized(): boolean {
    return this.#isMaximized
  }

  minimize(): void {
    this.#isMinimized = true
  }

  restore(): void {
    this.#isMinimized = false
  }

  isMinimized(): boolean {
    return this.#isMinimized
  }

  setFullScreen(isFullScreen: boolean): void {
    this.#isFullScreen = isFullScreen
  }

  isFullScreen(): boolean {
    return this.#isFullScreen
  }

  show(): void {
    this.#isShown = true
    this.focus()
  }

  focus(): void {
    if (focusedWindow === this || this.#isDestroyed) return
    focusedWindow = this
    this.emit('focus')
  }

  blur(): void {
    if (focusedWindow === this) focusedWindow = null
  }

  isFocused(): boolean {
    return focusedWindow === this
  }

  isVisible(): boolean {
    return this.#isShown
  }

  getTitle(): string {
    return this.#title
  }

  /** As in Electron, the window adopts the page title unless a listener prevents it. */
  handleTitleChange(title: string): void {
    const event = createEvent({})
    this.#contents.emit('page-title-updated', event, title)
    if (!event.defaultPrevented) this.#title = title
  }

  setBackgroundColor(color: string): void {
    this.#backgroundColor = color
  }

  getBackgroundColor(): string {
    return this.#backgroundColor
  }

  isDestroyed(): boolean {
    return this.#isDestroyed
  }

  /** As in Electron, the window is destroyed later. Returns false if a listener canceled. */
  close(): boolean {
    if (this.#isDestroyed) return true
    const event = createEvent({})
    this.emit('close', event)
    if (!event.defaultPrevented) setImmediate(() => this.destroy())
    return !event.defaultPrevented
  }

  destroy(): void {
    if (this.#isDestroyed) return
    this.#isDestroyed = true
    windows.delete(this)
    this.blur()
    this.#contents.destroy()
    void windowHost?.chromium.send('Target.closeTarget', { targetId: this.#targetId }).catch(() => undefined)
    this.emit('closed')
    allWindows().at(-1)?.focus()
    windowHost?.onWindowClosed()
  }
}
