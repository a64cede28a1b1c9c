import { randomBytes } from 'node:crypto'
import { EventEmitter } from 'node:events'
import { readFileSync } from 'node:fs'
import type { KeyPress } from './accelerators.ts'
import { toBrowser, toMain } from './addresses.ts'
import type { Chromium, DevToolsEvent } from './chromium.ts'
import { triggerAccelerator } from './menu.ts'
import { answerRequest, defaultSession } from './network.ts'
import { eventWith, KnownEvents, strict } from './strict.ts'
import { pageWorldSource, preloadWorld, preloadWorldSource, sendBinding } from './worlds.ts'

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

export class WebContents extends KnownEvents {
  readonly mainFrame: Frame = strict('WebFrameMain', new Frame())
  readonly #page = Promise.withResolvers<Page>()
  #frameId = ''
  /** The execution context of the current document's isolated world, or 0 if there is none. */
  #world = 0
  /** Whether the main process initiated the next navigation. */
  #isAskedByMain = false
  #isDestroyed = false
  #openHandler: OpenHandler | null = null
  /** URLs of denied `window.open` calls. */
  readonly refusedWindows: string[] = []
  titled: (title: string) => void = () => undefined
  /** Called when the user clicks or types in the page. */
  used: () => void = () => undefined
  /** Recorded, but not applied to the page. */
  zoomLevel = 0
  /** Uncaught errors, CSP violations and console errors from the page. */
  faults: string[] = []

  constructor() {
    super('webContents', events)
  }

