import type { ChildProcess } from 'node:child_process'
import { spawn } from 'node:child_process'
import { createInterface } from 'node:readline'

export interface CommandResult {
  readonly stdout: string
  readonly stderr: string
  /** The exit code; -1 when a signal ended the command. */
  readonly code: number
}

export interface CommandOptions {
  readonly input?: string
  readonly env?: Readonly<Record<string, string>>
  readonly signal?: AbortSignal
}

/** Runs a command to completion. Does not throw on a nonzero exit code. */
export async function runCommand(
  program: string,
  args: readonly string[],
  options: CommandOptions = {},
): Promise<CommandResult> {
  const child = spawn(program, args, {
    env: { ...process.env, ...options.env },
    ...(options.signal === undefined ? {} : { signal: options.signal }),
  })
  let stdout = ''
  let stderr = ''
  child.stdout.setEncoding('utf8').on('data', (text: string) => (stdout += text))
  child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text))
  // A command may end without reading its input.
  child.stdin.on('error', () => undefined).end(options.input ?? '')
  const code = await new Promise<number>((resolve, reject) => {
    child.once('error', reject).once('close', exitCode => resolve(exitCode ?? -1))
  })
  return { stdout, stderr, code }
}

/** A long-running process that prints one line of JSON when it is ready. */
export interface Service {
  readonly ready: unknown
  /** Writes a line to the service's standard input. */
  send(line: string): void
  /** Closes stdin and waits for the process to exit. */
  stop(): Promise<void>
  /** Sends SIGKILL to simulate a crash. */
  kill(): Promise<void>
}

/** How long a stopping service may take before it is killed. */
const stopTimeoutMs = 30_000

/** The service exits when its stdin closes, so it cannot outlive this process. */
export async function startService(program: string, args: readonly string[]): Promise<Service> {
  const child = spawn(program, args, { stdio: ['pipe', 'pipe', 'pipe'] })
  let stderr = ''
  child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text))
  child.stdin.on('error', () => undefined) // reported through the exit code
  const exited = new Promise<number>(resolve => {
    child.once('close', code => resolve(code ?? -1)).once('error', () => resolve(-1))
  })
  const readyLine = await readFirstLine(child, exited, () => stderr)
  const waitForExit = async (): Promise<void> => {
    const killTimer = setTimeout(() => child.kill('SIGKILL'), stopTimeoutMs)
    await exited
    clearTimeout(killTimer)
  }
  return {
    ready: JSON.parse(readyLine) as unknown,
    send: line => void child.stdin.write(`${line}\n`),
    stop: () => {
      child.stdin.end()
      return waitForExit()
    },
    kill: () => {
      child.kill('SIGKILL')
      return waitForExit()
    },
  }
}

async function readFirstLine(
  child: ChildProcess,
  exited: Promise<number>,
  getStderr: () => string,
): Promise<string> {
  if (child.stdout === null) throw new Error('the service has no output')
  const lines = createInterface({ input: child.stdout })
  const failure = new Promise<never>((_, reject) => {
    child.once('error', reject)
    void exited.then(code =>
      reject(
        new Error(`${child.spawnargs.slice(0, 2).join(' ')} exited with code ${code}: ${getStderr().trim()}`),
      ),
    )
  })
  return await Promise.race([new Promise<string>(resolve => lines.once('line', resolve)), failure])
}
