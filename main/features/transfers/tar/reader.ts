import { blockBytes, paddingAfter } from './blocks.ts'
import { ByteSource } from './bytes.ts'
import { type Header, isEmptyBlock, readHeader } from './header.ts'
import { readPax } from './pax.ts'

export interface TarEntry {
  readonly type: 'file' | 'folder' | 'symlink' | 'hardlink' | 'other'
  /** Untrusted: may be absolute or contain `..`. */
  readonly path: string
  /** The link target. */
  readonly target: string
  readonly mode: number
  readonly size: number
  /** Milliseconds since the epoch. */
  readonly modified: number
  /** Why the entry cannot be extracted, or empty. */
  readonly problem: string
  /** Readable only until the next entry is requested. Throws if the archive is truncated. */
  readonly content: AsyncIterable<Uint8Array>
}

/** A `damage` item reports an invalid header. Reading resumes at the next valid one. */
export type TarItem = TarEntry | { readonly type: 'damage' }

/** Longer than any OS allows. A PAX header contains little more than two paths. */
const longestName = 64 * 1024
const longestPax = 1024 * 1024
/** GNU tar normally pads archives to a multiple of 10 KB. */
const longestFill = 1024 * 1024

/** Values from the GNU long name and PAX headers that precede an entry. */
interface Announced {
  readonly name?: Buffer
  readonly target?: Buffer
  readonly pax?: ReadonlyMap<string, Buffer>
  readonly problem?: string
}

/** Streams tar entries, buffering at most one header and one chunk. */
export class TarReader {
  readonly #bytes: ByteSource
  #hasEnd = false

  constructor(source: AsyncIterable<Uint8Array>) {
    this.#bytes = new ByteSource(source)
  }

  /** Whether the end-of-archive marker was read. */
  get hasEnd(): boolean {
    return this.#hasEnd
  }

  /** @throws UnexpectedEofError if the source ends in the middle of an entry */
  async *items(): AsyncGenerator<TarItem> {
    let announced: Announced = {}
    let isLost = false
    let emptyBlocks = 0
    try {
      for (;;) {
        const block = await this.#bytes.whole(blockBytes)
        if (block === null) {
          this.#hasEnd = emptyBlocks >= 2
          return
        }
        emptyBlocks = isEmptyBlock(block) ? emptyBlocks + 1 : 0
        if (emptyBlocks > 0) {
          // Within corrupt data, zero blocks mark the end only if nothing follows them.
          if (isLost) continue
          this.#hasEnd = true
          await this.#drain()
          return
        }
        const header = readHeader(block)
        if (header === null) {
          if (!isLost) yield { type: 'damage' }
          isLost = true
          continue
        }
        isLost = false
        const more = await this.#announcement(header, announced)
        if (more !== null) announced = more
        else {
          yield* this.#entry(header, announced)
          announced = {}
        }
      }
    } finally {
      await this.#bytes.close()
    }
  }

  /** Returns null if the header is a regular entry. */
  async #announcement({ type, size }: Header, known: Announced): Promise<Announced | null> {
    if (!['L', 'K', 'x', 'g'].includes(type)) return null
    const longest = type === 'x' ? longestPax : longestName
    const content = type !== 'g' && size <= longest ? await this.#bytes.whole(size) : null
    if (content === null) await this.#bytes.skip(size)
    await this.#bytes.skip(paddingAfter(size))
    // Ignore global PAX headers.
    if (type === 'g') return known
    if (content === null) return { ...known, problem: `The tar header is too large (${size} bytes).` }
    if (type === 'L') return { ...known, name: upToZero(content) }
    if (type === 'K') return { ...known, target: upToZero(content) }
    const pax = readPax(content)
    return pax === null ? { ...known, problem: 'The tar header is corrupt.' } : { ...known, pax }
  }

  async *#entry(header: Header, announced: Announced): AsyncGenerator<TarEntry> {
    const size = hasContent(header.type) ? sizeOf(announced.pax, header.size) : 0
    const content = this.#bytes.part(size ?? 0)
    yield entryOf(header, announced, size, content)
    await this.#bytes.skip(content.left + paddingAfter(size ?? 0))
  }

  async #drain(): Promise<void> {
    for (let drained = 0; drained < longestFill; ) {
      const part = await this.#bytes.some(longestFill)
      if (part === null) return
      drained += part.length
    }
  }
}

function entryOf(
  header: Header,
  { name, target, pax, problem }: Announced,
  size: number | null,
  content: AsyncIterable<Uint8Array>,
): TarEntry {
  const path = textOf(pax?.get('path') ?? name ?? header.name)
  const link = textOf(pax?.get('linkpath') ?? target ?? header.target)
  const problems = [
    problem,
    size === null && 'The tar header has an invalid size.',
    !path.isWhole && 'The file name is not valid UTF-8.',
    !link.isWhole && 'The link target is not valid UTF-8.',
    isSparse(header.type, pax) && 'Sparse files are not supported.',
  ]
  return {
    type: types[header.type] ?? 'other',
    path: path.text,
    target: link.text,
    mode: header.mode & 0o7777,
    size: size ?? 0,
    modified: header.modified,
    problem: problems.find(each => typeof each === 'string') || '',
    content,
  }
}

const types: Readonly<Record<string, TarEntry['type']>> = {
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
function sizeOf(pax: ReadonlyMap<string, Buffer> | undefined, size: number): number | null {
  const written = pax?.get('size')?.toString('latin1')
  if (written === undefined) return size
  return /^\d{1,15}$/.test(written) ? Number(written) : null
}

function isSparse(type: string, pax: ReadonlyMap<string, Buffer> | undefined): boolean {
  return type === 'S' || [...(pax?.keys() ?? [])].some(key => key.startsWith('GNU.sparse.'))
}

function upToZero(bytes: Buffer): Buffer {
  const end = bytes.indexOf(0)
  return end < 0 ? bytes : bytes.subarray(0, end)
}

const strict = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })

function textOf(bytes: Buffer): { readonly text: string; readonly isWhole: boolean } {
  try {
    return { text: strict.decode(bytes), isWhole: true }
  } catch {
    return { text: bytes.toString('utf8'), isWhole: false }
  }
}
