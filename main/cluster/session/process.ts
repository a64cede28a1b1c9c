import { type ChildProcess, execFile, spawn } from 'node:child_process'
import type { Socket } from 'node:net'
import path from 'node:path'
import type { Readable } from 'node:stream'
import { type Command, getSpawnArguments } from './command.ts'

export interface ProcessOptions extends Command {
  /** Stops the process. */
  readonly signal: AbortSignal
  /** Keeps the controlling terminal, so that the process can open /dev/tty and receives Ctrl+C. */
  readonly shareTerminal?: boolean
  readonly stdin?: Readable | 'inherit' | 'ignore'
  readonly stderr?: ((text: string) => void) | 'inherit' | 'ignore'
}

export type ProcessOutcome =
  | {
      readonly type: 'ended'
      /** Null when a signal ended the process. */
      readonly code: number | null
      readonly signal: string
      readonly stdout: string
    }
  | { readonly type: 'cancelled' }
  | { readonly type: 'failed'; readonly reason: string }

const maxStdoutLength = 1_000_000
/** How long to keep reading after exit. A browser or agent that the process started may hold a pipe open forever. */
const stdoutGraceMs = 1000
const stderrGraceMs = 50

/** Runs a program and collects its standard output. Never rejects. */
export async function runProcess(options: ProcessOptions): Promise<ProcessOutcome> {
  if (options.signal.aborted) return { type: 'cancelled' }
  try {
    return await waitForExit(start(options), options)
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    // Prefer the code, because Node's messages can quote arguments and environment values.
    return { type: 'failed', reason: code ?? message }
  }
}

function start(options: ProcessOptions): ChildProcess {
  const { env, stdin = 'ignore', stderr = 'ignore', shareTerminal = false } = options
  const { file, args, windowsVerbatimArguments } = getSpawnArguments(options, process.platform)
  const child = spawn(file, args, {
    env,
    stdio: [typeof stdin === 'string' ? stdin : 'pipe', 'pipe', typeof stderr === 'string' ? stderr : 'pipe'],
    windowsVerbatimArguments,
    windowsHide: !shareTerminal,
    // A separate process group lets `stop` end the children too.
    detached: process.platform !== 'win32' && !shareTerminal,
  })
  // The process may exit without reading its input.
  if (typeof stdin !== 'string' && child.stdin) stdin.pipe(child.stdin.on('error', () => undefined))
  if (typeof stderr !== 'string') child.stderr?.setEncoding('utf8').on('data', stderr)
  return child
}

function waitForExit(child: ChildProcess, options: ProcessOptions): Promise<ProcessOutcome> {
  const { promise, resolve, reject } = Promise.withResolvers<ProcessOutcome>()
  let stdout = ''
  let graceTimer: NodeJS.Timeout | undefined
  const finish = (): void =>
    resolve({ type: 'ended', code: child.exitCode, signal: child.signalCode ?? '', stdout })
  const abort = (): void => {
    stop(child, options)
    resolve({ type: 'cancelled' })
  }
  child.stdout?.setEncoding('utf8').on('data', (text: string) => {
    if (stdout.length < maxStdoutLength) stdout += text
  })
  child.on('error', reject).on('close', finish)
  child.on('exit', () => {
    const graceMs = child.stdout?.readableEnded ? stderrGraceMs : stdoutGraceMs
    // setImmediate lets pending reads complete when the event loop was busy.
    graceTimer = setTimeout(() => setImmediate(finish), graceMs)
  })
  options.signal.addEventListener('abort', abort, { once: true })
  return promise.finally(() => {
    clearTimeout(graceTimer)
    child.removeAllListeners('exit')
    options.signal.removeEventListener('abort', abort)
    // Drain the pipes instead of closing them: a surviving helper would get SIGPIPE.
    for (const pipe of [child.stdout, child.stderr] as (Socket | null)[]) {
      if (pipe && !pipe.destroyed) pipe.removeAllListeners('data').resume().unref()
    }
  })
}

function stop(child: ChildProcess, { shareTerminal }: ProcessOptions): void {
  if (child.pid === undefined) return
  if (process.platform === 'win32') {
    const taskkill = path.join(process.env.SystemRoot ?? 'C:\\Windows', 'System32', 'taskkill.exe')
    execFile(taskkill, ['/pid', String(child.pid), '/t', '/f'], { windowsHide: true }, () => child.kill())
    return
  }
  try {
    // SIGTERM gives a password prompt the chance to restore the terminal.
    if (shareTerminal) child.kill('SIGTERM')
    else process.kill(-child.pid, 'SIGKILL')
  } catch {
    child.kill('SIGKILL') // The group is already gone.
  }
}
