import { chmod, link, lstat, mkdir, rm, symlink, utimes } from 'node:fs/promises'
import path from 'node:path'
import type { ProgressCallbacks } from '../copies/copy.ts'
import type { TarEntry, TarItem } from '../tar/reader.ts'
import { writeContent } from './contentFile.ts'
import { parseEntryPath, validateSymlink } from './names.ts'
import type { FileSystemRules } from './rules.ts'

export interface ExtractorOptions extends Pick<ProgressCallbacks, 'onBytes' | 'onEntry' | 'onSkipped'> {
  /** A path that does not exist yet, inside a private folder. */
  readonly destination: string
  /** Name of the archive's root entry, or empty if entries are relative to the root. */
  readonly rootName: string
  readonly rules: FileSystemRules
}

/** Limits the folders and links tracked in memory. */
const maxTrackedEntries = 500_000

/** Extracts tar entries in order. Its private methods return the reason for skipping an entry, or ''. */
export class Extractor {
  readonly #options: ExtractorOptions
  /** Created folders, with the mode and time that `finish` applies. */
  readonly #folders = new Map<string, Pick<TarEntry, 'mode' | 'mtimeMs'> | null>()
  /** Symlink targets by path. Symlinks are created last. */
  readonly #symlinks = new Map<string, string>()
  /** Maps case-folded paths to their first spelling, on case-insensitive file systems. */
  readonly #pathsByFoldedCase = new Map<string, string>()
  #isRootFile = false
  #lastFile: { readonly path: string; readonly file: string } | null = null

  constructor(options: ExtractorOptions) {
    this.#options = options
  }

  /** Whether anything was extracted. */
  get hasRoot(): boolean {
    return this.#isRootFile || this.#folders.has('')
  }