  /** Unlike in Electron, the page is attached asynchronously, so commands wait for it. */
  attach(chromium: Chromium, session: string, frameId: string): void {
    this.#frameId = frameId
    chromium.listen(session, event => this.#heard(event))
    this.#page.resolve({ chromium, session })
  }

  /** Must be called before the first document loads. */
  async prepare(preload: string): Promise<void> {
    const token = randomBytes(12).toString('hex')
    const script = (source: string, worldName?: string) =>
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
      this.command('Runtime.addBinding', { name: sendBinding, executionContextName: preloadWorld }),
      this.command('Emulation.setFocusEmulationEnabled', { enabled: true }),
      script(pageWorldSource(token)),
      process.env.STAND_IN_PLATFORM === 'darwin' &&
        script("Object.defineProperty(navigator, 'platform', { value: 'MacIntel' })"),
      script(preloadWorldSource(token, readFileSync(preload, 'utf8')), preloadWorld),
    ])
  }

  /** Sends a DevTools command to this page. */
  async command(method: string, params: Readonly<Record<string, unknown>> = {}): Promise<unknown> {
    const { chromium, session } = await this.#page.promise
    return chromium.send(method, params, session)
  }

  async loadURL(url: string): Promise<void> {
    this.#isAskedByMain = true
    await this.command('Page.navigate', { url: toBrowser(url) })
  }

  reload(): void {
    this.#isAskedByMain = true
    this.#quietly('Page.reload')
  }

  forcefullyCrashRenderer(): void {
    this.#quietly('Page.crash')
  }

  send(channel: string, ...args: readonly unknown[]): void {
    if (this.#world === 0) return
    this.#quietly('Runtime.callFunctionOn', {
      functionDeclaration: '(channel, args) => mockReceive(channel, args)',
      arguments: [{ value: channel }, { value: args }],
      executionContextId: this.#world,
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
  #quietly(method: string, params: Readonly<Record<string, unknown>> = {}): void {
    this.command(method, params).catch(error => {
      if (!this.#isDestroyed && !/gone|crash|closed|context|detached|Session/i.test(String(error)))
        throw error
    })
  }

  #heard({ method, params }: DevToolsEvent): void {
    switch (method) {
      case 'Fetch.requestPaused':
        void this.#answer(params as PausedRequest)
        return
      case 'Runtime.executionContextCreated':
        this.#worldMade((params as { context: WorldContext }).context)
        return
      case 'Runtime.executionContextsCleared':
        this.#world = 0
        return
      case 'Runtime.bindingCalled':
        this.#messageFrom(params as { name: string; payload: string; executionContextId: number })
        return
      case 'Page.frameNavigated':
        this.#committed((params as { frame: CommittedFrame }).frame)
        return
      case 'Page.navigatedWithinDocument':
        this.#movedWithin(params as { frameId: string; url: string })
        return
      case 'Page.loadEventFired':
        this.emit('did-finish-load')
        return
      case 'Page.windowOpen':
        this.#windowAsked((params as { url: string }).url)
        return
      case 'Runtime.exceptionThrown':
      case 'Runtime.consoleAPICalled':
      case 'Log.entryAdded': {
        const fault = faultOf(params as ReportParams)
        if (fault !== null) this.faults.push(fault)
        return
      }
      case 'Inspector.targetCrashed':
        this.#world = 0
        this.emit('render-process-gone', eventWith({}), { reason: 'crashed', exitCode: 133 })
    }
  }

  #worldMade(context: WorldContext): void {
    if (context.name === preloadWorld && context.auxData.frameId === this.#frameId) this.#world = context.id
  }

  #messageFrom({
    name,
    payload,
    executionContextId,
  }: {
    name: string
    payload: string
    executionContextId: number
  }) {
    if (name !== sendBinding || executionContextId !== this.#world) return
    const { title, contextMenu, focus, keys, channel, args = [] } = JSON.parse(payload) as FromPreload
    if (focus) this.used()
    if (keys !== undefined) triggerAccelerator(keys)
    if (contextMenu !== undefined) this.emit('context-menu', eventWith({}), contextMenu)
    if (title !== undefined) {
      this.titled(title)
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

  #committed(frame: CommittedFrame): void {
    if (frame.parentId !== undefined) return
    this.mainFrame.url = toMain(frame.url)
    this.emit('did-navigate', eventWith({}), this.mainFrame.url, 200, 'OK')
  }

  #movedWithin({ frameId, url }: { frameId: string; url: string }): void {
    if (frameId !== this.#frameId) return
    this.mainFrame.url = toMain(url)
    this.emit(
      'did-start-navigation',
      eventWith({ url: toMain(url), isMainFrame: true, isSameDocument: true }),
    )
  }

  #windowAsked(url: string): void {
    const answer = this.#openHandler?.({ url: toMain(url) }) ?? { action: 'allow' }
    if (answer.action !== 'deny') throw new Error('The mock does not open windows for window.open.')
    this.refusedWindows.push(toMain(url))
  }

  async #answer({ requestId, request, resourceType, frameId }: PausedRequest): Promise<void> {
    const url = toMain(request.url)
    if (resourceType === 'Document' && !this.#mayNavigate(url, frameId === this.#frameId)) {
      this.#quietly('Fetch.failRequest', { requestId, errorReason: 'Aborted' })
      return
    }
    const answer = await answerRequest({ url, method: request.method, resourceType })
    if (answer === 'blocked' || answer === 'no network') {
      const errorReason = answer === 'blocked' ? 'BlockedByClient' : 'NameNotResolved'
      this.#quietly('Fetch.failRequest', { requestId, errorReason })
      return
    }
    this.#quietly('Fetch.fulfillRequest', {
      requestId,
      responseCode: answer.status,
      responseHeaders: [...answer.headers].map(([name, value]) => ({ name, value })),
      body: Buffer.from(await answer.arrayBuffer()).toString('base64'),
    })
  }

  /** As in Electron, `did-start-navigation` fires before the cancelable events. */
  #mayNavigate(url: string, isMainFrame: boolean): boolean {
    this.emit('did-start-navigation', eventWith({ url, isMainFrame, isSameDocument: false }))
    if (isMainFrame && this.#isAskedByMain) {
      this.#isAskedByMain = false
      return true
    }
    const details = eventWith({ url, isMainFrame, isSameDocument: false })
    this.emit('will-frame-navigate', details)
    if (isMainFrame) this.emit('will-navigate', details, url)
    return !details.defaultPrevented
  }

  /** Emits `will-download`, and throws unless the app cancels it. */
  downloadBegan(url: string): void {
    const event = eventWith({})
    defaultSession.emit(
      'will-download',
      event,
      strict('DownloadItem', { getURL: () => toMain(url) }),
      this.proxy(),
    )
    if (!event.defaultPrevented) throw new Error('The Electron mock does not support downloads.')
  }
}

interface WorldContext {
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

function faultOf({ exceptionDetails, type, args, entry }: ReportParams): string | null {
  if (exceptionDetails !== undefined)
    return `uncaught: ${exceptionDetails.exception?.description ?? exceptionDetails.text}`
  if (type === 'error') return `console: ${(args ?? []).map(arg => arg.value ?? arg.description).join(' ')}`
  if (entry?.level === 'error') return `log: ${entry.text} ${entry.url ?? ''}`
  return null
}

interface FromPreload {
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
