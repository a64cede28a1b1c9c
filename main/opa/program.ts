import { execFile } from 'node:child_process'
import { accessSync, constants, statSync } from 'node:fs'
import { delimiter, isAbsolute, join } from 'node:path'

export interface RunOptions {
  readonly cwd?: string
  readonly input?: string
  readonly timeoutMs: number
  readonly signal: AbortSignal | undefined
}

export type RunResult =
  | { readonly type: 'exited'; readonly stdout: string; readonly stderr: string }
  | { readonly type: 'failed'; readonly why: string }

const maxOutputBytes = 16_000_000

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK)
    return statSync(path).isFile()
  } catch {
    return false // It does not exist or cannot be run.
  }
}

/** The configured program, or `opa` on PATH. Relative paths are ignored, so that a checked-out file is never run. */
export function findOpa(configured: string, path: string): string | null {
  const name = process.platform === 'win32' ? 'opa.exe' : 'opa'
  const candidates =
    configured === '' ? path.split(delimiter).map(folder => join(folder, name)) : [configured]
  return candidates.find(each => isAbsolute(each) && isProgram(each)) ?? null
}

/** @throws the signal's reason if it aborts */
export function runOpa(
  program: string,
  args: readonly string[],
  { cwd, input = '', timeoutMs, signal }: RunOptions,
): Promise<RunResult> {
  return new Promise((resolve, reject) => {
    const options = {
      cwd,
      signal,
      env: {},
      timeout: timeoutMs,
      killSignal: 'SIGKILL',
      maxBuffer: maxOutputBytes,
      windowsHide: true,
    } as const
    const child = execFile(program, args, options, (error, stdout, stderr) => {
      if (signal?.aborted) reject(signal.reason)
      else if (error?.code === 'ERR_CHILD_PROCESS_STDIO_MAXBUFFER')
        resolve({ type: 'failed', why: `opa wrote more than ${maxOutputBytes / 1e6} MB.` })
      else if (error?.killed)
        resolve({ type: 'failed', why: `opa did not finish within ${timeoutMs / 1000} s.` })
      else if (error !== null && typeof error.code !== 'number')
        resolve({ type: 'failed', why: `opa failed (${error.code ?? error.signal}).` })
      else resolve({ type: 'exited', stdout, stderr })
    })
    // opa exits without reading its input if the template does not compile.
    child.stdin?.on('error', () => undefined).end(input)
  })
}
