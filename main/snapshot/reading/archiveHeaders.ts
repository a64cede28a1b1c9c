/** Lists the files of an archive from its headers; tar-stream and yauzl are too slow for 500,000 files. */
import { parseExtraFields } from 'yauzl'

interface Header {
  readonly name: string
  readonly size: number
}

/** Reads a stream at increasing offsets. */
export class ForwardReader {
  readonly #chunks: AsyncIterator<Buffer> | Iterator<Buffer>
  #buffer: Buffer = Buffer.alloc(0)
  #start = 0

  constructor(chunks: AsyncIterator<Buffer> | Iterator<Buffer>) {
    this.#chunks = chunks
  }

  /** Returns fewer bytes at the end of the stream. */
  async read(at: number, length: number): Promise<Buffer> {
    while (at + length > this.#start + this.#buffer.length) {
      const next = await this.#chunks.next()
      if (next.done === true) break
      const kept = this.#buffer.subarray(Math.max(0, at - this.#start))
      this.#start += this.#buffer.length - kept.length
      this.#buffer = kept.length === 0 ? next.value : Buffer.concat([kept, next.value])
    }
    return this.#buffer.subarray(at - this.#start, at - this.#start + length)
  }

  async *range(at: number, length: number): AsyncGenerator<Buffer> {
    for (let done = 0; done < length; done += 65_536) {
      const chunk = await this.read(at + done, Math.min(65_536, length - done))
      if (chunk.length === 0) return
      yield chunk
    }
  }
}

/** Yields every entry with the offset of its content. Ends at the first block that is not a header. */
export async function* tarHeaders(
  reader: ForwardReader,
): AsyncGenerator<Header & { readonly at: number; readonly isFile: boolean }> {
  let extended: { readonly name?: string | undefined; readonly size?: string | undefined } = {}
  for (let at = 512; ; at += 512) {
    const header = await reader.read(at - 512, 512)
    if (header.length < 512 || textAt(header, 257, 5) !== 'ustar') return
    // Sizes from 8 GB are binary numbers, or are in the extended header before this one.
    const isBinary = header.readUIntBE(124, 6) === 0x8000_0000_0000
    const ownSize = isBinary ? header.readUIntBE(130, 6) : Number.parseInt(textAt(header, 124, 12), 8)
    const size = Number(extended.size ?? ownSize)
    if (!(size >= 0)) return
    const type = textAt(header, 156, 1) || '0'
    const prefix = header[262] === 0 ? textAt(header, 345, 155) : ''
    const name = extended.name ?? (prefix && `${prefix}/`) + textAt(header, 0, 100)
    extended = {}
    yield { name, size, at, isFile: type === '0' && !name.endsWith('/') }
    if (type === 'L' || type === 'x') {
      if (size > 65_536) return
      const text = textAt(await reader.read(at, size), 0, size)
      extended =
        type === 'L'
          ? { name: text }
          : { name: /^\d+ path=(.*)/m.exec(text)?.[1], size: /^\d+ size=(\d+)$/m.exec(text)?.[1] }
    }
    at += Math.ceil(size / 512) * 512
  }
}

/** Yields the unencrypted files of the central directory at which `reader` starts. */
export async function* zipHeaders(reader: ForwardReader): AsyncGenerator<Header> {
  for (let at = 0; ; ) {
    const header = await reader.read(at, 46)
    if (header.length < 46 || header.readUInt32LE(0) !== 0x02014b50) return
    const nameLength = header.readUInt16LE(28)
    const rest = await reader.read(at + 46, nameLength + header.readUInt16LE(30))
    at += 46 + rest.length + header.readUInt16LE(32)
    const name = rest.toString('utf8', 0, nameLength)
    let size = header.readUInt32LE(24)
    // Sizes from 4 GB are in the zip64 field.
    if (size === 0xffffffff) {
      const zip64 = parseExtraFields(rest.subarray(nameLength)).find(({ id }) => id === 1)
      size = Number(zip64?.data.readBigUInt64LE(0) ?? size)
    }
    if (!name.endsWith('/') && (header.readUInt16LE(8) & 1) === 0) yield { name, size }
  }
}

function textAt(bytes: Buffer, start: number, maxLength: number): string {
  let end = start
  while (end < start + maxLength && bytes[end]) end++
  return end === start ? '' : bytes.toString('latin1', start, end)
}
