/**
 * Lists an archive's files from its headers, because tar-stream and yauzl are too slow for 500,000 files.
 * Headers are parsed in place and yielded in batches, since a promise or buffer slice per header doubles the
 * cost. Numeric offsets follow the POSIX ustar header and the zip central directory header.
 */

interface Header {
  readonly name: string
  readonly size: number
}

interface TarHeader extends Header {
  /** The offset of the entry's content. */
  readonly offset: number
  /** If false, `name` may be empty, because names are parsed only for files. */
  readonly isFile: boolean
}

/** Reads a stream at increasing offsets. */
export class SequentialReader {
  buffer: Buffer = Buffer.alloc(0)
  /** The offset of `buffer` in the stream. */
  start = 0
  readonly #chunks: AsyncIterator<Buffer> | Iterator<Buffer>

  constructor(chunks: AsyncIterator<Buffer> | Iterator<Buffer>) {
    this.#chunks = chunks
  }

  isBuffered(offset: number, length: number): boolean {
    return offset + length <= this.start + this.buffer.length
  }

  /** Buffers the given range. Returns false if the stream ends first. */
  async load(offset: number, length: number): Promise<boolean> {
    while (!this.isBuffered(offset, length)) {
      const next = await this.#chunks.next()
      if (next.done === true) return false
      const remaining = this.buffer.subarray(Math.max(0, offset - this.start))
      this.start += this.buffer.length - remaining.length
      this.buffer = remaining.length === 0 ? next.value : Buffer.concat([remaining, next.value])
    }
    return true
  }

  async *range(offset: number, length: number): AsyncGenerator<Buffer> {
    for (let position = offset; position < offset + length && (await this.load(position, 1)); ) {
      const chunk = this.buffer.subarray(position - this.start, offset + length - this.start)
      position += chunk.length
      yield chunk
    }
  }
}

/** Yields tar headers until the first invalid block. Read entry content before the next batch. */
export async function* readTarHeaders(reader: SequentialReader): AsyncGenerator<readonly TarHeader[]> {
  const batch: TarHeader[] = []
  let extendedHeader: { readonly name?: string | undefined; readonly size?: string | undefined } | undefined
  for (let offset = 512; ; offset += 512) {
    if (!reader.isBuffered(offset - 512, 512)) {
      yield batch.splice(0)
      if (!(await reader.load(offset - 512, 512))) return
    }
    const { buffer } = reader
    const headerOffset = offset - 512 - reader.start
    const size = Number(extendedHeader?.size ?? parseTarSize(buffer, headerOffset + 124))
    if (buffer.readUIntBE(headerOffset + 257, 5) !== tarMagic || !(size >= 0)) break
    const typeFlag = String.fromCharCode(buffer[headerOffset + 156] || 0x30)
    const name = typeFlag === '0' ? (extendedHeader?.name ?? parseTarName(buffer, headerOffset)) : ''
    extendedHeader = undefined
    batch.push({ name, size, offset, isFile: typeFlag === '0' && !name.endsWith('/') })
    // A GNU long name (`L`) or a PAX header (`x`) applies to the next entry.
    if (typeFlag === 'L' || typeFlag === 'x') {
      if (size > 65_536) break
      if (!reader.isBuffered(offset, size)) {
        yield batch.splice(0)
        if (!(await reader.load(offset, size))) return
      }
      const text = readCString(reader.buffer, offset - reader.start, size)
      if (typeFlag === 'L') extendedHeader = { name: text }
      else if (/ (?:path|size)=/.test(text))
        extendedHeader = {
          name: /^\d+ path=(.*)/m.exec(text)?.[1],
          size: /^\d+ size=(\d+)$/m.exec(text)?.[1],
        }
    }
    offset += Math.ceil(size / 512) * 512
  }
  yield batch
}

const tarMagic = Buffer.from('ustar').readUIntBE(0, 5)

function parseTarName(bytes: Buffer, headerOffset: number): string {
  const prefix = bytes[headerOffset + 262] === 0 ? readCString(bytes, headerOffset + 345, 155) : ''
  return (prefix && `${prefix}/`) + readCString(bytes, headerOffset, 100)
}

/** Parses a size field: padded octal text, or binary for 8 GB and more. Returns NaN if invalid. */
function parseTarSize(bytes: Buffer, start: number): number {
  if (bytes[start] === 0x80 && bytes.readUIntBE(start, 6) === 0x8000_0000_0000)
    return bytes.readUIntBE(start + 6, 6)
  let size = 0
  for (let offset = start; offset < start + 12 && bytes[offset]; offset++) {
    const digit = (bytes[offset] ?? 0) - 0x30
    if (digit >= 0 && digit < 8) size = size * 8 + digit
    else if (bytes[offset] !== 0x20) return Number.NaN
  }
  return size
}

/** The fixed fields, then a name and extra fields of up to 64 KB each. */
const maxZipHeaderBytes = 46 + 2 * 0xffff

/** Yields the unencrypted files of the central directory at which `reader` starts. */
export async function* readZipHeaders(reader: SequentialReader): AsyncGenerator<readonly Header[]> {
  const batch: Header[] = []
  let hasMore = true
  for (let offset = 0; ; ) {
    if (hasMore && !reader.isBuffered(offset, maxZipHeaderBytes))
      hasMore = await reader.load(offset, maxZipHeaderBytes)
    const { buffer } = reader
    const headerOffset = offset - reader.start
    if (!reader.isBuffered(offset, 46) || buffer.readUInt32LE(headerOffset) !== 0x02014b50) break
    const nameEnd = headerOffset + 46 + buffer.readUInt16LE(headerOffset + 28)
    const end = nameEnd + buffer.readUInt16LE(headerOffset + 30)
    offset += end - headerOffset + buffer.readUInt16LE(headerOffset + 32)
    const name = buffer.toString('utf8', headerOffset + 46, nameEnd)
    let size = buffer.readUInt32LE(headerOffset + 24)
    if (size === 0xffffffff) size = parseZip64Size(buffer, nameEnd, end) ?? size
    if (!name.endsWith('/') && (buffer.readUInt16LE(headerOffset + 8) & 1) === 0) batch.push({ name, size })
    if (batch.length === 256) yield batch.splice(0)
  }
  yield batch
}

/** Reads a size of 4 GB or more from the Zip64 extra field (ID 1). */
function parseZip64Size(bytes: Buffer, start: number, end: number): number | undefined {
  for (let offset = start; offset + 12 <= end; offset += 4 + bytes.readUInt16LE(offset + 2))
    if (bytes.readUInt16LE(offset) === 1)
      return bytes.readUInt32LE(offset + 4) + bytes.readUInt32LE(offset + 8) * 2 ** 32
  return undefined
}

function readCString(bytes: Buffer, start: number, maxLength: number): string {
  let end = start
  while (end < start + maxLength && bytes[end]) end++
  return end === start ? '' : bytes.toString('latin1', start, end)
}
