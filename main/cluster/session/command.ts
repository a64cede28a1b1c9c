import { constants } from 'node:fs'
import { access, stat } from 'node:fs/promises'
import path from 'node:path'

export type Environment = Readonly<Record<string, string | undefined>>

export interface Command {
  readonly command: string
  readonly args: readonly string[]
  readonly env: Environment
}

/** Windows variable names are case-insensitive, but a copy of `process.env` is not. */
export function normalizeEnvironment(env: Environment, platform: NodeJS.Platform): Environment {
  if (platform !== 'win32') return env
  return Object.fromEntries(Object.entries(env).map(([name, value]) => [name.toUpperCase(), value]))
}

/** Files that a command may refer to, in order. As in Go, relative PATH entries are never used. */
export function getCommandCandidates(
  command: string,
  env: Environment,
  platform: NodeJS.Platform,
): readonly string[] {
  const platformPath = platform === 'win32' ? path.win32 : path.posix
  const { PATH = '', PATHEXT } = normalizeEnvironment(env, platform)
  const folders = (platform === 'win32' ? PATH.replaceAll('"', '') : PATH).split(platformPath.delimiter)
  const files = /[/\\]/.test(command)
    ? [command]
    : folders
        .filter(folder => platformPath.isAbsolute(folder))
        .map(folder => platformPath.join(folder, command))
  if (platform !== 'win32') return files
  const extensions = (PATHEXT || '.com;.exe;.bat;.cmd').toLowerCase().split(';').filter(Boolean)
  if (platformPath.extname(command) !== '') extensions.unshift('')
  return files.flatMap(file => extensions.map(extension => file + extension))
}

/** Path of the executable for a command name or path, or null. */
export async function findCommand(command: string, env: Environment): Promise<string | null> {
  for (const file of getCommandCandidates(command, env, process.platform)) {
    if (await isExecutable(file)) return file
  }
  return null
}

async function isExecutable(file: string): Promise<boolean> {
  try {
    await access(file, constants.X_OK)
    return (await stat(file)).isFile()
  } catch {
    return false
  }
}

/**
 * Node refuses to spawn batch files (CVE-2024-27980), so they run through cmd.exe.
 * @throws Error for an argument that cmd.exe cannot pass on
 */
export function getSpawnArguments(
  { command, args, env }: Command,
  platform: NodeJS.Platform,
): { readonly file: string; readonly args: readonly string[]; readonly windowsVerbatimArguments: boolean } {
  if (platform !== 'win32' || !/\.(cmd|bat)$/i.test(command))
    return { file: command, args, windowsVerbatimArguments: false }
  const { SYSTEMROOT = 'C:\\Windows' } = normalizeEnvironment(env, platform)
  const line = [path.win32.normalize(command), ...args].map(quoteForBatch).join(' ')
  return {
    file: path.win32.join(SYSTEMROOT, 'System32', 'cmd.exe'),
    args: ['/e:on', '/v:off', '/d', '/s', '/c', `"${line}"`],
    windowsVerbatimArguments: true,
  }
}

/**
 * Doubled quotes, unlike carets, still protect an argument after the script forwards it with `%*`.
 * `%cd:~,%` expands to nothing and keeps the preceding `%` from starting a variable.
 */
function quoteForBatch(argument: string): string {
  if (/[\r\n]/.test(argument)) throw new Error('a batch file argument cannot contain a line break')
  if (/^[\w./:@+-]+$/.test(argument)) return argument
  const escaped = argument.replace(/(\\*)("|$)/g, '$1$1$2$2').replaceAll('%', '%%cd:~,%')
  return `"${escaped}"`
}

/** A command line for display in messages. */
export function formatCommandLine(command: string, args: readonly string[]): string {
  return [command, ...args].map(part => (/[\s"']/.test(part) ? JSON.stringify(part) : part)).join(' ')
}
