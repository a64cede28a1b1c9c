import { Readable } from 'node:stream'
import { createGunzip } from 'node:zlib'
import crc32 from 'crc-32'
import { extract } from 'tar-stream'
import yauzl, { type Entry, type ZipFile } from 'yauzl'
import { asBuffer } from './bytes.ts'
import { LimitExceededError } from './files.ts'
import type { Limits } from './limits.ts'

/** A file in an archive. Its name is only displayed and is never used as a path to write to. */
export interface ArchiveEntry {
  readonly name: string
  readonly size: number
  readonly bytes: AsyncIterable<Uint8Array>
}

/** Enforces decompression limits across all archives in a snapshot. */
export class DecompressionLimiter {
  readonly #limits: Limits
  #totalBytes = 0
  #bytesOverRatio = 0

  constructor(limits: Limits) {
    this.#limits = limits
  }

  /**
   * @param getRatio returns the compression ratio after the given number of decompressed bytes
   * @throws LimitExceededError
   */
  async *track(
    source: AsyncIterable<Uint8Array>,
    getRatio: (outputBytes: number) => number,
  ): AsyncGenerator<Buffer> {
    const { ratio: maxRatio, ratioAllowanceBytes, expandedBytes: maxBytes } = this.#limits
    let outputBytes = 0
    for await (const chunk of source) {
      outputBytes += chunk.length
      this.#totalBytes += chunk.length
      const isOverRatio = getRatio(outputBytes) > maxRatio
      if (isOverRatio) this.#bytesOverRatio += chunk.length
      if (isOverRatio && this.#bytesOverRatio > ratioAllowanceBytes)
        throw new LimitExceededError(
          `The archive expands to more than ${maxRatio} times its size. The rest was skipped. Extract it first.`,
        )
      if (this.#totalBytes > maxBytes)
        throw new LimitExceededError(
          `The archives contain more than ${Math.round(maxBytes / 2 ** 30)} GB. The rest was skipped.`,
        )
      yield asBuffer(chunk)
    }
  }
}

export function detectArchiveType(head: Buffer, name: string): 'gzip' | 'zip' | 'tar' | null {
  if (head[0] === 0x1f && head[1] === 0x8b) return 'gzip'
  if (['PK\x03\x04', 'PK\x05\x06'].includes(head.toString('latin1', 0, 4))) return 'zip'
  const isTar = head.toString('latin1', 257, 262) === 'ustar' || (/\.tar$/i.test(name) && head.length >= 512)
  return isTar ? 'tar' : null
}

/** Decompresses a gzip stream. If it is truncated or corrupt, yields the valid part and then throws. */
export async function* decompressGzip(
  source: AsyncIterable<Uint8Array>,
  limiter: DecompressionLimiter,
): AsyncGenerator<Buffer> {
  const input = Readable.from(source, { objectMode: false })
  const gunzip = createGunzip({ chunkSize: 256 * 1024 })
  input.on('error', error => gunzip.destroy(error))
  input.pipe(gunzip)
  try {
    yield* limiter.track(gunzip, outputBytes => outputBytes / gunzip.bytesWritten)
  } finally {
    input.destroy()
    gunzip.destroy()
    // Release zlib's output buffer, which Node would keep until a full GC. This is safe only after the stream
    // has ended, because zlib writes to the buffer from another thread.
    if (gunzip.readableEnded && gunzip.writableFinished) Reflect.set(gunzip, '_outBuffer', null)
  }
}

const tarBlockBytes = 512

/** Yields the files in a tar. Advancing discards any unread content of the current entry. */
export async function* readTarEntries(source: AsyncIterable<Uint8Array>): AsyncGenerator<ArchiveEntry> {
  const extractor = extract()
  let trailingZeros = 0
  const input = Readable.from(source, { objectMode: false })
  input.on('data', (chunk: Buffer) => {
    const lastNonZero = chunk.findLastIndex(
      (byte, index) => byte !== 0 || index < chunk.length - tarBlockBytes,
    )
    trailingZeros = chunk.length - 1 - lastNonZero + (lastNonZero < 0 ? trailingZeros : 0)
  })
  input.on('error', error => extractor.destroy(error))
  input.pipe(extractor)
  try {
    for await (const entry of extractor) {
      const { name, type, size = 0 } = entry.header
      // Expose an iterator without `return`, because destroying the entry's stream would stall the whole
      // archive.
      const chunks = (entry as AsyncIterable<Uint8Array>)[Symbol.asyncIterator]()
      if (type === 'file' || type === 'contiguous-file')
        yield { name, size, bytes: { [Symbol.asyncIterator]: () => ({ next: () => chunks.next() }) } }
      while ((await chunks.next()).done !== true);
    }
    // tar-stream accepts an archive that is truncated between two files.
    if (trailingZeros < tarBlockBytes)
      throw new Error('the archive is truncated, because it has no end marker')
  } finally {
    input.destroy()
    extractor.destroy()
  }
}

const zipOptions = { autoClose: false, decodeStrings: false, validateEntrySizes: true } as const

/** Opens a zip from a path or buffer. Rejects if it is not a valid zip. */
export function openZip(source: string | Buffer): Promise<ZipFile> {
  return typeof source === 'string'
    ? yauzl.openPromise(source, zipOptions)
    : yauzl.fromBufferPromise(source, zipOptions)
}

/**
 * Buffers a nested zip. If its size is unknown, uses half the limit, because an oversized zip is then
 * detected only after it fills the buffer.
 */
export async function readNestedZip(
  source: AsyncIterable<Buffer>,
  declaredSize: number | undefined,
  maxBytes: number,
): Promise<Buffer> {
  const limit = declaredSize === undefined ? maxBytes / 2 : maxBytes
  const tooLargeError = (): LimitExceededError =>
    new LimitExceededError(
      `A zip file inside another archive is limited to ${Math.round(limit / 2 ** 20)} MB. Extract it first.`,
    )
  if ((declaredSize ?? 0) > limit) throw tooLargeError()
  // Pages that are never written use no memory.
  const zip = Buffer.allocUnsafeSlow(declaredSize ?? Math.floor(limit))
  let size = 0
  for await (const chunk of source) {
    if (size + chunk.length > zip.length) throw tooLargeError()
    size += chunk.copy(zip, size)
  }
  return zip.subarray(0, size)
}

export interface ZipEntry {
  readonly name: string
  readonly size: number
  readonly compressedBytes: number
  readonly isEncrypted: boolean
  /** Only stored (0) and deflated (8) files can be opened. */
  readonly hasSupportedCompression: boolean
  open(): AsyncGenerator<Buffer>
}

/** Yields the files in a zip, then closes it. */
export async function* readZipEntries(zip: ZipFile, limiter: DecompressionLimiter): AsyncGenerator<ZipEntry> {
  try {
    for await (const entry of zip.eachEntry()) {
      // Decode names here, because yauzl's decoding rejects paths that escape the archive root.
      const name = (entry.fileName as unknown as Buffer).toString('utf8')
      if (name.endsWith('/')) continue
      yield {
        name,
        size: entry.uncompressedSize,
        compressedBytes: entry.compressedSize,
        isEncrypted: (entry.generalPurposeBitFlag & 1) !== 0,
        hasSupportedCompression: [0, 8].includes(entry.compressionMethod),
        open: () =>
          limiter.track(readEntryContent(zip, entry), () => entry.uncompressedSize / entry.compressedSize),
      }
    }
  } finally {
    zip.close()
  }
}

async function* readEntryContent(zip: ZipFile, entry: Entry): AsyncGenerator<Uint8Array> {
  const stream = await zip.openReadStreamPromise(entry)
  // yauzl does not verify checksums, and Node 20.12 has no `zlib.crc32`.
  let checksum = 0
  for await (const chunk of stream as AsyncIterable<Uint8Array>) {
    checksum = crc32.buf(chunk, checksum)
    yield chunk
  }
  if (checksum >>> 0 !== entry.crc32)
    throw new Error('the data is corrupt, because its checksum does not match')
}
