import { isAbsolute, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { linkScheme } from './links.ts'

/** The links and files that the app was launched with. */
export interface LaunchTargets {
  /** Deep links, not yet validated. */
  readonly links: readonly string[]
  /** Absolute paths. */
  readonly paths: readonly string[]
}

/** Guards against accidental or malicious floods of arguments. */
const maxTargets = 50

/**
 * Extracts links and paths from the command line. Ignores app, Chromium and OS switches such as `-psn_…`.
 * @param args excludes the executable and, when unpackaged, the project folder
 * @param cwd the base for relative paths
 */
export function parseLaunchArgs(args: readonly string[], cwd: string): LaunchTargets {
  const links: string[] = []
  const paths: string[] = []
  for (const arg of args) {
    if (arg === '' || arg.startsWith('-') || arg.includes('\0')) continue
    if (arg.toLowerCase().startsWith(`${linkScheme}:`)) links.push(arg)
    else if (/^file:\/\//i.test(arg)) paths.push(...parseFileUrl(arg))
    else if (/^[a-z][a-z0-9+.-]+:\/\//i.test(arg)) continue
    else paths.push(isAbsolute(arg) ? arg : resolve(cwd, arg))
  }
  return { links: links.slice(0, maxTargets), paths: paths.slice(0, maxTargets) }
}

/** Some Linux desktops pass files as URLs. */
function parseFileUrl(url: string): readonly string[] {
  try {
    return [fileURLToPath(url)]
  } catch {
    return []
  }
}

/** Validates the data sent by a second instance. Returns null if it is malformed. */
export function parseLaunchTargets(value: unknown): LaunchTargets | null {
  if (typeof value !== 'object' || value === null || !('links' in value) || !('paths' in value)) return null
  const { links, paths } = value
  if (!isStringArray(links) || !isStringArray(paths)) return null
  const absolutePaths = paths.filter(path => isAbsolute(path))
  return { links: links.slice(0, maxTargets), paths: absolutePaths.slice(0, maxTargets) }
}

function isStringArray(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.every(item => typeof item === 'string')
}
