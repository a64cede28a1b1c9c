import { type ChildProcess, spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import { mkdtemp } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Browser, chromium, type Page } from '@playwright/test'
import { launchOptions } from '../../build/chromium.ts'
import { isolatedEnv } from '../support/cli.ts'
import type { Desktop, DesktopOptions, ExitReport } from './desktop.ts'
import type { NativeRecord } from './runtime/record.ts'

const root = join(import.meta.dirname, '../..')
const mainBundle = join(root, 'dist/main/index.js')
const registerUrl = new URL('./runtime/register.ts', import.meta.url).href

/** Node.js arguments for running the main bundle on the mock. */
export const mockArgs: readonly string[] = [
  '--disable-warning=ExperimentalWarning',
  '--import',
  registerUrl,
  mainBundle,
]

/** Without this, Playwright would look for its browser in the isolated home. */
export const mockEnv = { GATEHOUSE_CHROMIUM: launchOptions.executablePath ?? chromium.executablePath() }

type ChildMessage =
  | { readonly type: 'ready'; readonly endpoint: string; readonly browserPid: number }
  | { readonly type: 'response'; readonly id: number; readonly value?: unknown; readonly error?: string }
  | ({ readonly type: 'quit' } & ExitReport)

/** Starts the built main bundle on the Electron mock. */
export async function startOnMock(options: DesktopOptions = {}): Promise<Desktop> {
  const home = options.home ?? (await mkdtemp(join(tmpdir(), 'gatehouse-desktop-')))
  const child = spawnApp(home, options.args ?? [], options.env ?? {})
  const appProcess = new AppProcess(child)
  const { endpoint, browserPid } = await appProcess.ready
  const connection = await connect(endpoint)
  return {
    page: connection.page,
    home,
    evaluate: (run, argument) => appProcess.evaluate(run.toString(), argument) as never,
    nextWindow: async open => {
      const existingPages = appPages(connection.browser)
      await open()
      return waitForNewPage(connection.browser, existingPages)
    },
    startSecondInstance: args =>
      new Promise((resolve, reject) => {
        const second = spawnApp(home, args, options.env ?? {})
        second.once('exit', code =>
          code === 0 ? resolve() : reject(new Error(`The second instance exited with code ${code}`)),
        )
      }),
    quit: async () => {
      appProcess.evaluate('({ app }) => app.quit()', null).catch(() => undefined)
      const { leaks, errors } = await appProcess.exited
      await connection.browser.close()
      return { leaks: [...leaks, ...(existsSync(`/proc/${browserPid}`) ? ['Chromium'] : [])], errors }
    },
  }
}

export function getNativeCalls(desktop: Desktop): Promise<NativeRecord> {
  return desktop.evaluate(electron => Reflect.get(electron, 'record') as NativeRecord, null)
}

function spawnApp(
  home: string,
  args: readonly string[],
  env: Readonly<Record<string, string>>,
): ChildProcess {
  return spawn(process.execPath, [...mockArgs, ...args], {
    cwd: home,
    env: {
      ...isolatedEnv(home),
      ...mockEnv,
      ...env,
    },
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
  })
}

/** An app process and its IPC channel. */
class AppProcess {
  readonly ready: Promise<Extract<ChildMessage, { readonly type: 'ready' }>>
  /** Rejects if the process exits with a nonzero code. */
  readonly exited: Promise<ExitReport>
  readonly #child: ChildProcess
  readonly #pending = new Map<number, { resolve(value: unknown): void; reject(error: Error): void }>()
  #nextId = 1

  constructor(child: ChildProcess) {
    this.#child = child
    const ready = Promise.withResolvers<Extract<ChildMessage, { readonly type: 'ready' }>>()
    const exited = Promise.withResolvers<ExitReport>()
    this.ready = ready.promise
    this.exited = exited.promise
    let report: ExitReport = { leaks: ['no exit report received'], errors: [] }
    child.on('message', (message: ChildMessage) => {
      if (message.type === 'ready') ready.resolve(message)
      else if (message.type === 'quit') report = message
      else this.#handleResponse(message)
    })
    child.once('exit', code => {
      const error = new Error(`The app exited with code ${code}`)
      ready.reject(error)
      for (const { reject } of this.#pending.values()) reject(error)
      if (code === 0) exited.resolve(report)
      else exited.reject(error)
    })
    // Avoid an unhandled rejection if the test never awaits the exit.
    this.exited.catch(() => undefined)
  }

  evaluate(code: string, argument: unknown): Promise<unknown> {
    const id = this.#nextId++
    return new Promise((resolve, reject) => {
      this.#pending.set(id, { resolve, reject })
      this.#child.send({ type: 'evaluate', id, code, argument })
    })
  }

  #handleResponse({ id, value, error }: Extract<ChildMessage, { readonly type: 'response' }>): void {
    const request = this.#pending.get(id)
    this.#pending.delete(id)
    if (error === undefined) request?.resolve(value)
    else request?.reject(new Error(error))
  }
}

async function connect(endpoint: string): Promise<{ readonly browser: Browser; readonly page: Page }> {
  const browser = await chromium.connectOverCDP(endpoint)
  return { browser, page: await waitForNewPage(browser, []) }
}

function appPages(browser: Browser): readonly Page[] {
  return browser
    .contexts()
    .flatMap(context => context.pages())
    .filter(page => page.url().startsWith('https://gatehouse.app'))
}

async function waitForNewPage(browser: Browser, existingPages: readonly Page[]): Promise<Page> {
  while (browser.isConnected()) {
    const page = appPages(browser).find(candidate => !existingPages.includes(candidate))
    if (page !== undefined) return page
    await new Promise(resolve => setTimeout(resolve, 30))
  }
  throw new Error('The app quit before it opened a window.')
}
