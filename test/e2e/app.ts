import { spawn } from 'node:child_process'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { settingsFolder } from '../../main/settings/folder.ts'
import { isolatedEnv } from '../support/cli.ts'

const cli = join(import.meta.dirname, '../../dist/main/cli.js')

export interface App {
  /** Address with its one-time token. */
  readonly address: string
  /** Folder of this run's settings, log and pasted kubeconfigs. */
  readonly dataFolder: string
  /** Process id of the engine. */
  readonly pid: number
  stop(): Promise<void>
}

export interface AppOptions {
  /** `KUBECONFIG`; absent: none, so the sample cluster opens. */
  readonly kubeconfig?: string
  readonly args?: readonly string[]
  readonly env?: Readonly<Record<string, string>>
  /** Command line to run instead of the one of dist/. */
  readonly cli?: string
  /** Settings folder of an earlier run, to test a restart. Kept at the end. */
  readonly dataFolder?: string
}

/** Starts the built product on the serve host, with a home of its own. */
export async function startApp(options: AppOptions = {}): Promise<App> {
  const home = options.dataFolder ?? (await mkdtemp(join(tmpdir(), 'gatehouse-e2e-')))
  const child = spawn(process.execPath, [options.cli ?? cli, 'serve', '--no-open', ...(options.args ?? [])], {
    env: {
      ...isolatedEnv(home),
      ...(options.kubeconfig === undefined ? {} : { KUBECONFIG: options.kubeconfig }),
      ...options.env,
    },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const ended = new Promise<void>(resolve => child.once('close', () => resolve()))
  const address = await new Promise<string>((resolve, reject) => {
    createInterface({ input: child.stdout }).on('line', line => {
      if (line.startsWith('http://')) resolve(line)
    })
    child.once('close', code => reject(new Error(`the app ended with ${code} before it printed its address`)))
  })
  return {
    address,
    dataFolder: home,
    pid: child.pid ?? 0,
    stop: async () => {
      child.kill('SIGTERM')
      await ended
      if (options.dataFolder === undefined) await rm(home, { recursive: true, force: true })
    },
  }
}

/**
 * Starts the product on one of this process's two ports, because the browser caches scripts by URL.
 * The ports are below the range that systems assign. If the port is taken, any other one is used.
 */
export function startAppOnStablePort(slot: 0 | 1, options: AppOptions = {}): Promise<App> {
  const port = 20_000 + (process.pid % 5000) * 2 + slot
  const args = ['--port', String(port), ...(options.args ?? [])]
  return startApp({ ...options, args }).catch(() => startApp(options))
}

/** The content of the app's settings file, or an empty string before the first save. */
export function savedSettings({ dataFolder }: App): Promise<string> {
  const folder = settingsFolder(isolatedEnv(dataFolder), process.platform)
  return readFile(join(folder, 'settings.json'), 'utf8').catch(() => '')
}
