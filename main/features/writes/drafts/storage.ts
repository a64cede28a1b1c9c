import { mkdir, readdir, readFile, rm, stat } from 'node:fs/promises'
import { join } from 'node:path'
import writeFileAtomic from 'write-file-atomic'
import type { DraftChoices, DraftSummary } from '#shared/ipc/index.ts'
import { type KubeObject, parseJsonExact, renameKeys } from '#shared/kube/index.ts'
import type { FileEncoding } from '#shared/manifest/encoding.ts'
import type { FieldDigest } from '../runs/outcome.ts'
import type { PlannedRequest } from '../types.ts'

/** The data needed to determine the outcome of an in-flight request after a crash. */
export interface PendingRequest {
  readonly request: Pick<PlannedRequest, 'ref' | 'kind' | 'title' | 'method' | 'path' | 'query' | 'dryRun'>
  /** The object's identity and managedFields before the write. */
  readonly before: KubeObject | null
  /** Digests of the fields that the request changes. */
  readonly fieldDigests?: readonly FieldDigest[]
}

/** A draft without its current text. Field names are the file format, except as mapped below. */
export interface DraftMetadata extends Omit<DraftSummary, 'changedAt' | 'isOnDisk'> {
  /** The text before any edits. */
  readonly originalText: string
  readonly choices?: DraftChoices | undefined
  readonly notes?: readonly string[] | undefined
  /** Set if the draft was opened from a single file. */
  readonly source?: { readonly name: string; readonly encoding: FileEncoding } | undefined
  /** The object that the draft was opened from or last rebased on, without managedFields. */
  readonly base: KubeObject | null
  readonly pending: readonly PendingRequest[]
}

export interface StoredDraft extends DraftMetadata {
  readonly text: string
  readonly changedAt: number
}

const idLength = 36
const toStoredKeys = { originalText: 'opened', fieldDigests: 'marks', hasBom: 'hasMark' }
const fromStoredKeys = { opened: 'originalText', marks: 'fieldDigests', hasMark: 'hasBom' }

type NestedMetadata = {
  readonly source?: { encoding: object } | undefined
  readonly pending?: readonly object[]
}

/** Renames the draft's own keys, but none inside the Kubernetes objects that it contains. */
function renameMetadataKeys(metadata: NestedMetadata, names: Record<string, string>): object {
  const { source, pending = [] } = metadata
  return {
    ...renameKeys(metadata, names),
    ...(source && { source: { ...source, encoding: renameKeys(source.encoding, names) } }),
    pending: pending.map(request => renameKeys(request, names)),
  }
}

/** Stores each draft as two files: the frequently saved text, and JSON metadata. */
export class DraftStorage {
  readonly #folder: string

  constructor(folder: string) {
    this.#folder = folder
  }

  async saveText(id: string, text: string): Promise<void> {
    await mkdir(this.#folder, { recursive: true, mode: 0o700 })
    await writeFileAtomic(join(this.#folder, `${id}.txt`), text, { mode: 0o600 })
  }

  async saveMetadata(metadata: DraftMetadata): Promise<void> {
    await mkdir(this.#folder, { recursive: true, mode: 0o700 })
    const json = JSON.stringify(renameMetadataKeys(metadata, toStoredKeys))
    await writeFileAtomic(join(this.#folder, `${metadata.id}.json`), json, { mode: 0o600 })
  }

  async remove(id: string): Promise<void> {
    for (const extension of ['json', 'txt'])
      await rm(join(this.#folder, `${id}.${extension}`), { force: true })
  }

  /**
   * Deletes all drafts except those to keep, including their partial and temporary files.
   * @throws on file system errors
   */
  async removeAll(shouldKeep: (id: string) => boolean): Promise<void> {
    const names = await readdir(this.#folder).catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'ENOENT') return [] // No draft has been saved yet.
      throw error
    })
    for (const name of names)
      if (!shouldKeep(name.slice(0, idLength))) await rm(join(this.#folder, name), { force: true })
  }

  /** Returns the drafts in no particular order, skipping unreadable ones. */
  async readAll(): Promise<readonly StoredDraft[]> {
    const names = await readdir(this.#folder).catch(() => [])
    const drafts: StoredDraft[] = []
    for (const name of names) {
      const id = /^([0-9a-f-]{36})\.json$/.exec(name)?.[1]
      const draft = id === undefined ? null : await this.#read(id).catch(() => null)
      if (draft !== null) drafts.push(draft)
    }
    return drafts
  }

  async #read(id: string): Promise<StoredDraft> {
    const stored = parseJsonExact(await readFile(join(this.#folder, `${id}.json`), 'utf8')) as NestedMetadata
    const metadata = renameMetadataKeys(stored, fromStoredKeys) as DraftMetadata
    const file = join(this.#folder, `${id}.txt`)
    const text = await readFile(file, 'utf8').catch(() => metadata.originalText)
    const { mtimeMs } = await stat(file).catch(() => ({ mtimeMs: 0 }))
    return { ...metadata, text, changedAt: Math.floor(mtimeMs) }
  }
}
