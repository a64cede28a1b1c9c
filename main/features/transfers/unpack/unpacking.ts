import { chmod, link, lstat, mkdir, rm, symlink, utimes } from 'node:fs/promises'
import path from 'node:path'
import type { TarEntry, TarItem } from '../tar/reader.ts'
import { writeContent } from './contentFile.ts'
import { whyNoLink } from './links.ts'
import { placeOf } from './names.ts'
import type { DiskRules } from './rules.ts'

export interface UnpackingOptions {
  /** A path that does not exist yet, inside a private folder. */
  readonly copy: string
  /** Name of the archive's root entry, or empty if entries are relative to the root. */
  readonly top: string
  readonly rules: DiskRules
  readonly onBytes: (bytes: number) => void
  /** Called for each created file, folder or link. */
  readonly onEntry: () => void
  readonly onRefused: (path: string, why: string) => void
}

/** Limits the folders and links tracked in memory. */
const mostKept = 500_000

/** Extracts tar entries in order, skipping and reporting invalid ones. */
export class Unpacking {
  readonly #options: UnpackingOptions
  /** Created folders, with the mode and time that `finish` applies. */
  readonly #folders = new Map<string, Pick<TarEntry, 'mode' | 'modified'> | null>()
  /** Symlink targets by path. Symlinks are created last. */
  readonly #links = new Map<string, string>()
  /** Maps case-folded paths to their first spelling, on case-insensitive file systems. */
  readonly #spelled = new Map<string, string>()
  #hasFile = false
  #last: { readonly path: string; readonly file: string } | null = null

  constructor(options: UnpackingOptions) {
    this.#options = options
  }

  /** Whether anything was extracted. */
  get hasTop(): boolean {
    return this.#hasFile || this.#folders.has('')
  }

