import { spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from './root.ts'

export interface RunResult {
  readonly code: number
  /** Interleaved stdout and stderr. */
  readonly output: string
  readonly seconds: number
}

interface ToolOptions {
  readonly env?: Readonly<Record<string, string>>
  readonly cwd?: string
  /** Capture the output without printing it. */
  readonly quiet?: boolean
}

/** Runs a program to completion. A spawn error is reported as exit code 1, with the reason in `output`. */
export function run(command: string, args: readonly string[], options: ToolOptions = {}): Promise<RunResult> {
  const start = Date.now()
  return new Promise(resolve => {
    const child = spawn(command, args, {
      cwd: options.cwd ?? root,
      env: { ...process.env, ...options.env },
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    let output = ''
    const tee = (target: NodeJS.WriteStream) => (chunk: Buffer) => {
      output += chunk.toString()
      if (options.quiet !== true) target.write(chunk)
    }
    child.stdout.on('data', tee(process.stdout))
    child.stderr.on('data', tee(process.stderr))
    const finish = (code: number, text: string): void =>
      resolve({ code, output: output + text, seconds: (Date.now() - start) / 1000 })
    child.once('error', error => finish(1, `${command} could not be started: ${error.message}\n`))
    child.once('close', code => finish(code ?? 1, ''))
  })
}

/** Runs a package's bin script with the current Node, because Windows cannot spawn the shims in .bin. */
export function runPackage(
  bin: string,
  args: readonly string[],
  options: ToolOptions = {},
): Promise<RunResult> {
  const { packages } = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8')) as {
    readonly packages: Readonly<Record<string, { readonly bin?: Readonly<Record<string, string>> }>>
  }
  for (const [folder, entry] of Object.entries(packages)) {
    const script = folder.includes('/node_modules/') ? undefined : entry.bin?.[bin]
    if (script !== undefined) return run(process.execPath, [join(root, folder, script), ...args], options)
  }
  throw new Error(`No package in package-lock.json provides ${bin}.`)
}
