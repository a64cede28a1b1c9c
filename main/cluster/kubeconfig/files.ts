import { realpathSync } from 'node:fs'
import path from 'node:path'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { KubeconfigFile } from '#shared/ipc/index.ts'
import { decodeText } from './decode.ts'
import { NotRegular, type PatientDisk, Stalled, TooLarge } from './disk.ts'
import { parsing } from './parse.ts'
import { inTurns } from './turns.ts'
import type { ParsedKubeconfig } from './types.ts'

export type KubeconfigSource = KubeconfigFile['from']

/** A file to load. Files found by scanning a folder are skipped silently if they are not kubeconfigs. */
export interface Candidate {
  readonly path: string
  readonly from: KubeconfigSource
  readonly isOfFolder: boolean
}

export interface Places {
  readonly env: Readonly<Record<string, string | undefined>>
  readonly home: string
  /** Files and folders that the user added. */
  readonly added: readonly string[]
  /** The folder that stores pasted kubeconfigs. */
  readonly pastedFolder: string
}

/** Larger files are not parsed, and are listed with an error. */
export const maximumBytes = 20_000_000

/** Lists the files to load, in order and deduplicated by real path. */
export async function findCandidates(places: Places, disk: PatientDisk): Promise<readonly Candidate[]> {
  const found = [...configuredFiles(places)]
  for (const written of places.added) {
    found.push(...(await expandPath(absolutePath(written, places.home), 'added', disk)))
  }
  found.push(...(await filesOfFolder(places.pastedFolder, 'pasted', disk)))
  const seen = new Map<string, Candidate>()
  for (const candidate of found) {
    const real = await disk.realPath(candidate.path)
    if (!seen.has(real)) seen.set(real, candidate)
  }
  return [...seen.values()]
}

function configuredFiles({ env, home }: Places): readonly Candidate[] {
  const files = (env.KUBECONFIG ?? '').split(path.delimiter).filter(item => item !== '')
  if (files.length === 0) {
    return [{ path: path.resolve(home, '.kube', 'config'), from: 'default', isOfFolder: false }]
  }
  return files.map(file => ({ path: resolveFile(file), from: 'KUBECONFIG', isOfFolder: false }))
}

/**
 * Like `path.resolve`, but `..` after a symbolic link leads to the parent of the link's target, as it does
 * for kubectl. Other links stay unresolved, because the path is part of stored context IDs.
 */
export function resolveFile(file: string): string {
  const [, parent, rest = ''] = /^(.*\/\.\.)\/(.*)$/s.exec(file) ?? []
  if (parent === undefined || process.platform === 'win32') return path.resolve(file)
  let realParent: string | undefined
  try {
    realParent = realpathSync.native(parent)
    if (realParent === realpathSync.native(path.resolve(parent))) return path.resolve(file)
  } catch {
    // A missing file is reported when it is read.
  }
  return realParent === undefined ? path.resolve(file) : path.join(realParent, rest)
}

/** Resolves a path from the settings, expanding a leading `~`. */
export function absolutePath(written: string, home: string): string {
  return path.resolve(written.replace(/^~(?=$|[/\\])/, home))
}

async function expandPath(
  file: string,
  from: KubeconfigSource,
  disk: PatientDisk,
): Promise<readonly Candidate[]> {
  const isFolder = (await disk.look(file))?.isDirectory() === true
  return isFolder ? filesOfFolder(file, from, disk) : [{ path: file, from, isOfFolder: false }]
}

/** Returns no files if the folder is missing or unreadable. The folder is watched and may appear later. */
async function filesOfFolder(
  folder: string,
  from: KubeconfigSource,
  disk: PatientDisk,
): Promise<readonly Candidate[]> {
  const names = (await disk.entries(folder)).filter(
    name => !name.startsWith('.') && !/\.(lock|tmp|swp|bak)$|^[0-9a-f]{12}\.yaml\.\d+$|~$/.test(name),
  )
  const files: Candidate[] = []
  for (const name of names.sort()) {
    const file = path.join(folder, name)
    if ((await disk.look(file))?.isFile()) files.push({ path: file, from, isOfFolder: true })
  }
  return files
}

const unread = { currentContext: '', contexts: [], clusters: [], users: [] }

/** Parses kubeconfig files and caches each result until the file's size, timestamps or inode change. */
export class FileReader {
  readonly #disk: PatientDisk
  readonly #read = new Map<string, { readonly stamp: string; readonly parsed: ParsedKubeconfig }>()

  constructor(disk: PatientDisk) {
    this.#disk = disk
  }

  async read(file: string): Promise<ParsedKubeconfig> {
    const known = this.#read.get(file)
    try {
      const stats = await this.#disk.stat(file)
      if (stats === null)
        return failure('File not found. Gatehouse will load the file if it is created.', 'gone')
      if (stats.isDirectory()) return failure('The path is a folder, not a file.')
      if (!stats.isFile()) throw new NotRegular()
      const stamp = `${stats.mtimeMs} ${stats.ctimeMs} ${stats.size} ${stats.ino}`
      if (known?.stamp === stamp) return known.parsed
      const parsed = await inTurns(parsing(decodeText(await this.#disk.read(file, maximumBytes))))
      this.#read.set(file, { stamp, parsed })
      return parsed
    } catch (error) {
      const failed = failure(unreadable(error))
      // Keep the cached contexts while a mount is temporarily unresponsive.
      return error instanceof Stalled ? { ...failed, ...known?.parsed, problem: failed.problem } : failed
    }
  }

  /** Evicts all other files from the cache. */
  keepOnly(files: ReadonlySet<string>): void {
    for (const file of this.#read.keys()) if (!files.has(file)) this.#read.delete(file)
  }
}

function failure(message: string, kind: AppErrorBody['kind'] = 'badConfig') {
  return { ...unread, isKubeconfig: true, problem: { kind, message } } satisfies ParsedKubeconfig
}

/** Uses only the error code, because the system's message includes the path, which the UI already shows. */
export function unreadable(error: unknown): string {
  if (error instanceof Stalled)
    return 'Timed out reading the file. Gatehouse will load it when the disk responds.'
  if (error instanceof NotRegular) return 'The path is not a regular file.'
  if (error instanceof TooLarge) return 'The file is too large for a kubeconfig.'
  const { code } = error as NodeJS.ErrnoException
  if (code === undefined) throw error
  if (code === 'EACCES' || code === 'EPERM') return 'Cannot read the file: permission denied.'
  return `Cannot read the file (${code}).`
}
