import { type ChildProcess, spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import { mkdtemp } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Browser, chromium, type Page } from '@playwright/test'
import { launchOptions } from '../../build/chromium.ts'
import { isolatedEnv } from '../support/cli.ts'
import type { Desktop, DesktopOptions, Ending } from './desktop.ts'
import type { NativeRecord } from './runtime/record.ts'

const root = join(import.meta.dirname, '../..')
const program = join(root, 'dist/main/index.js')
const register = new URL('./runtime/register.ts', import.meta.url).href

/** Node.js arguments for running the main bundle on the mock. */
export const standInArgs: readonly string[] = [
  '--disable-warning=ExperimentalWarning',
  '--import',
  register,
  program,
]

/** Without this, Playwright would look for its browser in the isolated home. */
export const standInEnv = { GATEHOUSE_CHROMIUM: launchOptions.executablePath ?? chromium.executablePath() }

type FromChild =
  | { readonly type: 'ready'; readonly endpoint: string; readonly browserPid: number }
  | { readonly type: 'answer'; readonly id: number; readonly value?: unknown; readonly error?: string }
  | ({ readonly type: 'quit' } & Ending)

/** Starts the built main bundle on the Electron mock. */
export async function startOnStandIn(options: DesktopOptions = {}): Promise<Desktop> {
  const home = options.home ?? (await mkdtemp(join(tmpdir(), 'gatehouse-desktop-')))
  const child = start(home, options.args ?? [], options.env ?? {})
  const running = new Running(child)
  const { endpoint, browserPid } = await running.ready
  const connection = await connect(endpoint)
  return {
    page: connection.page,
    home,
    evaluate: (run, argument) => running.evaluate(run.toString(), argument) as never,
    nextWindow: async open => {
      const known = appPages(connection.browser)
      await open()
      return newAppPage(connection.browser, known)
    },
    startAgain: args =>
      new Promise((resolve, reject) => {
        const second = start(home, args, options.env ?? {})
        second.once('exit', code => (code === 0 ? resolve() : reject(new Error(`it ended with ${code}`))))
      }),
    quit: async () => {
      running.evaluate('({ app }) => app.quit()', null).catch(() => undefined)
      const { left, faults } = await running.ended
      await connection.browser.close()
      return { left: [...left, ...(existsSync(`/proc/${browserPid}`) ? ['Chromium'] : [])], faults }
    },
  }
}

export function recorded(desktop: Desktop): Promise<NativeRecord> {
  return desktop.evaluate(electron => Reflect.get(electron, 'record') as NativeRecord, null)
}

function start(home: string, args: readonly string[], env: Readonly<Record<string, string>>): ChildProcess {
  return spawn(process.execPath, [...standInArgs, ...args], {
    cwd: home,
    env: {
      ...isolatedEnv(home),
      ...standInEnv,
      ...env,
    },
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
  })
}

/** An app process and its IPC channel. */
class Running {
  readonly ready: Promise<Extract<FromChild, { readonly type: 'ready' }>>
  /** Rejects if the process exits with a nonzero code. */
  readonly ended: Promise<Ending>
  readonly #child: ChildProcess
  readonly #waiting = new Map<number, { resolve(value: unknown): void; reject(error: Error): void }>()
  #nextId = 1

  constructor(child: ChildProcess) {
    this.#child = child
    const ready = Promise.withResolvers<Extract<FromChild, { readonly type: 'ready' }>>()
    const ended = Promise.withResolvers<Ending>()
    this.ready = ready.promise
    this.ended = ended.promise
    let ending: Ending = { left: ['no exit report received'], faults: [] }
    child.on('message', (message: FromChild) => {
      if (message.type === 'ready') ready.resolve(message)
      else if (message.type === 'quit') ending = message
      else this.#answered(message)
    })
    child.once('exit', code => {
      const error = new Error(`the program ended with ${code}`)
      ready.reject(error)
      for (const { reject } of this.#waiting.values()) reject(error)
      if (code === 0) ended.resolve(ending)
      else ended.reject(error)
    })
    // Avoid an unhandled rejection if the test never awaits the exit.
    this.ended.catch(() => undefined)
  }

  evaluate(code: string, argument: unknown): Promise<unknown> {
    const id = this.#nextId++
    return new Promise((resolve, reject) => {
      this.#waiting.set(id, { resolve, reject })
      this.#child.send({ type: 'evaluate', id, code, argument })
    })
  }

  #answered({ id, value, error }: Extract<FromChild, { readonly type: 'answer' }>): void {
    const waiting = this.#waiting.get(id)
    this.#waiting.delete(id)
    if (error === undefined) waiting?.resolve(value)
    else waiting?.reject(new Error(error))
  }
}

async function connect(endpoint: string): Promise<{ readonly browser: Browser; readonly page: Page }> {
  const browser = await chromium.connectOverCDP(endpoint)
  return { browser, page: await newAppPage(browser, []) }
}

function appPages(browser: Browser): readonly Page[] {
  return browser
    .contexts()
    .flatMap(context => context.pages())
    .filter(page => page.url().startsWith('https://gatehouse.app'))
}

async function newAppPage(browser: Browser, known: readonly Page[]): Promise<Page> {
  while (browser.isConnected()) {
    const page = appPages(browser).find(one => !known.includes(one))
    if (page !== undefined) return page
    await new Promise(resolve => setTimeout(resolve, 30))
  }
  throw new Error('The app quit before it opened a window.')
}
