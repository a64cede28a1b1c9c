import { existsSync } from 'node:fs'
import { readdir, readFile, rm, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { z } from 'zod'
import type { StorageWarner } from '#main/platform/files/damagedData.ts'
import { saveFile } from '#main/platform/files/saveFile.ts'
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

/** Also matches the temporary files of a draft, which start with a dot. */
const idPattern = /^\.?([0-9a-f-]{36})/
/** The fields without which a draft cannot be listed or opened. */
const requiredFields = z.object({
  id: z.string(),
  context: z.string(),
  title: z.string(),
  originalText: z.string(),
  ref: z.object({ resource: z.object({}), name: z.string() }).nullable(),
})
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
  readonly #warn: StorageWarner

  constructor(folder: string, warn: StorageWarner) {
    this.#warn = warn
    this.#folder = folder
  }

  async saveText(id: string, text: string): Promise<void> {
    await saveFile(join(this.#folder, `${id}.txt`), text)
  }

  async saveMetadata(metadata: DraftMetadata): Promise<void> {
    const json = JSON.stringify(renameMetadataKeys(metadata, toStoredKeys))
    await saveFile(join(this.#folder, `${metadata.id}.json`), json)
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
      if (!shouldKeep(idPattern.exec(name)?.[1] ?? '')) await rm(join(this.#folder, name), { force: true })
  }

  /** Returns the drafts in no particular order, and reports those that cannot be read. */
  async readAll(): Promise<readonly StoredDraft[]> {
    const names = await readdir(this.#folder).catch((error: NodeJS.ErrnoException) => {
      if (existsSync(this.#folder))
        this.#warn(`Could not read the drafts in ${this.#folder} (${error.code}).`)
      return []
    })
    const drafts: StoredDraft[] = []
    for (const name of names) {
      const id = /^([0-9a-f-]{36})\.json$/.exec(name)?.[1]
      if (id === undefined) continue
      try {
        drafts.push(await this.#read(id))
      } catch {
        const file = join(this.#folder, name)
        // Another process may have just discarded the draft.
        if (existsSync(file))
          this.#warn(
            `The draft ${file} is damaged. Its files were kept. Copy its text from ${id}.txt, then delete both files.`,
          )
      }
    }
    return drafts
  }

  async #read(id: string): Promise<StoredDraft> {
    const stored = parseJsonExact(await readFile(join(this.#folder, `${id}.json`), 'utf8')) as NestedMetadata
    const metadata = renameMetadataKeys(stored, fromStoredKeys) as DraftMetadata
    requiredFields.parse(metadata)
    const file = join(this.#folder, `${id}.txt`)
    const text = existsSync(file) ? await readFile(file, 'utf8') : metadata.originalText
    const { mtimeMs } = await stat(file).catch(() => ({ mtimeMs: 0 }))
    return { ...metadata, text, changedAt: Math.floor(mtimeMs) }
  }
}