  /** @throws on errors that affect the whole archive, such as a full disk or truncation */
  async add(item: TarItem): Promise<void> {
    const last = this.#last
    this.#last = null
    if (item.type === 'damage') return await this.#distrust(last)
    const why = item.problem || (await this.#take(item))
    if (why !== '') this.#options.onRefused(item.path, why)
  }

  /** Creates symlinks and applies folder permissions. Call once, after the last entry. */
  async finish(): Promise<void> {
    for (const [at, target] of this.#links) {
      const parts = partsOf(at)
      const why =
        whyNoLink(target, parts.length - 1, this.#options.rules.isWindows) ||
        (await this.#tried(() => this.#makeLink(parts, target)))
      if (why === '') this.#options.onEntry()
      else this.#options.onRefused(at, why)
    }
    // Deepest first, because changing a folder's contents updates its mtime.
    for (const [at, made] of [...this.#folders].reverse()) {
      if (made === null) continue
      const folder = this.#path(partsOf(at))
      await chmod(folder, (made.mode & 0o777 & ~this.#options.rules.umask) | 0o700)
      await utimes(folder, made.modified / 1000, made.modified / 1000)
    }
  }

  /** The previous entry may have been larger than its header declared, so its content is unreliable. */
  async #distrust(last: { readonly path: string; readonly file: string } | null): Promise<void> {
    if (last !== null) {
      await rm(last.file, { force: true })
      if (last.file === this.#path([])) this.#hasFile = false
    }
    this.#options.onRefused(
      last?.path ?? '(unknown entry)',
      'The entry is larger than its tar header specifies, or the archive is corrupt.',
    )
  }

  async #take(entry: TarEntry): Promise<string> {
    const { top, rules, onEntry } = this.#options
    const place = placeOf(entry.path, top, rules)
    if ('why' in place) return place.why
    const why = this.#whyNotAt(place.parts)
    if (why !== '') return why
    const failed = await this.#tried(() => this.#make(entry, place.parts))
    if (failed === '' && entry.type !== 'symlink') onEntry()
    return failed
  }

  /** Returns the reason if the entry was skipped, otherwise an empty string. */
  async #make(entry: TarEntry, parts: readonly string[]): Promise<string> {
    if (entry.type === 'other') return 'Devices, pipes and other special files are not copied.'
    if (entry.type === 'folder') return await this.#makeFolder(parts, entry)
    const why = parts.length === 0 ? '' : await this.#makeFolder(parts.slice(0, -1), null)
    if (why !== '') return why
    const file = this.#path(parts)
    if (entry.type === 'file') {
      await writeContent(file, entry, this.#options.onBytes)
      this.#last = { path: entry.path, file }
      if (parts.length === 0) this.#hasFile = true
    } else if (entry.type === 'hardlink') return await this.#makeHardLink(file, entry.target)
    else this.#keep(this.#links, parts, entry.target)
    return ''
  }

  /** Rejects paths that pass through a symlink or collide with another name after case folding. */
  #whyNotAt(parts: readonly string[]): string {
    const { isCaseBlind } = this.#options.rules
    for (let length = 0; length <= parts.length; length++) {
      const at = parts.slice(0, length).join('/')
      if (this.#links.has(at))
        return length === parts.length
          ? 'The entry appears twice in the archive.'
          : `The entry would be written through the symlink “${at || '.'}”.`
      if (!isCaseBlind) continue
      const folded = at.normalize('NFC').toLowerCase()
      const spelled = this.#spelled.get(folded) ?? at
      if (spelled !== at) return `The name conflicts with “${spelled}” on this file system.`
      this.#spelled.set(folded, at)
      refuseTooMany(this.#spelled.size)
    }
    return ''
  }

  async #makeFolder(
    parts: readonly string[],
    entry: Pick<TarEntry, 'mode' | 'modified'> | null,
  ): Promise<string> {
    for (let length = 0; length <= parts.length; length++) {
      const at = parts.slice(0, length)
      if (this.#folders.has(at.join('/'))) continue
      const isMade = await mkdir(this.#path(at), { mode: 0o700 }).then(
        () => true,
        (error: NodeJS.ErrnoException) => {
          if (error.code === 'EEXIST') return false
          throw error
        },
      )
      if (!isMade) return `“${at.join('/') || '.'}” is a file in this archive, not a folder.`
      this.#keep(this.#folders, at, null)
    }
    if (entry !== null) this.#folders.set(parts.join('/'), { mode: entry.mode, modified: entry.modified })
    return ''
  }

  async #makeHardLink(file: string, target: string): Promise<string> {
    const { top, rules } = this.#options
    const place = placeOf(target, top, rules)
    if ('why' in place) return `The hard link points outside the destination, to “${target.slice(0, 200)}”.`
    // This cannot follow a symlink, because none have been created yet.
    const found = await lstat(this.#path(place.parts)).catch(() => null)
    if (found?.isFile() !== true)
      return `The hard link points to “${target.slice(0, 200)}”, which was not copied.`
    await link(this.#path(place.parts), file)
    return ''
  }

  async #makeLink(parts: readonly string[], target: string): Promise<string> {
    await symlink(target, this.#path(parts))
    return ''
  }

  #keep<T>(kept: Map<string, T>, parts: readonly string[], value: T): void {
    refuseTooMany(kept.size)
    kept.set(parts.join('/'), value)
  }

  #path(parts: readonly string[]): string {
    return path.join(this.#options.copy, ...parts)
  }

  async #tried(make: () => Promise<string>): Promise<string> {
    try {
      return await make()
    } catch (error) {
      const why = ofThisEntry[(error as NodeJS.ErrnoException).code ?? '']
      if (why === undefined) throw error
      return why
    }
  }
}

/** Errors that affect only one entry. Any other error aborts the transfer. */
const ofThisEntry: Readonly<Record<string, string>> = {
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

function partsOf(at: string): readonly string[] {
  return at === '' ? [] : at.split('/')
}

function refuseTooMany(count: number): void {
  if (count >= mostKept)
    throw new Error(`there are more than ${mostKept.toLocaleString('en')} folders or links`)
}
