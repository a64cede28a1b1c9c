import { buffer } from 'node:stream/consumers'
import { promisify } from 'node:util'
import { gzip } from 'node:zlib'
import { pack } from 'tar-stream'
import { writeNewFile } from '#main/platform/files/newFile.ts'
import { appError } from '#shared/errors/index.ts'
import type { BundlePreview } from '#shared/ipc/index.ts'
import type { BundleEntry } from './bundleContent.ts'

interface PreparedBundle {
  readonly id: number
  readonly entries: readonly BundleEntry[]
  readonly fileName: string
}

/** Keeps the prepared bundle in memory, so that the saved file matches the preview exactly. */
export class SupportBundles {
  readonly #folder: string
  readonly #now: () => number
  readonly #collect: (hideNames: boolean) => readonly BundleEntry[]
  #prepared: PreparedBundle | null = null
  #lastId = 0

  /**
   * @param folder the suggested output folder
   * @param collect builds the redacted files
   */
  constructor(folder: string, now: () => number, collect: (hideNames: boolean) => readonly BundleEntry[]) {
    this.#folder = folder
    this.#now = now
    this.#collect = collect
  }

  prepare(hideNames: boolean): BundlePreview {
    const entries = this.#collect(hideNames)
    const timestamp = new Date(this.#now())
      .toISOString()
      .slice(0, 19)
      .replaceAll(/[-:]/g, '')
      .replace('T', '-')
    const prepared = { id: ++this.#lastId, entries, fileName: `gatehouse-support-${timestamp}.tar.gz` }
    this.#prepared = prepared
    return {
      id: prepared.id,
      files: entries.map(({ name, description, text }) => ({
        name,
        description,
        bytes: Buffer.byteLength(text),
      })),
      hideNames,
      folder: this.#folder,
      fileName: prepared.fileName,
    }
  }

  /** @throws AppError `gone` if a newer bundle has replaced this one, or the file does not exist */
  getFileText(id: number, name: string): string {
    const entry = this.#getPrepared(id).entries.find(file => file.name === name)
    if (entry === undefined) throw appError('gone', `The support bundle has no file named ${name}.`)
    return entry.text
  }

  /**
   * @returns the path of the file, which is readable only by its owner
   * @throws AppError `gone` if the bundle was replaced, or `badConfig` if the folder is not writable
   */
  async write(id: number, folder: string): Promise<string> {
    const { entries, fileName } = this.#getPrepared(id)
    const bytes = await createArchive(entries, fileName.replace(/\.tar\.gz$/, ''), new Date(this.#now()))
    return writeNewFile({ folder, name: fileName, content: bytes, description: 'The support bundle' })
  }

  #getPrepared(id: number): PreparedBundle {
    if (this.#prepared?.id === id) return this.#prepared
    throw appError('gone', 'This support bundle has expired. Create it again.')
  }
}

async function createArchive(
  entries: readonly BundleEntry[],
  folder: string,
  mtime: Date,
): Promise<Uint8Array> {
  const tar = pack()
  for (const { name, text } of entries) tar.entry({ name: `${folder}/${name}`, mode: 0o600, mtime }, text)
  tar.finalize()
  return promisify(gzip)(await buffer(tar as AsyncIterable<Uint8Array>))
}
