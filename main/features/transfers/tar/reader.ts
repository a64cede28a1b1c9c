import { isUtf8 } from 'node:buffer'
import { blockBytes, paddingAfter } from './blocks.ts'
import { ByteSection, ByteSource } from './bytes.ts'
import { isEmptyBlock, readHeader, type TarHeader, trimAtNul } from './header.ts'

export interface TarEntry {
  readonly type: 'file' | 'folder' | 'symlink' | 'hardlink' | 'other'
  /** Untrusted: may be absolute or contain `..`. */
  readonly path: string
  /** The link target. */
  readonly target: string
  readonly mode: number
  readonly size: number
  /** Milliseconds since the epoch. */
  readonly mtimeMs: number
  /** Why the entry cannot be extracted, or empty. */
  readonly problem: string
  /** Readable only until the next entry is requested. Throws if the archive is truncated. */
  readonly content: AsyncIterable<Uint8Array>
}

/** A `corrupt` item reports an invalid header. Reading resumes at the next valid one. */
export type TarItem = TarEntry | { readonly type: 'corrupt' }

/** Longer than any OS allows. A PAX header contains little more than two paths. */
const maxNameBytes = 64 * 1024
const maxPaxBytes = 1024 * 1024
/** GNU tar normally pads archives to a multiple of 10 KB. */
const maxPaddingBytes = 1024 * 1024

/** Values from the GNU long name and PAX headers that precede an entry. */
interface ExtendedHeaders {
  readonly name?: Buffer
  readonly target?: Buffer
  readonly pax?: ReadonlyMap<string, Buffer>
  readonly problem?: string
}

/** Streams tar entries, buffering at most one header and one chunk. */
export class TarReader {
  readonly #bytes: ByteSource
  #hasEndMarker = false

  constructor(source: AsyncIterable<Uint8Array>) {
    this.#bytes = new ByteSource(source)
  }

  /** Whether the end-of-archive marker was read. */
  get hasEndMarker(): boolean {
    return this.#hasEndMarker
  }

  /** @throws UnexpectedEofError if the source ends in the middle of an entry */
  async *items(): AsyncGenerator<TarItem> {
    let extended: ExtendedHeaders = {}
    let isResyncing = false
    let emptyBlocks = 0
    try {
      for (;;) {
        const block = await this.#bytes.readExactly(blockBytes)
        if (block === null) {
          this.#hasEndMarker = emptyBlocks >= 2
          return
        }
        emptyBlocks = isEmptyBlock(block) ? emptyBlocks + 1 : 0
        if (emptyBlocks > 0) {
          // Within corrupt data, zero blocks mark the end only if nothing follows them.
          if (isResyncing) continue
          this.#hasEndMarker = true
          await this.#drain()
          return
        }
        const header = readHeader(block)
        if (header === null) {
          if (!isResyncing) yield { type: 'corrupt' }
          isResyncing = true
          continue
        }
        isResyncing = false
        const updated = await this.#readExtendedHeader(header, extended)
        if (updated !== null) extended = updated
        else {
          yield* this.#readEntry(header, extended)
          extended = {}
        }
      }
    } finally {
      await this.#bytes.close()
    }
  }

  /** Reads a GNU long name (`L`), long link (`K`) or PAX (`x`, `g`) header. Returns null for other types. */
  async #readExtendedHeader(
    { type, size }: TarHeader,
    current: ExtendedHeaders,
  ): Promise<ExtendedHeaders | null> {
    if (!['L', 'K', 'x', 'g'].includes(type)) return null
    const maxBytes = type === 'x' ? maxPaxBytes : maxNameBytes
    const content = type !== 'g' && size <= maxBytes ? await this.#bytes.readExactly(size) : null
    if (content === null) await this.#bytes.skip(size)
    await this.#bytes.skip(paddingAfter(size))
    // Ignore global PAX headers.
    if (type === 'g') return current
    if (content === null) return { ...current, problem: `The tar header is too large (${size} bytes).` }
    if (type === 'L') return { ...current, name: trimAtNul(content) }
    if (type === 'K') return { ...current, target: trimAtNul(content) }
    const pax = readPax(content)
    return pax === null ? { ...current, problem: 'The tar header is corrupt.' } : { ...current, pax }
  }

  async *#readEntry(header: TarHeader, extended: ExtendedHeaders): AsyncGenerator<TarEntry> {
    const size = hasContent(header.type) ? resolveSize(extended.pax, header.size) : 0
    const content = new ByteSection(this.#bytes, size ?? 0)
    yield toEntry(header, extended, size, content)
    await this.#bytes.skip(content.remaining + paddingAfter(size ?? 0))
  }

  async #drain(): Promise<void> {
    for (let drained = 0; drained < maxPaddingBytes; ) {
      const part = await this.#bytes.readUpTo(maxPaddingBytes)
      if (part === null) return
      drained += part.length
    }
  }
}

function toEntry(
  header: TarHeader,
  { name, target, pax, problem }: ExtendedHeaders,
  size: number | null,
  content: AsyncIterable<Uint8Array>,
): TarEntry {
  const path = pax?.get('path') ?? name ?? header.name
  const link = pax?.get('linkpath') ?? target ?? header.linkTarget
  const problems = [
    problem,
    size === null && 'The tar header has an invalid size.',
    !isUtf8(path) && 'The file name is not valid UTF-8.',
    !isUtf8(link) && 'The link target is not valid UTF-8.',
    isSparse(header.type, pax) && 'Sparse files are not supported.',
  ]
  return {
    type: typesByFlag[header.type] ?? 'other',
    path: path.toString('utf8'),
    target: link.toString('utf8'),
    mode: header.mode & 0o7777,
    size: size ?? 0,
    mtimeMs: header.modifiedAt,
    problem: problems.find(message => typeof message === 'string') || '',
    content,
  }
}

const typesByFlag: Readonly<Record<string, TarEntry['type']>> = {
  '0': 'file',
  '7': 'file',
  '1': 'hardlink',
  '2': 'symlink',
  '5': 'folder',
  // A GNU sparse file. It is unsupported, so its content is skipped.
  S: 'file',
}

/** Links, folders, devices and pipes have no content, regardless of the size field. */
function hasContent(type: string): boolean {
  return !/[1-6]/.test(type)
}

/** Returns null if the PAX size is invalid. */
function resolveSize(pax: ReadonlyMap<string, Buffer> | undefined, size: number): number | null {
  const paxSize = pax?.get('size')?.toString('latin1')
  if (paxSize === undefined) return size
  return /^\d{1,15}$/.test(paxSize) ? Number(paxSize) : null
}

function isSparse(type: string, pax: ReadonlyMap<string, Buffer> | undefined): boolean {
  return type === 'S' || [...(pax?.keys() ?? [])].some(key => key.startsWith('GNU.sparse.'))
}

/** Parses `<length> <key>=<value>\n` records, or returns null if malformed. Source: POSIX.1-2017, pax. */
export function readPax(bytes: Buffer): ReadonlyMap<string, Buffer> | null {
  const records = new Map<string, Buffer>()
  for (let offset = 0; offset < bytes.length; ) {
    const space = bytes.indexOf(0x20, offset)
    const digits = bytes.toString('latin1', offset, space < 0 ? offset : space)
    const end = /^\d{1,9}$/.test(digits) ? offset + Number(digits) : 0
    const equals = bytes.indexOf(0x3d, space)
    if (end > bytes.length || equals < 0 || equals >= end || bytes[end - 1] !== 0x0a) return null
    records.set(bytes.toString('latin1', space + 1, equals), bytes.subarray(equals + 1, end - 1))
    offset = end
  }
  return records
}
