import { type ChildProcess, execFile, spawn } from 'node:child_process'
import { accessSync, constants, statSync } from 'node:fs'
import { delimiter, isAbsolute, join } from 'node:path'
import { exceedsMemory, memoryEnv, withoutGcTraces } from './goMemory.ts'

export interface RunOptions {
  readonly cwd: string
  /** Only the variables that a version manager's shim needs are passed on. */
  readonly env: Readonly<Record<string, string | undefined>>
  readonly input?: string
  readonly timeoutMs: number
  readonly signal: AbortSignal | undefined
}

export interface GoProgram {
  /** The name in messages. */
  readonly name: string
  readonly path: string
  readonly memoryMb: number
  /** What to do if the program needs more memory. */
  readonly memoryHint: string
  readonly env?: Readonly<Record<string, string>>
}

export type RunResult =
  | { readonly type: 'exited'; readonly code: number; readonly stdout: string; readonly stderr: string }
  | { readonly type: 'failed'; readonly reason: string }

const maxOutputBytes = 16_000_000
const allowedEnvPattern =
  /^(?:PATH|PATHEXT|HOME|USERPROFILE|SYSTEMROOT|(?:LOCAL)?APPDATA|(?:XDG|ASDF|MISE|AQUA|PROTO)_\w+)$/i

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK)
    return statSync(path).isFile()
  } catch {
    return false // It does not exist or cannot be run.
  }
}

/**
 * Returns the configured program, or the command on PATH. Ignores relative paths, so that a file in the working
 * directory is never run.
 */
export function findProgram(command: string, searchPath: string, configured = ''): string | null {
  const name = process.platform === 'win32' ? `${command}.exe` : command
  const candidates =
    configured === '' ? searchPath.split(delimiter).map(folder => join(folder, name)) : [configured]
  return candidates.find(candidate => isAbsolute(candidate) && isExecutable(candidate)) ?? null
}

/** @throws the signal's reason if it aborts */
export function runProgram(
  program: GoProgram,
  args: readonly string[],
  { cwd, env, input = '', timeoutMs, signal }: RunOptions,
): Promise<RunResult> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted()
    const limitMb = program.memoryMb
    const allowedEnv = Object.entries(env).filter(([name]) => allowedEnvPattern.test(name))
    const child = spawn(program.path, args, {
      cwd,
      env: { ...Object.fromEntries(allowedEnv), ...memoryEnv(limitMb), ...program.env },
      windowsHide: true,
    })
    const output = { stdout: '', stderr: '' }
    let outputBytes = 0
    let failure: string | undefined
    const stop = (reason: string): void => {
      if (failure === undefined) killTree(child)
      failure ??= reason
    }
    const cancel = (): void => stop(`${program.name} was canceled.`)
    const timer = setTimeout(
      () => stop(`${program.name} did not finish within ${timeoutMs / 1000} s.`),
      timeoutMs,
    )
    signal?.addEventListener('abort', cancel)
    child.on('error', (error: NodeJS.ErrnoException) => {
      failure ??= `${program.name} failed (${error.code}).`
    })
    child.on('close', (code, killedBy) => {
      clearTimeout(timer)
      signal?.removeEventListener('abort', cancel)
      if (signal?.aborted) reject(signal.reason)
      else if (failure !== undefined || code === null)
        resolve({ type: 'failed', reason: failure ?? `${program.name} failed (${killedBy}).` })
      else resolve({ type: 'exited', code, stdout: output.stdout, stderr: withoutGcTraces(output.stderr) })
    })
    for (const name of ['stdout', 'stderr'] as const)
      child[name].setEncoding('utf8').on('data', (text: string) => {
        outputBytes += Buffer.byteLength(text)
        if (outputBytes > maxOutputBytes) stop(`${program.name} wrote more than ${maxOutputBytes / 1e6} MB.`)
        else output[name] += text
      })
    let stderrTail = ''
    child.stderr.on('data', (text: string) => {
      // A memory usage report can be split across chunks.
      stderrTail = stderrTail.slice(-200) + text
      if (exceedsMemory(stderrTail, limitMb))
        stop(`${program.name} exceeded its memory limit of ${limitMb} MB. ${program.memoryHint}`)
    })
    // A program that fails can exit without reading its input.
    child.stdin.on('error', () => undefined).end(input)
  })
}

/** Also kills the child's own children, because some shims run the program as a separate process. */
function killTree(child: ChildProcess): void {
  const finish = (): void => {
    child.kill('SIGKILL')
    child.stdout?.destroy()
    child.stderr?.destroy()
  }
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) finish()
  else if (process.platform === 'win32') {
    const taskkill = join(process.env.SystemRoot ?? 'C:\\Windows', 'System32', 'taskkill.exe')
    execFile(taskkill, ['/pid', String(child.pid), '/t', '/f'], { windowsHide: true }, finish)
  } else {
    // Pause the child so that it stops allocating and its children are not reparented.
    child.kill('SIGSTOP')
    // Use a single shell command so that the child is not left paused if Gatehouse exits now.
    execFile('/bin/sh', ['-c', 'pkill -KILL -P "$0"; kill -KILL "$0"', String(child.pid)], finish)
  }
}
