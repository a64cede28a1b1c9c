import { randomBytes } from 'node:crypto'
import { EventEmitter } from 'node:events'
import { readFileSync } from 'node:fs'
import type { KeyPress } from './accelerators.ts'
import type { Chromium, DevToolsEvent } from './chromium.ts'
import { buildPageScript, buildPreloadScript, preloadContextName, sendBinding } from './injectedScripts.ts'
import { triggerAccelerator } from './menu.ts'
import { defaultSession, handleRequest } from './network.ts'
import { createEvent, StrictEmitter, strict } from './strict.ts'
import { toAppUrl, toBrowserUrl } from './urls.ts'

/** Emits messages from preload scripts, by channel. */
export const ipcMain = strict('ipcMain', new EventEmitter())

/** Mock of Electron's WebFrameMain. */
export class Frame {
  url = 'about:blank'
  readonly parent = null
  #isDestroyed = false

  isDestroyed(): boolean {
    return this.#isDestroyed
  }

  destroy(): void {
    this.#isDestroyed = true
  }
}

type OpenHandler = (details: { readonly url: string }) => { readonly action: 'allow' | 'deny' }

const events = [
  'context-menu',
  'did-navigate',
  'did-start-navigation',
  'did-finish-load',
  'page-title-updated',
  'render-process-gone',
  'will-attach-webview',
  'will-frame-navigate',
  'will-navigate',
  'will-redirect',
]

export class WebContents extends StrictEmitter {
  readonly mainFrame: Frame = strict('WebFrameMain', new Frame())
  readonly #page = Promise.withResolvers<Page>()
  #frameId = ''
  /** The execution context of the current document's isolated world, or 0 if there is none. */
  #preloadContextId = 0
  /** Whether the main process initiated the next navigation. */
  #isMainInitiated = false
  #isDestroyed = false
  #openHandler: OpenHandler | null = null
  /** URLs of denied `window.open` calls. */
  readonly deniedWindowUrls: string[] = []
  onTitleChange: (title: string) => void = () => undefined
  /** Called when the user clicks or types in the page. */
  onUserInput: () => void = () => undefined
  /** Recorded, but not applied to the page. */
  zoomLevel = 0
  /** Uncaught errors, CSP violations and console errors from the page. */
  errors: string[] = []

  constructor() {
    super('webContents', events)
  }

  /** Unlike in Electron, the page is attached asynchronously, so commands wait for it. */
  attach(chromium: Chromium, session: string, frameId: string): void {
    this.#frameId = frameId
    chromium.listen(session, event => this.#onEvent(event))
    this.#page.resolve({ chromium, session })
  }

  /** Must be called before the first document loads. */
  async prepare(preload: string): Promise<void> {
    const token = randomBytes(12).toString('hex')
    const addScript = (source: string, worldName?: string) =>
      this.command('Page.addScriptToEvaluateOnNewDocument', {
        source,
        ...(worldName === undefined ? {} : { worldName }),
      })
    await Promise.all([
      this.command('Page.enable'),
      this.command('Runtime.enable'),
      this.command('Inspector.enable'),
      this.command('Log.enable'),
      this.command('Fetch.enable', { patterns: [{ urlPattern: '*' }] }),
      this.command('Runtime.addBinding', { name: sendBinding, executionContextName: preloadContextName }),
      this.command('Emulation.setFocusEmulationEnabled', { enabled: true }),
      addScript(buildPageScript(token)),
      process.env.MOCK_ELECTRON_PLATFORM === 'darwin' &&
        addScript("Object.defineProperty(navigator, 'platform', { value: 'MacIntel' })"),
      addScript(buildPreloadScript(token, readFileSync(preload, 'utf8')), preloadContextName),
    ])
  }

  /** Sends a DevTools command to this page. */
  async command(method: string, params: Readonly<Record<string, unknown>> = {}): Promise<unknown> {
    const { chromium, session } = await this.#page.promise
    return chromium.send(method, params, session)
  }

  async loadURL(url: string): Promise<void> {
    this.#isMainInitiated = true
    await this.command('Page.navigate', { url: toBrowserUrl(url) })
  }

  reload(): void {
    this.#isMainInitiated = true
    this.#trySend('Page.reload')
  }

  forcefullyCrashRenderer(): void {
    this.#trySend('Page.crash')
  }

  send(channel: string, ...args: readonly unknown[]): void {
    if (this.#preloadContextId === 0) return
    this.#trySend('Runtime.callFunctionOn', {
      functionDeclaration: '(channel, args) => mockReceive(channel, args)',
      arguments: [{ value: channel }, { value: args }],
      executionContextId: this.#preloadContextId,
    })
  }

