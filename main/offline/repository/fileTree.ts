/** The only code that reads a repository's files. Paths are relative to its root, with forward slashes. */

import { hash } from 'node:crypto'
import { type Dirent, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { isAbsolute, join, posix, relative, sep } from 'node:path'
import { getOrCreate } from '#shared/async/index.ts'
import { decodeText } from '#shared/manifest/encoding.ts'
import { manifestLimits } from '#shared/manifest/limits.ts'
import { checkLimit } from './limits.ts'
import { BuildError } from './omissions.ts'

export interface SourceFile {
  /** The path in the repository, which can differ from the path in a Flux artifact. */
  readonly path: string
  /** Relative to the working folder. */
  readonly displayPath: string
  readonly bytes: Buffer
  readonly digest: string
}

export interface TreeEntry {
  readonly type: 'file' | 'folder'
  /** With links resolved. */
  readonly path: string
}

/** Every method throws BuildError for a path that leaves the tree. */
export interface FileTree {
  find(path: string): TreeEntry | null
  /** The paths of a folder's entries, in name order. A link is listed as a file. */
  list(folder: string): readonly TreeEntry[]
  read(path: string): SourceFile
}

export const textOf = ({ bytes }: SourceFile): string => decodeText(bytes).text

export const toTreePath = (root: string, path: string): string =>
  relative(root, path).replaceAll(sep, '/') || '.'

export const leavesTree = (path: string): boolean =>
  path === '..' || path.startsWith('../') || isAbsolute(path)

export const isInFolder = (path: string, folder: string): boolean =>
  folder === '.' || path === folder || path.startsWith(`${folder}/`)

/** The folders that contain a path, nearest first. */
export function listParents(path: string): readonly string[] {
  return path === '.' ? [] : [posix.dirname(path), ...listParents(posix.dirname(path))]
}

/** Joins and normalizes. The result may leave the tree. */
export const joinPath = (...parts: readonly string[]): string => posix.join('.', ...parts, '.')

/** Resolves a path that a file of the repository names. @throws BuildError */
export function resolveReference(folder: string, reference: string): string {
  const path = joinPath(folder, reference)
  if (/^\/|^[a-z]:|[\\\0]/i.test(reference) || leavesTree(path)) throw outsideError(reference)
  return path
}

const outsideError = (path: string): BuildError =>
  new BuildError(
    'refused',
    `${path} is outside the repository, so it was not read. If the repository starts in a parent folder, select that folder as the root.`,
  )

/** Lists files depth first. Links to folders are not followed. */
export function* walk(
  tree: FileTree,
  folder: string,
  shouldEnter: (folder: string) => boolean,
): Generator<string> {
  for (const { type, path } of tree.list(folder)) {
    if (type === 'file') yield path
    else if (shouldEnter(path)) yield* walk(tree, path, shouldEnter)
  }
}

/** Reads synchronously, which takes a fraction of the CPU time. Use it in the CLI or in a worker. */
export class DiskTree implements FileTree {
  readonly root: string
  readonly #displayRoot: string
  readonly #excluded: string | undefined
  readonly #entries = new Map<string, TreeEntry | null>()
  readonly #folders = new Map<string, readonly TreeEntry[]>()
  readonly #files = new Map<string, SourceFile>()
  #entryCount = 0
  #byteCount = 0

  /** Both are real paths. The excluded folder is not listed. */
  constructor(root: string, excluded?: string) {
    this.#excluded = excluded && toTreePath(root, excluded)
    this.root = root
    this.#displayRoot = toTreePath('.', root)
  }

  displayPath(path: string): string {
    return this.#displayRoot === '.' ? path : toTreePath('.', join(this.root, path))
  }

  find(path: string): TreeEntry | null {
    return getOrCreate(this.#entries, path, () => {
      if (leavesTree(path)) throw outsideError(path)
      const realPath = attempt(path, () => realpathSync.native(join(this.root, path)))
      if (realPath === null) return null
      const target = toTreePath(this.root, realPath)
      // Git's own files can hold credentials.
      if (leavesTree(target) || /(?:^|\/)\.git(?:\/|$)/i.test(target))
        throw outsideError(`The target of ${path}`)
      const stats = statSync(realPath)
      if (!stats.isFile() && !stats.isDirectory())
        throw new BuildError('refused', `${path} is not a regular file.`)
      return { type: stats.isFile() ? 'file' : 'folder', path: target }
    })
  }

  list(folder: string): readonly TreeEntry[] {
    const realPath = this.find(folder)?.path
    if (realPath === undefined) return []
    return getOrCreate(this.#folders, realPath, () => {
      const entries =
        attempt(folder, () => readdirSync(join(this.root, realPath), { withFileTypes: true })) ?? []
      this.#entryCount += entries.length
      checkLimit('files', this.#entryCount)
      return entries
        .filter(({ name }) => name.toLowerCase() !== '.git')
        .sort((a, b) => (a.name < b.name ? -1 : 1))
        .map(entry => this.#toEntry(realPath, entry))
        .filter(({ path }) => path !== this.#excluded)
    })
  }

  #toEntry(folder: string, dirent: Dirent): TreeEntry {
    const path = folder === '.' ? dirent.name : `${folder}/${dirent.name}`
    const entry: TreeEntry = { type: dirent.isDirectory() ? 'folder' : 'file', path }
    if (dirent.isFile() || dirent.isDirectory()) this.#entries.set(path, entry)
    return entry
  }

  read(path: string): SourceFile {
    const entry = this.find(path)
    if (entry?.type !== 'file') throw missingFileError(path)
    return getOrCreate(this.#files, entry.path, () => {
      const file = join(this.root, entry.path)
      if ((attempt(path, () => statSync(file).size) ?? 0) > manifestLimits.bytes)
        throw new BuildError(
          'refused',
          `${path} is larger than ${manifestLimits.bytes / 1e6} MB. Split the file.`,
        )
      const bytes = attempt(path, () => readFileSync(file))
      if (bytes === null) throw missingFileError(path)
      this.#byteCount += bytes.length
      checkLimit('bytes', this.#byteCount)
      return {
        path: entry.path,
        displayPath: this.displayPath(entry.path),
        bytes,
        digest: hash('sha256', bytes),
      }
    })
  }
}

export const missingFileError = (path: string): BuildError =>
  new BuildError('buildFailed', `${path} does not exist, or is not a file.`)

/** Returns null if the path does not exist. */
function attempt<T>(path: string, read: () => T): T | null {
  try {
    return read()
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (code === 'ENOENT' || code === 'ENOTDIR') return null
    throw new BuildError(
      'refused',
      code === 'ELOOP' ? `${path} is a cycle of links.` : `Cannot read ${path} (${code}).`,
    )
  }
}
