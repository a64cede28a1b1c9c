import { realpathSync } from 'node:fs'
import path from 'node:path'
import { backgroundSlicer } from '#main/platform/workers/timeSlicer.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { KubeconfigFile } from '#shared/ipc/index.ts'
import { decodeText } from './decode.ts'
import {
  FileTimeoutError,
  FileTooLargeError,
  NotRegularFileError,
  type TimeoutFileSystem,
} from './fileSystem.ts'
import { noEntries, parseKubeconfigSteps } from './parse.ts'
import type { ParsedKubeconfig } from './types.ts'

export type KubeconfigSource = KubeconfigFile['from']

/** A file to load. Files found by scanning a folder are skipped silently if they are not kubeconfigs. */
export interface CandidateFile {
  readonly path: string
  readonly from: KubeconfigSource
  readonly isFromFolder: boolean
}

export interface SearchPaths {
  readonly env: Readonly<Record<string, string | undefined>>
  readonly home: string
  /** Files and folders that the user added. */
  readonly addedPaths: readonly string[]
  /** The folder that stores pasted kubeconfigs. */
  readonly pastedFolder: string
}

/** Larger files are not parsed, and are listed with an error. */
export const maxKubeconfigBytes = 20_000_000

/** Lists the files to load, in order and deduplicated by real path. */
export async function findCandidates(
  searchPaths: SearchPaths,
  fileSystem: TimeoutFileSystem,
): Promise<readonly CandidateFile[]> {
  const candidates = [...configuredFiles(searchPaths)]
  for (const rawPath of searchPaths.addedPaths) {
    const file = absolutePath(rawPath, searchPaths.home)
    if ((await fileSystem.tryStat(file))?.isDirectory())
      candidates.push(...(await listFolderFiles(file, 'added', fileSystem)))
    else candidates.push({ path: file, from: 'added', isFromFolder: false })
  }
  candidates.push(...(await listFolderFiles(searchPaths.pastedFolder, 'pasted', fileSystem)))
  const seen = new Map<string, CandidateFile>()
  for (const candidate of candidates) {
    const realPath = await fileSystem.realPath(candidate.path)
    if (!seen.has(realPath)) seen.set(realPath, candidate)
  }
  return [...seen.values()]
}

export function configuredFiles({ env, home }: SearchPaths): readonly CandidateFile[] {
  const files = (env.KUBECONFIG ?? '').split(path.delimiter).filter(item => item !== '')
  if (files.length === 0) {
    return [{ path: path.resolve(home, '.kube', 'config'), from: 'default', isFromFolder: false }]
  }
  return files.map(file => ({ path: resolveFile(file), from: 'KUBECONFIG', isFromFolder: false }))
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
export function absolutePath(rawPath: string, home: string): string {
  return path.resolve(rawPath.replace(/^~(?=$|[/\\])/, home))
}

/** Returns no files if the folder is missing or unreadable. The folder is watched and may appear later. */
async function listFolderFiles(
  folder: string,
  from: KubeconfigSource,
  fileSystem: TimeoutFileSystem,
): Promise<readonly CandidateFile[]> {
  const names = (await fileSystem.readDir(folder)).filter(
    name => !name.startsWith('.') && !/\.(lock|tmp|swp|bak)$|^[0-9a-f]{12}\.yaml\.\d+$|~$/.test(name),
  )
  const files: CandidateFile[] = []
  for (const name of names.sort()) {
    const file = path.join(folder, name)
    if ((await fileSystem.tryStat(file))?.isFile()) files.push({ path: file, from, isFromFolder: true })
  }
  return files
}

/** Parses kubeconfig files and caches each result until the file's size, timestamps or inode change. */
export class KubeconfigReader {
  readonly #fileSystem: TimeoutFileSystem
  readonly #cache = new Map<string, { readonly fingerprint: string; readonly parsed: ParsedKubeconfig }>()

  constructor(fileSystem: TimeoutFileSystem) {
    this.#fileSystem = fileSystem
  }

  async read(file: string): Promise<ParsedKubeconfig> {
    const cached = this.#cache.get(file)
    try {
      const stats = await this.#fileSystem.stat(file)
      if (stats === null)
        return failedResult('File not found. Gatehouse will load the file if it is created.', 'gone')
      if (stats.isDirectory()) return failedResult('The path is a folder, not a file.')
      if (!stats.isFile()) throw new NotRegularFileError()
      const fingerprint = `${stats.mtimeMs} ${stats.ctimeMs} ${stats.size} ${stats.ino}`
      if (cached?.fingerprint === fingerprint) return cached.parsed
      const text = decodeText(await this.#fileSystem.read(file, maxKubeconfigBytes))
      const parsed = await backgroundSlicer.run(parseKubeconfigSteps(text))
      this.#cache.set(file, { fingerprint, parsed })
      return parsed
    } catch (error) {
      const failure = failedResult(describeReadError(error))
      // Keep the cached contexts while a mount is temporarily unresponsive.
      return error instanceof FileTimeoutError
        ? { ...failure, ...cached?.parsed, problem: failure.problem }
        : failure
    }
  }

  /** Evicts all other files from the cache. */
  retain(files: ReadonlySet<string>): void {
    for (const file of this.#cache.keys()) if (!files.has(file)) this.#cache.delete(file)
  }
}

function failedResult(message: string, kind: AppErrorBody['kind'] = 'badConfig') {
  return { ...noEntries, isKubeconfig: true, problem: { kind, message } } satisfies ParsedKubeconfig
}

/** Uses only the error code, because the system's message includes the path, which the UI already shows. */
export function describeReadError(error: unknown): string {
  if (error instanceof FileTimeoutError)
    return 'Timed out reading the file. Gatehouse will load it when the disk responds.'
  if (error instanceof NotRegularFileError) return 'The path is not a regular file.'
  if (error instanceof FileTooLargeError) return 'The file is too large for a kubeconfig.'
  const { code } = error as NodeJS.ErrnoException
  if (code === undefined) throw error
  if (code === 'EACCES' || code === 'EPERM') return 'Cannot read the file: permission denied.'
  return `Cannot read the file (${code}).`
}
