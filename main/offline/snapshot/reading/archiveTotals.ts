import { createReadStream } from 'node:fs'
import { ForwardReader, tarHeaders, zipHeaders } from './archiveHeaders.ts'
import { archiveType, Expansion, gunzipped, openZip, readInnerZip, zipEntries } from './archives.ts'
import { peek } from './bytes.ts'
import { type DiskFile, Refused } from './files.ts'
import { fileUse, isHiddenEntry } from './fileUse.ts'
import type { Limits } from './limits.ts'
import { logPlace, minPackedLogs } from './logFiles.ts'

const archiveName = /\.(?:tar|tgz|tar\.gz|zip)$/i
/** A tar has no index. These bound the content that is read just to reach its next header. */
const initialScanBytes = 256 * 2 ** 20
const scanBytesPerFile = 16 * 1024
/** yauzl is too slow to search a larger zip for nested archives. */
const maxSearchedZipEntries = 5000
/** From this size, a file with an unknown extension is opened to see whether it is an archive. */
const minInspectedBytes = 2 ** 20

/** Checks the archives' headers against the limits, which is much faster than reading their files. */
export async function findArchiveRefusal(
  files: readonly DiskFile[],
  limits: Limits,
): Promise<Refused | undefined> {
  const totals = new ArchiveTotals(limits)
  for (const { path, bytes, isNamed } of files)
    if (isNamed || mayBeArchive(path, bytes))
      await totals.add(readFrom(path, 0), { path, size: bytes, depth: 0 })
  return totals.refusal
}

interface Archive {
  readonly path?: string
  /** The stored size, which for a gzip file is the compressed size. */
  readonly size: number
  readonly depth: number
  readonly compression?: 'gzip' | 'zip'
}

/** `FileReader` enforces the limits on whatever this misses. */
class ArchiveTotals {
  refusal: Refused | undefined
  readonly #limits: Limits
  readonly #expansion: Expansion
  #files = 0
  #bytes = 0
  #logs = 0
  #scanBytes = initialScanBytes

  constructor(limits: Limits) {
    this.#limits = limits
    // Only the ratio applies here, because `#count` checks the total.
    this.#expansion = new Expansion({ ...limits, expandedBytes: Number.POSITIVE_INFINITY })
  }

  async add(source: AsyncGenerator<Buffer>, archive: Archive): Promise<void> {
    const { size, depth } = archive
    try {
      if (this.refusal !== undefined || depth > this.#limits.nesting) return
      const { head, bytes } = await peek(source, 512)
      const type = archiveType(head, '')
      if (type === 'gzip')
        await this.add(gunzipped(bytes, this.#expansion), { size, depth: depth + 1, compression: 'gzip' })
      else if (type === 'tar') await this.#addTar(new ForwardReader(bytes), archive)
      else if (type === 'zip') await this.#addZip(bytes, archive)
    } catch {
      // FileReader reports damaged archives.
    } finally {
      await source.return(undefined)
    }
  }

  async #addTar(reader: ForwardReader, { size: storedSize, depth, compression }: Archive): Promise<void> {
    if (compression === 'gzip' && storedSize > this.#limits.expandedBytes) this.#count(0, storedSize)
    for await (const batch of tarHeaders(reader))
      for (const { name, size, at, isFile } of batch) {
        if (isFile) {
          // An uncompressed tar may hold any amount of logs, but this much YAML or JSON would not fit in memory.
          this.#count(1, compression !== undefined || fileUse(`/${name}`) === 'objects' ? size : 0)
          this.#scanBytes += scanBytesPerFile
          if (mayBeArchive(name, size) && !isHiddenEntry(name))
            await this.add(reader.range(at, size), { size, depth: depth + 1 })
        }
        if (this.refusal !== undefined || size + 512 > this.#scanBytes) return
        this.#scanBytes -= size + 512
      }
    // Read past the padding, because `decompressGzip` frees its buffer only at the end of the stream.
    await reader.load(reader.start + reader.buffer.length, 65_536)
  }

  async #addZip(bytes: AsyncIterable<Buffer>, { path, size, depth, compression }: Archive): Promise<void> {
    const declared = compression === 'gzip' ? undefined : size
    const from = path ?? (await readInnerZip(bytes, declared, this.#limits.innerZipBytes))
    const zip = await openZip(from)
    const start = Number(zip.readEntryCursor)
    const directory = typeof from === 'string' ? readFrom(from, start) : [from.subarray(start)].values()
    try {
      if (zip.entryCount > this.#limits.files) return this.#count(zip.entryCount, 0)
      let hasArchives = false
      for await (const batch of zipHeaders(new ForwardReader(directory)))
        for (const { name, size } of batch) {
          this.#count(1, this.#isExpanded(name) ? size : 0)
          if (this.refusal !== undefined) return
          hasArchives ||= mayBeArchive(name, size) && !isHiddenEntry(name)
        }
      if (!hasArchives || zip.entryCount > maxSearchedZipEntries) return
      for await (const { name, size, open } of zipEntries(zip, this.#expansion))
        if (mayBeArchive(name, size) && !isHiddenEntry(name))
          await this.add(open(), { size, depth: depth + 1, compression: 'zip' })
    } finally {
      zip.close()
      await directory.return?.(undefined)
    }
  }

  /** Other files of a zip are skipped without being decompressed. */
  #isExpanded(name: string): boolean {
    const use = fileUse(`/${name}`)
    if (use === 'other' || isHiddenEntry(name)) return false
    return use === 'objects' || (logPlace(name) !== null && this.#logs++ < minPackedLogs)
  }

  #count(files: number, bytes: number): void {
    this.#files += files
    this.#bytes += bytes
    const { files: maxFiles, expandedBytes } = this.#limits
    if (this.#files > maxFiles) this.refusal ??= tooLarge(`${maxFiles.toLocaleString('en')} files`)
    if (this.#bytes > expandedBytes) this.refusal ??= tooLarge(`${Math.round(expandedBytes / 2 ** 30)} GB`)
  }
}

function mayBeArchive(name: string, size: number): boolean {
  const isCandidate = archiveName.test(name) || (size >= minInspectedBytes && fileUse(`/${name}`) === 'other')
  return isCandidate && fileUse(`/${name}`) !== 'log'
}

async function* readFrom(path: string, start: number): AsyncGenerator<Buffer> {
  yield* createReadStream(path, { start, highWaterMark: 256 * 1024 })
}

function tooLarge(amount: string): Refused {
  return new Refused(
    `Skipped because the snapshot's archives contain more than ${amount}. Extract the files that you need, and open them.`,
  )
}