  /** Evaluates an expression in the page and returns the result by value. */
  async executeJavaScript(expression: string): Promise<unknown> {
    const { result } = (await this.command('Runtime.evaluate', { expression, returnByValue: true })) as {
      readonly result: { readonly value?: unknown }
    }
    return result.value
  }

  setWindowOpenHandler(handler: OpenHandler): void {
    this.#openHandler = handler
  }

  getURL(): string {
    return this.mainFrame.url
  }

  isDestroyed(): boolean {
    return this.#isDestroyed
  }

  destroy(): void {
    this.#isDestroyed = true
    this.mainFrame.destroy()
  }

  /** Sends a command and ignores errors caused by a crashed or closed page. */
  #trySend(method: string, params: Readonly<Record<string, unknown>> = {}): void {
    this.command(method, params).catch(error => {
      if (!this.#isDestroyed && !/gone|crash|closed|context|detached|Session/i.test(String(error)))
        throw error
    })
  }

  #onEvent({ method, params }: DevToolsEvent): void {
    switch (method) {
      case 'Fetch.requestPaused':
        void this.#onRequestPaused(params as PausedRequest)
        return
      case 'Runtime.executionContextCreated':
        this.#onContextCreated((params as { context: ExecutionContext }).context)
        return
      case 'Runtime.executionContextsCleared':
        this.#preloadContextId = 0
        return
      case 'Runtime.bindingCalled':
        this.#onBindingCalled(params as { name: string; payload: string; executionContextId: number })
        return
      case 'Page.frameNavigated':
        this.#onFrameNavigated((params as { frame: CommittedFrame }).frame)
        return
      case 'Page.navigatedWithinDocument':
        this.#onSameDocumentNavigation(params as { frameId: string; url: string })
        return
      case 'Page.loadEventFired':
        this.emit('did-finish-load')
        return
      case 'Page.windowOpen':
        this.#onWindowOpen((params as { url: string }).url)
        return
      case 'Runtime.exceptionThrown':
      case 'Runtime.consoleAPICalled':
      case 'Log.entryAdded': {
        const error = formatPageError(params as ReportParams)
        if (error !== null) this.errors.push(error)
        return
      }
      case 'Inspector.targetCrashed':
        this.#preloadContextId = 0
        this.emit('render-process-gone', createEvent({}), { reason: 'crashed', exitCode: 133 })
    }
  }

  #onContextCreated(context: ExecutionContext): void {
    if (context.name === preloadContextName && context.auxData.frameId === this.#frameId)
      this.#preloadContextId = context.id
  }

  #onBindingCalled({
    name,
    payload,
    executionContextId,
  }: {
    name: string
    payload: string
    executionContextId: number
  }) {
    if (name !== sendBinding || executionContextId !== this.#preloadContextId) return
    const { title, contextMenu, focus, keys, channel, args = [] } = JSON.parse(payload) as PreloadMessage
    if (focus) this.onUserInput()
    if (keys !== undefined) triggerAccelerator(keys)
    if (contextMenu !== undefined) this.emit('context-menu', createEvent({}), contextMenu)
    if (title !== undefined) {
      this.onTitleChange(title)
      return
    }
    if (channel === undefined) return
    ipcMain.emit(channel, { sender: this.proxy(), senderFrame: this.mainFrame }, ...args)
  }

  /** Returns the strict proxy that is exposed to the app. */
  proxy(): WebContents {
    this.#proxy ??= strict<WebContents>('webContents', this)
    return this.#proxy
  }
  #proxy: WebContents | null = null

  #onFrameNavigated(frame: CommittedFrame): void {
    if (frame.parentId !== undefined) return
    this.mainFrame.url = toAppUrl(frame.url)
    this.emit('did-navigate', createEvent({}), this.mainFrame.url, 200, 'OK')
  }

  #onSameDocumentNavigation({ frameId, url }: { frameId: string; url: string }): void {
    if (frameId !== this.#frameId) return
    this.mainFrame.url = toAppUrl(url)
    this.emit(
      'did-start-navigation',
      createEvent({ url: toAppUrl(url), isMainFrame: true, isSameDocument: true }),
    )
  }

  #onWindowOpen(url: string): void {
    const response = this.#openHandler?.({ url: toAppUrl(url) }) ?? { action: 'allow' }
    if (response.action !== 'deny') throw new Error('The mock does not open windows for window.open.')
    this.deniedWindowUrls.push(toAppUrl(url))
  }

  async #onRequestPaused({ requestId, request, resourceType, frameId }: PausedRequest): Promise<void> {
    const url = toAppUrl(request.url)
    if (resourceType === 'Document' && !this.#canNavigate(url, frameId === this.#frameId)) {
      this.#trySend('Fetch.failRequest', { requestId, errorReason: 'Aborted' })
      return
    }
    const response = await handleRequest({ url, method: request.method, resourceType })
    if (response === 'blocked' || response === 'no network') {
      const errorReason = response === 'blocked' ? 'BlockedByClient' : 'NameNotResolved'
      this.#trySend('Fetch.failRequest', { requestId, errorReason })
      return
    }
    this.#trySend('Fetch.fulfillRequest', {
      requestId,
      responseCode: response.status,
      responseHeaders: [...response.headers].map(([name, value]) => ({ name, value })),
      body: Buffer.from(await response.arrayBuffer()).toString('base64'),
    })
  }

  /** As in Electron, `did-start-navigation` fires before the cancelable events. */
  #canNavigate(url: string, isMainFrame: boolean): boolean {
    this.emit('did-start-navigation', createEvent({ url, isMainFrame, isSameDocument: false }))
    if (isMainFrame && this.#isMainInitiated) {
      this.#isMainInitiated = false
      return true
    }
    const details = createEvent({ url, isMainFrame, isSameDocument: false })
    this.emit('will-frame-navigate', details)
    if (isMainFrame) this.emit('will-navigate', details, url)
    return !details.defaultPrevented
  }

  /** Emits `will-download`, and throws unless the app cancels it. */
  handleDownload(url: string): void {
    const event = createEvent({})
    defaultSession.emit(
      'will-download',
      event,
      strict('DownloadItem', { getURL: () => toAppUrl(url) }),
      this.proxy(),
    )
    if (!event.defaultPrevented) throw new Error('The Electron mock does not support downloads.')
  }
}

