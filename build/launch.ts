import { spawn } from 'node:child_process'
import { constants } from 'node:os'
import { dirname, join } from 'node:path'

export interface LaunchOptions {
  /** Arguments of `npm start`. */
  readonly args: readonly string[]
  readonly root: string
  readonly platform: NodeJS.Platform
  readonly hasDisplay: boolean
  readonly findElectron: () => Promise<string | null>
  /** Called if the browser host runs. Returns more flags for `serve`. */
  readonly onServe?: () => readonly string[]
  /** Stops the app. */
  readonly signal?: AbortSignal
}

/** A failure within this many milliseconds counts as a failure to start. */
const startupMs = 15_000
const electronSwitch = /^--(no-sandbox|disable-gpu|ozone-platform=.+)$/
const inspectSwitch = /^--inspect(-brk)?(=.+)?$/

export function detectDisplay({ platform, env }: NodeJS.Process): boolean {
  return platform !== 'linux' || Boolean(env.DISPLAY || env.WAYLAND_DISPLAY)
}

/** Runs the desktop app, or the browser host if Electron cannot start. Returns the exit code. */
export async function launch({
  args,
  root,
  platform,
  hasDisplay,
  findElectron,
  onServe,
  signal,
}: LaunchOptions): Promise<number> {
  const serveArgs = args.filter(arg => !electronSwitch.test(arg) && !inspectSwitch.test(arg))
  if (serveArgs.length === 0) {
    if (!hasDisplay) console.error('No display is available for a desktop window.')
    const electron = hasDisplay ? await findElectron() : null
    if (electron !== null) {
      const startTime = Date.now()
      const { code, failure } = await runInForeground(electron, [root, ...args], signal)
      if (failure === null || Date.now() - startTime > startupMs) return code
      console.error(`Electron failed to start (${failure}).`)
      if (platform === 'linux') console.error(sandboxAdvice(join(dirname(electron), 'chrome-sandbox')))
    }
    console.error('Opening Gatehouse in the browser instead.')
  }
  const nodeArgs = args.filter(arg => inspectSwitch.test(arg))
  const cli = [...nodeArgs, '--disable-warning=ExperimentalWarning', join(root, 'dist/main/cli.js')]
  return (
    await runInForeground(process.execPath, [...cli, 'serve', ...serveArgs, ...(onServe?.() ?? [])], signal)
  ).code
}

function sandboxAdvice(helper: string): string {
  return `Its sandbox does not work as root, or where AppArmor restricts user namespaces (Ubuntu 24.04).
To enable the sandbox for a regular user: sudo chown root "${helper}" && sudo chmod 4755 "${helper}"
To run without the sandbox: npm start -- --no-sandbox`
}

interface Exit {
  readonly code: number
  /** Null after a normal exit or an interruption by the user. */
  readonly failure: string | null
}

function runInForeground(command: string, args: readonly string[], stop?: AbortSignal): Promise<Exit> {
  const child = spawn(command, args, { stdio: 'inherit' })
  if (stop?.aborted) child.kill()
  stop?.addEventListener('abort', () => child.kill())
  const interruptions: readonly NodeJS.Signals[] = ['SIGINT', 'SIGTERM']
  const forward = (signal: NodeJS.Signals): void => void child.kill(signal)
  for (const signal of interruptions) process.on(signal, forward)
  return new Promise<Exit>(resolve => {
    child.once('error', error => resolve({ code: 1, failure: error.message }))
    child.once('exit', (status, signal) => {
      const code = signal === null ? (status ?? 1) : 128 + constants.signals[signal]
      const isExpected =
        code === 0 || child.killed || interruptions.some(interruption => interruption === signal)
      resolve({ code, failure: isExpected ? null : (signal ?? `exit code ${code}`) })
    })
  }).finally(() => {
    for (const signal of interruptions) process.off(signal, forward)
  })
}
