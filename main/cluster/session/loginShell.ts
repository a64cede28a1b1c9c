import path from 'node:path'
import type { Clock } from '#shared/async/index.ts'
import type { Environment } from './command.ts'
import { runProcess } from './process.ts'

const timeoutMs = 4000
const marker = '__gatehouse_env__'

/**
 * Reads the login shell's environment for an app started from the Dock or a launcher. Returns no variables if
 * started from a terminal, and null if the shell fails.
 */
export async function loadShellEnvironment(
  env: Environment,
  platform: NodeJS.Platform,
  clock: Clock,
): Promise<Environment | null> {
  // Desktop sessions started from a console leave TERM=linux or TERM=dumb behind.
  const isFromTerminal = !['', 'linux', 'dumb'].includes(env.TERM ?? '')
  return isFromTerminal ? {} : readLoginShell(env, platform, clock)
}

/**
 * Builds the fallback PATH for exec plugins from the process's PATH and the login shell's. Runs the shell
 * once.
 */
export function createPluginPathLoader(env: Environment, clock: Clock): () => Promise<string> {
  let loginEnv: Promise<Environment | null> | undefined
  return async () => {
    loginEnv ??= readLoginShell(env, process.platform, clock)
    const folders = [env.PATH ?? env.Path, (await loginEnv)?.PATH].flatMap(
      list => list?.split(path.delimiter) ?? [],
    )
    return [...new Set(folders)].join(path.delimiter)
  }
}

async function readLoginShell(
  env: Environment,
  platform: NodeJS.Platform,
  clock: Clock,
): Promise<Environment | null> {
  const shell = env.SHELL
  if (platform === 'win32' || !shell || !path.isAbsolute(shell)) return {}
  const timeout = new AbortController()
  const timer = clock.after(timeoutMs, () => timeout.abort())
  // Only interactive shells read .zshrc and .bashrc. csh does not accept -l with other flags.
  const flags = /\/t?csh$/.test(shell) ? ['-i', '-c'] : ['-l', '-i', '-c']
  const outcome = await runProcess({
    command: shell,
    args: [...flags, `/bin/echo ${marker}; /usr/bin/env -0; /bin/echo ${marker}`],
    env,
    signal: timeout.signal,
  })
  timer.cancel()
  const output = outcome.type === 'ended' ? outcome.stdout.split(`${marker}\n`)[1] : undefined
  if (!output) return null
  return Object.fromEntries(
    [...output.matchAll(/([^=\0]+)=([^\0]*)\0/g)].map(([, name, value]) => [name, value]),
  )
}