interface ExecutionContext {
  readonly name: string
  readonly id: number
  readonly auxData: { readonly frameId: string }
}

interface CommittedFrame {
  readonly url: string
  readonly parentId?: string
}

interface ReportParams {
  readonly exceptionDetails?: {
    readonly text: string
    readonly exception?: { readonly description?: string }
  }
  readonly type?: string
  readonly args?: readonly { readonly value?: unknown; readonly description?: string }[]
  readonly entry?: { readonly level: string; readonly text: string; readonly url?: string }
}

function formatPageError({ exceptionDetails, type, args, entry }: ReportParams): string | null {
  if (exceptionDetails !== undefined)
    return `uncaught: ${exceptionDetails.exception?.description ?? exceptionDetails.text}`
  if (type === 'error') return `console: ${(args ?? []).map(arg => arg.value ?? arg.description).join(' ')}`
  if (entry?.level === 'error') return `log: ${entry.text} ${entry.url ?? ''}`
  return null
}

interface PreloadMessage {
  readonly contextMenu?: object
  readonly focus?: true
  readonly keys?: KeyPress
  readonly title?: string
  readonly channel?: string
  readonly args?: readonly unknown[]
}

interface Page {
  readonly chromium: Chromium
  readonly session: string
}

interface PausedRequest {
  readonly requestId: string
  readonly request: { readonly url: string; readonly method: string }
  readonly resourceType: string
  readonly frameId: string
}
