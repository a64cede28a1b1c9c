import { type ChildProcess, spawn } from 'node:child_process'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { settingsFolder } from '#main/platform/settings/folder.ts'
import { builtCli, type CliOptions, isolatedEnv } from '../support/cli.ts'
import { acquireHost, runInHost } from '../support/reusedProcess.ts'
import { isSoak } from '../support/soak.ts'

/** Only test workers reuse processes, because idle ones exit when the test runner stops the worker. */
const isTestWorker = 'VITEST_WORKER_ID' in process.env || 'TEST_WORKER_INDEX' in process.env

export interface App {
  /** The app's URL, including its one-time token. */
  readonly url: string
  /** The folder for this run's settings, log and pasted kubeconfigs. */
  readonly dataFolder: string
  /** The engine's process ID. */
  readonly pid: number
  stop(): Promise<void>
}

export interface AppOptions {
  /** The value of `KUBECONFIG`. If omitted, the sample cluster opens. */
  readonly kubeconfig?: string
  readonly args?: readonly string[]
  /** Setting this, even to `{}`, starts a new process instead of reusing one. */
  readonly env?: Readonly<Record<string, string>>
  /** The CLI entry point to run instead of the one in dist/. */
  readonly cli?: string
  /** Reuses an earlier run's data folder, to test restarts. It is not deleted on stop. */
  readonly dataFolder?: string
}

/** A running `gatehouse serve`. */
interface Engine {
  readonly child: ChildProcess
  readonly exited: Promise<unknown>
}

/** Starts the built app with `gatehouse serve` and an isolated home folder. */
export async function startApp(options: AppOptions = {}): Promise<App> {
  const home = options.dataFolder ?? (await mkdtemp(join(tmpdir(), 'gatehouse-e2e-')))
  const args = ['serve', '--no-open', ...(options.args ?? [])]
  const env = {
    ...(options.kubeconfig === undefined ? {} : { KUBECONFIG: options.kubeconfig }),
    ...options.env,
  }
  const url = Promise.withResolvers<string>()
  const findUrl = (output: string): void => {
    const printedUrl = /^(http:\/\/.*)\n/m.exec(output)?.[1]
    if (printedUrl !== undefined) url.resolve(printedUrl)
  }
  const canReuse = isTestWorker && !isSoak && options.env === undefined && options.cli === undefined
  const { child, exited } = canReuse
    ? startInReusedProcess(args, { home, env }, findUrl)
    : startInNewProcess(args, { ...options, home, env }, findUrl)
  void exited.then(code => url.reject(new Error(`The app exited with ${code} before it printed its URL.`)))
  let stopPromise: Promise<void> | undefined
  const stop = async (): Promise<void> => {
    child.kill('SIGTERM')
    await exited
    if (options.dataFolder === undefined) await rm(home, { recursive: true, force: true })
  }
  return {
    url: await url.promise,
    dataFolder: home,
    pid: child.pid ?? 0,
    // Stop only once, because a reused process may already be running the next engine.
    stop: () => (stopPromise ??= stop()),
  }
}

function startInNewProcess(
  args: readonly string[],
  options: CliOptions,
  onOutput: (text: string) => void,
): Engine {
  const child = spawn(process.execPath, [options.cli ?? builtCli, ...args], {
    env: { ...isolatedEnv(options.home), ...options.env },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  let output = ''
  child.stdout.setEncoding('utf8').on('data', text => {
    output += text
    onOutput(output)
  })
  return { child, exited: new Promise(resolve => child.once('close', resolve)) }
}

function startInReusedProcess(
  args: readonly string[],
  options: CliOptions,
  onOutput: (text: string) => void,
): Engine {
  const child = acquireHost(options.home)
  const exited = runInHost(child, args, options, onOutput).then(({ code, stderr }) => {
    process.stderr.write(stderr)
    return code
  })
  return { child, exited }
}

/**
 * Starts the app on one of this process's two ports, because the browser caches scripts by URL. The ports are
 * below the ephemeral range. Falls back to any free port.
 */
export function startAppOnStablePort(slot: 0 | 1, options: AppOptions = {}): Promise<App> {
  const port = 20_000 + (process.pid % 5000) * 2 + slot
  const args = ['--port', String(port), ...(options.args ?? [])]
  return startApp({ ...options, args }).catch(() => startApp(options))
}

/** The content of the app's settings file, or an empty string before the first save. */
export function readSavedSettings({ dataFolder }: Pick<App, 'dataFolder'>): Promise<string> {
  const folder = settingsFolder(isolatedEnv(dataFolder), process.platform)
  return readFile(join(folder, 'settings.json'), 'utf8').catch(() => '')
}
