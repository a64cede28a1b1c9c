import { randomUUID } from 'node:crypto'
import { appendFileSync, mkdirSync, renameSync, rmSync, statSync } from 'node:fs'
import { open, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { StorageWarner } from '#main/platform/files/damagedData.ts'
import { Observable } from '#shared/async/index.ts'
import { appError, errorMessage } from '#shared/errors/index.ts'
import type { Contract, ParamsOf, WriteHistoryEntry } from '#shared/ipc/index.ts'
import { type KubeObject, type ObjectRef, renameKeys, tryParseJsonExact } from '#shared/kube/index.ts'
import { pluralize, splitFilterTerms } from '#shared/text/index.ts'

export interface UndoData {
  /** The object before the write, or null if it did not exist. */
  readonly object: KubeObject | null
  /** The field managers of `object`. Absent in entries of format version 1. */
  readonly managedFields?: KubeObject['metadata']['managedFields']
  /** The UID from the response, or empty. */
  readonly uid: string
  /** The response without managedFields, used to detect later changes by others. */
  readonly after: KubeObject | null
}

export interface StoredEntry extends WriteHistoryEntry {
  readonly before?: UndoData
  /** If set, the undo data in `before` is kept only in memory, to keep Secret values off the disk. */
  readonly isSecret?: boolean
  /** For a follow-up, such as a restart: the objects that had to be written first. */
  readonly followUpOf?: readonly ObjectRef[]
}

/** The file is rotated when it exceeds this size. */
const maxFileBytes = 16 * 1024 * 1024
/** Writes with larger undo data cannot be undone. */
export const maxUndoBytes = 2 * 1024 * 1024

const secretOverrides = {
  before: undefined,
  canUndo: false,
  noUndoReason: 'Undo is unavailable after a restart because Secret values are not saved to disk.',
}

/** Entries to parse before yielding to the event loop. */
const batchSize = 200

/** An append-only log of cluster writes, in a file that only its owner can read. */
export class WriteHistory {
  readonly version = new Observable(0)
  readonly #folder: string
  readonly #warn: StorageWarner
  /** Entries on disk, loaded on first use. */
  #persisted: Promise<readonly StoredEntry[]> | null = null
  readonly #newEntries = new Map<string, StoredEntry>()
  #hasAppended = false

  constructor(folder: string, warn: StorageWarner) {
    this.#folder = folder
    this.#warn = warn
  }

  /** @param id pass an existing entry's ID to replace it */
  add(entry: Omit<StoredEntry, 'id'>, id: string = randomUUID()): string {
    const stored: StoredEntry = { id, ...entry }
    try {
      this.#append(serializeEntry(entry.isSecret === true ? { ...stored, ...secretOverrides } : stored))
    } catch (error) {
      // The cluster write has already happened, so a logging error must not make it appear to fail.
      this.#reportSaveError(error)
    }
    this.#newEntries.set(id, stored)
    this.version.set(this.version.get() + 1)
    return stored.id
  }

  /** Newest first. */
  async search(
    query: ParamsOf<Contract['writes.history']>,
  ): Promise<{ readonly entries: readonly WriteHistoryEntry[]; readonly total: number }> {
    const terms = splitFilterTerms(query.search)
    const matches = (await this.#loadAll()).filter(entry => {
      if (query.context !== '' && entry.context !== query.context) return false
      const text = toSearchText(entry)
      return terms.every(term => text.includes(term))
    })
    const page = matches.toReversed().slice(query.from, query.from + query.count)
    const entries = page.map(
      ({ before: _before, isSecret: _isSecret, followUpOf: _followUpOf, ...entry }) => entry,
    )
    return { entries, total: matches.length }
  }

  /** @throws AppError `gone` */
  async find(id: string): Promise<StoredEntry> {
    const match = this.#newEntries.get(id) ?? (await this.#loadAll()).find(entry => entry.id === id)
    if (match !== undefined) return match
    throw appError('gone', 'This entry is no longer in the change history.')
  }

  /** The current history file, under its released name. The rotated one has the suffix `.1`. */
  get file(): string {
    return join(this.#folder, 'journal.jsonl')
  }

  /**
   * Deletes all entries.
   * @throws on file system errors, leaving the remaining entries searchable
   */
  clear(): void {
    try {
      for (const file of [`${this.file}.1`, this.file]) rmSync(file, { force: true })
      this.#newEntries.clear()
    } finally {
      this.#persisted = null
      this.version.set(this.version.get() + 1)
    }
  }

  async #loadAll(): Promise<readonly StoredEntry[]> {
    this.#persisted ??= this.#read()
    const persisted = (await this.#persisted).map(entry => [entry.id, entry] as const)
    return [...new Map([...persisted, ...this.#newEntries]).values()].sort((a, b) => a.at - b.at)
  }

  async #read(): Promise<readonly StoredEntry[]> {
    const entries: StoredEntry[] = []
    for (const file of [`${this.file}.1`, this.file])
      for await (const batch of readEntries(file, this.#warn)) entries.push(...batch)
    return entries
  }

  #append(line: string): void {
    mkdirSync(this.#folder, { recursive: true, mode: 0o700 })
    const size = statSync(this.file, { throwIfNoEntry: false })?.size ?? 0
    if (size > maxFileBytes) {
      renameSync(this.file, `${this.file}.1`)
      // Rotation overwrote the oldest entries, so drop the cache.
      this.#persisted = null
      for (const [id, { isSecret }] of this.#newEntries) if (isSecret !== true) this.#newEntries.delete(id)
    }
    // Start with a newline, in case a crash truncated the last line.
    appendFileSync(this.file, this.#hasAppended ? line : `\n${line}`, { mode: 0o600 })
    this.#hasAppended = true
    void this.#flush().catch(error => this.#reportSaveError(error))
  }

  #reportSaveError(error: unknown): void {
    // The failed write may have left a partial line.
    this.#hasAppended = false
    this.#warn(
      `Could not save the change history to ${this.file}: ${errorMessage(error)}. Recent changes can be undone only until you quit.`,
    )
  }

  /** Runs in the background, because fsync can be slow. */
  async #flush(): Promise<void> {
    const handle = await open(this.file, 'r+').catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'ENOENT') return null // The history was cleared concurrently.
      throw error
    })
    await handle?.sync().finally(() => handle.close())
  }
}

function toSearchText(entry: WriteHistoryEntry): string {
  const { title, contextName, path, message, outcome, fields } = entry
  return [title, contextName, path, message, outcome, ...fields].join('\n').toLowerCase()
}

/** Yields entries in batches, and reports damaged lines. */
async function* readEntries(file: string, warn: StorageWarner): AsyncGenerator<readonly StoredEntry[], void> {
  const text = await readFile(file, 'utf8').catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return ''
    throw error
  })
  const lines = text
    .split('\n')
    .map(line => line.trim())
    .filter(line => line !== '')
  let damagedCount = lines.length
  for (let from = 0; from < lines.length; from += batchSize) {
    const entries = lines.slice(from, from + batchSize).flatMap(parseEntry)
    damagedCount -= entries.length
    yield entries
    await new Promise(resolve => setImmediate(resolve))
  }
  if (damagedCount > 0)
    warn(
      `The change history is incomplete, because ${file} has ${pluralize(damagedCount, 'damaged line')}. The file was kept.`,
    )
}

/** The file format uses the key `noUndo` for `noUndoReason`. */
function serializeEntry(entry: WriteHistoryEntry): string {
  return `${JSON.stringify(renameKeys(entry, { noUndoReason: 'noUndo' }))}\n`
}

function parseEntry(line: string): readonly StoredEntry[] {
  const entry = tryParseJsonExact(line) as StoredEntry | undefined
  if (typeof entry?.id !== 'string' || !Array.isArray(entry.fields)) return []
  return [renameKeys(entry, { noUndo: 'noUndoReason' }) as StoredEntry]
}