  /** @throws on errors that affect the whole archive, such as a full disk or truncation */
  async add(item: TarItem): Promise<void> {
    const lastFile = this.#lastFile
    this.#lastFile = null
    if (item.type === 'corrupt') return await this.#discardLastEntry(lastFile)
    const reason = item.problem || (await this.#extract(item))
    if (reason !== '') this.#options.onSkipped(item.path, reason)
  }

  /** Creates symlinks and applies folder permissions. Call once, after the last entry. */
  async finish(): Promise<void> {
    for (const [relativePath, target] of this.#symlinks) {
      const parts = partsOf(relativePath)
      const reason =
        validateSymlink(target, parts.length - 1, this.#options.rules.isWindows) ||
        (await this.#catchEntryError(() => this.#makeSymlink(parts, target)))
      if (reason === '') this.#options.onEntry()
      else this.#options.onSkipped(relativePath, reason)
    }
    // Deepest first, because changing a folder's contents updates its mtime.
    for (const [relativePath, attributes] of [...this.#folders].reverse()) {
      if (attributes === null) continue
      const folder = this.#resolve(partsOf(relativePath))
      await chmod(folder, (attributes.mode & 0o777 & ~this.#options.rules.umask) | 0o700)
      await utimes(folder, attributes.mtimeMs / 1000, attributes.mtimeMs / 1000)
    }
  }

  /** The previous entry may have been larger than its header declared, so its content is unreliable. */
  async #discardLastEntry(lastFile: { readonly path: string; readonly file: string } | null): Promise<void> {
    if (lastFile !== null) {
      await rm(lastFile.file, { force: true })
      if (lastFile.file === this.#resolve([])) this.#isRootFile = false
    }
    this.#options.onSkipped(
      lastFile?.path ?? '(unknown entry)',
      'The entry is larger than its tar header specifies, or the archive is corrupt.',
    )
  }

  async #extract(entry: TarEntry): Promise<string> {
    const { rootName, rules, onEntry } = this.#options
    const parsed = parseEntryPath(entry.path, rootName, rules)
    if ('error' in parsed) return parsed.error
    const reason = this.#checkCollisions(parsed.parts)
    if (reason !== '') return reason
    const failure = await this.#catchEntryError(() => this.#create(entry, parsed.parts))
    if (failure === '' && entry.type !== 'symlink') onEntry()
    return failure
  }

  async #create(entry: TarEntry, parts: readonly string[]): Promise<string> {
    if (entry.type === 'other') return 'Devices, pipes and other special files are not copied.'
    if (entry.type === 'folder') return await this.#makeFolder(parts, entry)
    const reason = parts.length === 0 ? '' : await this.#makeFolder(parts.slice(0, -1), null)
    if (reason !== '') return reason
    const file = this.#resolve(parts)
    if (entry.type === 'file') {
      await writeContent(file, entry, this.#options.onBytes)
      this.#lastFile = { path: entry.path, file }
      if (parts.length === 0) this.#isRootFile = true
    } else if (entry.type === 'hardlink') return await this.#makeHardLink(file, entry.target)
    else this.#track(this.#symlinks, parts, entry.target)
    return ''
  }

  /** Rejects paths that pass through a symlink or collide with another name after case folding. */
  #checkCollisions(parts: readonly string[]): string {
    const { isCaseInsensitive } = this.#options.rules
    for (let length = 0; length <= parts.length; length++) {
      const relativePath = parts.slice(0, length).join('/')
      if (this.#symlinks.has(relativePath))
        return length === parts.length
          ? 'The entry appears twice in the archive.'
          : `The entry would be written through the symlink “${relativePath || '.'}”.`
      if (!isCaseInsensitive) continue
      const folded = relativePath.normalize('NFC').toLowerCase()
      const existingPath = this.#pathsByFoldedCase.get(folded) ?? relativePath
      if (existingPath !== relativePath)
        return `The name conflicts with “${existingPath}” on this file system.`
      this.#pathsByFoldedCase.set(folded, relativePath)
      assertUnderLimit(this.#pathsByFoldedCase.size)
    }
    return ''
  }

  async #makeFolder(parts: readonly string[], entry: TarEntry | null): Promise<string> {
    for (let length = 0; length <= parts.length; length++) {
      const ancestor = parts.slice(0, length)
      if (this.#folders.has(ancestor.join('/'))) continue
      const isCreated = await mkdir(this.#resolve(ancestor), { mode: 0o700 }).then(
        () => true,
        (error: NodeJS.ErrnoException) => {
          if (error.code === 'EEXIST') return false
          throw error
        },
      )
      if (!isCreated) return `“${ancestor.join('/') || '.'}” is a file in this archive, not a folder.`
      this.#track(this.#folders, ancestor, null)
    }
    if (entry !== null) this.#folders.set(parts.join('/'), { mode: entry.mode, mtimeMs: entry.mtimeMs })
    return ''
  }

  async #makeHardLink(file: string, target: string): Promise<string> {
    const { rootName, rules } = this.#options
    const parsed = parseEntryPath(target, rootName, rules)
    if ('error' in parsed)
      return `The hard link points outside the destination, to “${target.slice(0, 200)}”.`
    // This cannot follow a symlink, because none have been created yet.
    const stats = await lstat(this.#resolve(parsed.parts)).catch(() => null)
    if (stats?.isFile() !== true)
      return `The hard link points to “${target.slice(0, 200)}”, which was not copied.`
    await link(this.#resolve(parsed.parts), file)
    return ''
  }

  async #makeSymlink(parts: readonly string[], target: string): Promise<string> {
    await symlink(target, this.#resolve(parts))
    return ''
  }

  #track<T>(map: Map<string, T>, parts: readonly string[], value: T): void {
    assertUnderLimit(map.size)
    map.set(parts.join('/'), value)
  }

  #resolve(parts: readonly string[]): string {
    return path.join(this.#options.destination, ...parts)
  }

  async #catchEntryError(action: () => Promise<string>): Promise<string> {
    try {
      return await action()
    } catch (error) {
      const reason = entryErrorMessages[(error as NodeJS.ErrnoException).code ?? '']
      if (reason === undefined) throw error
      return reason
    }
  }
}

/** Errors that affect only one entry. Any other error aborts the transfer. */
const entryErrorMessages: Readonly<Record<string, string>> = {
  EEXIST: 'The entry appears twice in the archive, or its name conflicts with another on this file system.',
  EISDIR: 'The archive also has a folder with this name.',
  ENOTDIR: 'The parent path is a file, not a folder.',
  ENAMETOOLONG: 'The name is too long for this file system.',
  EINVAL: 'The name is not valid on this file system.',
  EILSEQ: 'The name is not valid on this file system.',
  EMLINK: 'The file has too many hard links for this file system.',
  // On Windows, creating symlinks requires administrator rights or Developer Mode.
  EPERM: 'The operating system does not permit creating this entry.',
}

function partsOf(relativePath: string): readonly string[] {
  return relativePath === '' ? [] : relativePath.split('/')
}

function assertUnderLimit(count: number): void {
  if (count >= maxTrackedEntries)
    throw new Error(`there are more than ${maxTrackedEntries.toLocaleString('en')} folders or links`)
}
