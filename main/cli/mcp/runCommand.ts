import { execFile } from 'node:child_process'
import { mkdir, mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { saveFile } from '#main/platform/files/saveFile.ts'
import { type ToolCallLimits, toolCallVariable } from '../toolCall.ts'

interface CliCall {
  readonly args: readonly string[]
  readonly input: string | undefined
  readonly limits: ToolCallLimits
  readonly signal: AbortSignal
}

export interface CliResult {
  /** Null if the command did not finish. */
  readonly exitCode: number | null
  readonly stdout: string
  readonly stderr: string
}

/** A command that prints more is stopped. */
const maxOutputBytes = 256_000_000

/** A separate process stays off the server's standard output, and frees everything when it is canceled. */
export function runCommand({ args, input, limits, signal }: CliCall, cwd?: string): Promise<CliResult> {
  signal.throwIfAborted()
  const env = { ...process.env, [toolCallVariable]: JSON.stringify(limits) }
  const options = { cwd, env, signal, maxBuffer: maxOutputBytes, windowsHide: true }
  const cli = join(import.meta.dirname, 'cli.js')
  return new Promise(resolve => {
    const child = execFile(process.execPath, [cli, ...args], options, (error, stdout, stderr) => {
      const code = error === null ? 0 : error.code
      resolve({ exitCode: typeof code === 'number' ? code : null, stdout, stderr })
    })
    // The command can exit without reading its input.
    child.stdin?.on('error', () => undefined).end(input)
  })
}

/** Runs the command on a temporary folder that contains only these files. */
export async function runOnFiles(call: CliCall, files: Record<string, string>): Promise<CliResult> {
  const folder = await mkdtemp(join(tmpdir(), 'gatehouse-mcp-'))
  try {
    for (const [path, text] of Object.entries(files)) {
      await mkdir(dirname(join(folder, path)), { recursive: true })
      await saveFile(join(folder, path), text, { skipsFlush: true })
    }
    return await runCommand({ ...call, args: [...call.args, '.'] }, folder)
  } finally {
    await rm(folder, { recursive: true, force: true, maxRetries: 5 })
  }
}
