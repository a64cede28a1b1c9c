import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'

export const builtCli: string = join(import.meta.dirname, '../../dist/main/cli.js')

export interface CliOptions {
  /** Home folder of the run. */
  readonly home: string
  readonly env?: Readonly<Record<string, string>>
  readonly cwd?: string
  readonly input?: string | Uint8Array
  /** Script to run instead of the one in dist/. */
  readonly cli?: string
}

export interface CliResult {
  readonly code: number | null
  readonly stdout: string
  readonly stderr: string
}

/** Builds an environment that isolates Gatehouse from the developer's settings on every platform. */
export function isolatedEnv(home: string): Record<string, string> {
  return {
    PATH: process.env.PATH ?? '',
    NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE ?? '',
    HOME: home,
    USERPROFILE: home,
    XDG_CONFIG_HOME: join(home, 'config'),
    APPDATA: join(home, 'config'),
    TMPDIR: tmpdir(),
    ...(process.platform === 'win32' && {
      // Node copies these two from the parent unless they are set. They lead to the developer's kubeconfig.
      HOMEDRIVE: '',
      HOMEPATH: '',
      LOCALAPPDATA: join(home, 'local'),
      TEMP: tmpdir(),
      TMP: tmpdir(),
      SystemRoot: process.env.SystemRoot ?? '',
      ComSpec: process.env.ComSpec ?? '',
      PATHEXT: process.env.PATHEXT ?? '',
    }),
  }
}

/** Runs the built CLI until it exits. */
export async function runCli(args: readonly string[], options: CliOptions): Promise<CliResult> {
  const child = spawn(process.execPath, [options.cli ?? builtCli, ...args], {
    env: { ...isolatedEnv(options.home), ...options.env },
    cwd: options.cwd,
  })
  // The command may exit without reading its input.
  child.stdin.on('error', () => undefined).end(options.input)
  const [stdout, stderr, [code]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ])
  return { code, stdout, stderr: withoutProgress(stderr) }
}

/** Removes the line that the CLI prints when opening a context is slow, as it can be on a busy machine. */
export function withoutProgress(stderr: string): string {
  return stderr.replace(/^(Loading|Waiting for|Building|Checking|Tracing) .* …\n/gm, '')
}
