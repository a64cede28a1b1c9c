import { type ChildProcess, spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import { WebSocket } from 'ws'
import { launchOptions } from '../../../build/chromium.ts'

type Params = Readonly<Record<string, unknown>>
export type DevToolsEvent = { readonly method: string; readonly params: unknown }

interface PendingRequest {
  resolve(result: never): void
  reject(error: Error): void
}

/** A headless Chromium process and its DevTools connection. */
export class Chromium {
  /** The DevTools WebSocket URL, which tests can also connect to. */
  readonly endpoint: string
  readonly #child: ChildProcess
  readonly #socket: WebSocket
  readonly #pending = new Map<number, PendingRequest>()
  readonly #listeners = new Map<string, (event: DevToolsEvent) => void>()
  #nextId = 1

  private constructor(child: ChildProcess, endpoint: string, socket: WebSocket) {
    this.#child = child
    this.endpoint = endpoint
    this.#socket = socket
    socket.on('message', data => this.#onMessage(JSON.parse(data.toString())))
    socket.on('close', () => {
      for (const { reject } of this.#pending.values()) reject(new Error('Chromium closed the connection'))
      this.#pending.clear()
    })
  }

  static async launch(userDataDir: string): Promise<Chromium> {
    const { NODE_CHANNEL_FD: _channel, ...env } = process.env
    const child = spawn(
      // mock.ts sets GATEHOUSE_CHROMIUM, because importing Playwright would slow down startup.
      launchOptions.executablePath ?? 'chromium',
      [
        ...launchOptions.args,
        '--headless=new',
        '--remote-debugging-port=0',
        `--user-data-dir=${userDataDir}`,
        '--no-default-browser-check',
        '--hide-scrollbars',
        '--mute-audio',
        '--password-store=basic',
        '--disable-dev-shm-usage',
        '--disable-background-timer-throttling',
        '--disable-renderer-backgrounding',
        '--block-new-web-contents',
        'about:blank',
      ],
      { env, stdio: ['ignore', 'ignore', 'pipe'] },
    )
    const endpoint = await new Promise<string>((resolve, reject) => {
      child.once('error', reject)
      child.once('exit', code => reject(new Error(`Chromium exited with code ${code} during startup`)))
      createInterface({ input: child.stderr as NodeJS.ReadableStream }).on('line', line => {
        const match = /^DevTools listening on (ws:.*)$/.exec(line)
        if (match?.[1] !== undefined) resolve(match[1])
      })
    })
    const socket = new WebSocket(endpoint, { perMessageDeflate: false, maxPayload: 512 * 1024 * 1024 })
    await new Promise<void>((resolve, reject) => {
      socket.once('open', () => resolve())
      socket.once('error', reject)
    })
    return new Chromium(child, endpoint, socket)
  }

  get pid(): number {
    return this.#child.pid ?? 0
  }

  /** Sends a DevTools command. An empty `session` targets the browser instead of a page. */
  send<Result = unknown>(method: string, params: Params = {}, session = ''): Promise<Result> {
    const id = this.#nextId++
    const message = { id, method, params, ...(session === '' ? {} : { sessionId: session }) }
    return new Promise((resolve, reject) => {
      this.#pending.set(id, { resolve, reject: error => reject(new Error(`${method}: ${error.message}`)) })
      this.#socket.send(JSON.stringify(message))
    })
  }

  /** Sets the event listener for a session. An empty `session` means the browser. */
  listen(session: string, listener: (event: DevToolsEvent) => void): void {
    this.#listeners.set(session, listener)
  }

  async close(): Promise<void> {
    const exited = new Promise<void>(resolve => {
      if (this.#child.exitCode !== null || this.#child.signalCode !== null) resolve()
      else this.#child.once('exit', () => resolve())
    })
    // The browser may close before it responds.
    this.send('Browser.close').catch(() => undefined)
    const killTimer = setTimeout(() => this.#child.kill('SIGKILL'), 3000)
    await exited
    clearTimeout(killTimer)
    this.#socket.terminate()
  }

  #onMessage(message: {
    readonly id?: number
    readonly error?: { readonly message: string }
    readonly result?: unknown
    readonly method?: string
    readonly params?: unknown
    readonly sessionId?: string
  }): void {
    if (message.method !== undefined) {
      const { method, params = {} } = message
      this.#listeners.get(message.sessionId ?? '')?.({ method, params })
      return
    }
    const request = this.#pending.get(message.id ?? 0)
    this.#pending.delete(message.id ?? 0)
    if (message.error !== undefined) request?.reject(new Error(message.error.message))
    else request?.resolve((message.result ?? {}) as never)
  }
}
