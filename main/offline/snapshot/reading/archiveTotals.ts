import { createReadStream } from 'node:fs'
import { readTarHeaders, readZipHeaders, SequentialReader } from './archiveHeaders.ts'
import {
  DecompressionLimiter,
  decompressGzip,
  detectArchiveType,
  openZip,
  readNestedZip,
  readZipEntries,
} from './archives.ts'
import { peek } from './bytes.ts'
import { classifyFile, isHiddenEntry } from './classifyFile.ts'
import { type DiskFile, LimitExceededError } from './files.ts'
import type { Limits } from './limits.ts'
import { minArchivedLogs, parseLogPath } from './logFiles.ts'

const archiveNamePattern = /\.(?:tar|tgz|tar\.gz|zip)$/i
/** A tar has no index, so these limit how much content is read just to find its headers. */
const initialScanBytes = 256 * 2 ** 20
const scanBytesPerFile = 16 * 1024
/** yauzl is too slow to search a larger zip for nested archives. */
const maxSearchedZipEntries = 5000
/** Files of at least this size with an unknown extension may be archives, and are inspected. */
const minInspectedBytes = 2 ** 20

/** Checks the archives' headers against the limits, which is much faster than reading their files. */
export async function checkArchiveLimits(
  files: readonly DiskFile[],
  limits: Limits,
): Promise<LimitExceededError | undefined> {
  const totals = new ArchiveTotals(limits)
  for (const { path, bytes, isExplicit } of files)
    if (isExplicit || isPossibleArchive(path, bytes))
      await totals.add(streamFile(path, 0), { path, size: bytes, depth: 0 })
  return totals.error
}

interface Archive {
  readonly path?: string
  /** The stored size, which for a gzip file is the compressed size. */
  readonly size: number
  readonly depth: number
  readonly compression?: 'gzip' | 'zip'
}

/** Sums file counts and sizes from archive headers. `SnapshotFileReader` enforces the limits again. */
class ArchiveTotals {
  error: LimitExceededError | undefined
  readonly #limits: Limits
  readonly #limiter: DecompressionLimiter
  #fileCount = 0
  #bytes = 0
  #logCount = 0
  #scanBytesLeft = initialScanBytes

  constructor(limits: Limits) {
    this.#limits = limits
    // Only the compression ratio limit applies here, because `#addToTotals` checks the total.
    this.#limiter = new DecompressionLimiter({ ...limits, expandedBytes: Number.POSITIVE_INFINITY })
  }

  async add(source: AsyncGenerator<Buffer>, archive: Archive): Promise<void> {
    const { size, depth } = archive
    try {
      if (this.error !== undefined || depth > this.#limits.maxNesting) return
      const { head, bytes } = await peek(source, 512)
      const type = detectArchiveType(head, '')
      if (type === 'gzip')
        await this.add(decompressGzip(bytes, this.#limiter), { size, depth: depth + 1, compression: 'gzip' })
      else if (type === 'tar') await this.#addTar(new SequentialReader(bytes), archive)
      else if (type === 'zip') await this.#addZip(bytes, archive)
    } catch {
      // SnapshotFileReader reports damaged archives.
    } finally {
      await source.return(undefined)
    }
  }

  async #addTar(reader: SequentialReader, { size: storedSize, depth, compression }: Archive): Promise<void> {
    if (compression === 'gzip' && storedSize > this.#limits.expandedBytes) this.#addToTotals(0, storedSize)
    for await (const batch of readTarHeaders(reader))
      for (const { name, size, offset, isFile } of batch) {
        if (isFile) {
          // In an uncompressed tar, count only YAML and JSON bytes, because those are loaded into memory.
          this.#addToTotals(1, compression !== undefined || classifyFile(`/${name}`) === 'objects' ? size : 0)
          this.#scanBytesLeft += scanBytesPerFile
          if (isPossibleArchive(name, size) && !isHiddenEntry(name))
            await this.add(reader.range(offset, size), { size, depth: depth + 1 })
        }
        if (this.error !== undefined || size + 512 > this.#scanBytesLeft) return
        this.#scanBytesLeft -= size + 512
      }
    // Read past the padding, because `decompressGzip` frees its buffer only at the end of the stream.
    await reader.load(reader.start + reader.buffer.length, 65_536)
  }

  async #addZip(bytes: AsyncIterable<Buffer>, { path, size, depth, compression }: Archive): Promise<void> {
    const declaredSize = compression === 'gzip' ? undefined : size
    const zipSource = path ?? (await readNestedZip(bytes, declaredSize, this.#limits.innerZipBytes))
    const zip = await openZip(zipSource)
    const start = Number(zip.readEntryCursor)
    const centralDirectory =
      typeof zipSource === 'string' ? streamFile(zipSource, start) : [zipSource.subarray(start)].values()
    try {
      if (zip.entryCount > this.#limits.files) return this.#addToTotals(zip.entryCount, 0)
      let hasArchives = false
      for await (const batch of readZipHeaders(new SequentialReader(centralDirectory)))
        for (const { name, size } of batch) {
          this.#addToTotals(1, this.#willDecompress(name) ? size : 0)
          if (this.error !== undefined) return
          hasArchives ||= isPossibleArchive(name, size) && !isHiddenEntry(name)
        }
      if (!hasArchives || zip.entryCount > maxSearchedZipEntries) return
      for await (const { name, size, open } of readZipEntries(zip, this.#limiter))
        if (isPossibleArchive(name, size) && !isHiddenEntry(name))
          await this.add(open(), { size, depth: depth + 1, compression: 'zip' })
    } finally {
      zip.close()
      await centralDirectory.return?.(undefined)
    }
  }

  /** Whether a zip entry will be decompressed. Manifests and the first logs are, so this counts logs. */
  #willDecompress(name: string): boolean {
    const category = classifyFile(`/${name}`)
    if (category === 'other' || isHiddenEntry(name)) return false
    return category === 'objects' || (parseLogPath(name) !== null && this.#logCount++ < minArchivedLogs)
  }

  #addToTotals(files: number, bytes: number): void {
    this.#fileCount += files
    this.#bytes += bytes
    const { files: maxFiles, expandedBytes } = this.#limits
    if (this.#fileCount > maxFiles) this.error ??= tooLargeError(`${maxFiles.toLocaleString('en')} files`)
    if (this.#bytes > expandedBytes) this.error ??= tooLargeError(`${Math.round(expandedBytes / 2 ** 30)} GB`)
  }
}

function isPossibleArchive(name: string, size: number): boolean {
  const isCandidate =
    archiveNamePattern.test(name) || (size >= minInspectedBytes && classifyFile(`/${name}`) === 'other')
  return isCandidate && classifyFile(`/${name}`) !== 'log'
}

async function* streamFile(path: string, start: number): AsyncGenerator<Buffer> {
  yield* createReadStream(path, { start, highWaterMark: 256 * 1024 })
}

function tooLargeError(limit: string): LimitExceededError {
  return new LimitExceededError(
    `Skipped because the snapshot's archives contain more than ${limit}. Extract the files that you need, and open them.`,
  )
}
