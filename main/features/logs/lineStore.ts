import { bisect } from '#shared/async/index.ts'
import type { LogNotice } from '#shared/ipc/index.ts'
import { Block, blockBytes } from './block.ts'
import { detectLevelCode } from './decodeLine.ts'

export interface StoreLimits {
  readonly bytes: number
  readonly lines: number
}

const defaultStoreLimits: StoreLimits = { bytes: 64 * 1024 * 1024, lines: 500_000 }

/** Longer lines are truncated. */
export const maxLineBytes = 1024 * 1024

type NoticeContent = Pick<LogNotice, 'source' | 'text' | 'tone'>

/** Source ID for notices that apply to all sources. */
const allSourcesId = 0xffffffff

/**
 * A bounded buffer of log lines and notices (such as a container restart) in arrival order. When full,
 * it evicts the oldest block. Each entry has a sequence number that is never reused.
 */
export class LineStore {
  readonly #limits: StoreLimits
  /** Oldest first. */
  readonly #blocks: Block[] = []
  #lineCount = 0
  #bytes = 0
  #firstSeq = 0
  readonly levelCounts = new Uint32Array(8)
  readonly #notices = new Map<number, NoticeContent>()
  /** Keyed by sequence number. */
  readonly #truncatedBytes = new Map<number, number>()
  droppedLines = 0
  /** Includes evicted lines. */
  totalLines = 0

  constructor(limits: StoreLimits = defaultStoreLimits) {
    this.#limits = limits
  }

  /** Sequence number of the oldest buffered entry. */
  get firstSeq(): number {
    return this.#firstSeq
  }

  /** Sequence number of the next entry. */
  get endSeq(): number {
    return this.#blocks.at(-1)?.endSeq ?? this.#firstSeq
  }

  get lineCount(): number {
    return this.#lineCount
  }

  get bytes(): number {
    return this.#bytes
  }

  /**
   * @param bytes the line, including its timestamp; it is copied
   * @param prefixLength length of the timestamp and the space after it
   */
  addLine(source: number, bytes: Uint8Array, prefixLength: number, truncatedBytes = 0): void {
    const block = this.#getWritableBlock(bytes.length)
    if (truncatedBytes > 0) this.#truncatedBytes.set(block.endSeq, truncatedBytes)
    const levelCode = detectLevelCode(bytes, prefixLength)
    block.addLine(source, bytes, prefixLength, levelCode)
    this.levelCounts[levelCode] = (this.levelCounts[levelCode] ?? 0) + 1
    this.#lineCount++
    this.totalLines++
    if (this.#lineCount > this.#limits.lines) this.#evictOldest()
  }

  addNotice(notice: NoticeContent): void {
    const block = this.#getWritableBlock(0)
    this.#notices.set(block.endSeq, notice)
    block.addNotice(notice.source ?? allSourcesId)
  }

  /** Returns null if the entry is not a notice or has been evicted. */
  noticeAt(seq: number): NoticeContent | null {
    return this.#notices.get(seq) ?? null
  }

  truncatedBytesAt(seq: number): number {
    return this.#truncatedBytes.get(seq) ?? 0
  }

  /** Returns the block that contains a buffered entry. */
  blockAt(seq: number): Block {
    const nextIndex = bisect(this.#blocks.length, index => (this.#blocks[index]?.firstSeq ?? 0) > seq)
    const block = this.#blocks[Math.max(0, nextIndex - 1)]
    if (block === undefined) throw new RangeError(`no entry ${seq}`)
    return block
  }

  /** The returned blocks stay readable even if they are evicted later. */
  snapshot(): StoreSnapshot {
    const { firstSeq, endSeq, droppedLines } = this
    return { blocks: [...this.#blocks], firstSeq, endSeq, droppedLines }
  }

  #getWritableBlock(length: number): Block {
    const last = this.#blocks.at(-1)
    if (last?.hasRoom(length) === true) return last
    if (last !== undefined) {
      this.#bytes -= last.sizeBytes
      last.seal()
      this.#bytes += last.sizeBytes
    }
    const block = new Block(this.endSeq, Math.max(length, blockBytes))
    this.#bytes += block.sizeBytes
    this.#blocks.push(block)
    while (this.#bytes > this.#limits.bytes && this.#blocks.length > 1) this.#evictOldest()
    return block
  }

  #evictOldest(): void {
    const block = this.#blocks.length > 1 ? this.#blocks.shift() : undefined
    if (block === undefined) return
    this.#bytes -= block.sizeBytes
    this.#lineCount -= block.lineCount
    this.droppedLines += block.lineCount
    this.#firstSeq = block.endSeq
    for (const [levelCode, count] of block.levelCounts.entries())
      this.levelCounts[levelCode] = (this.levelCounts[levelCode] ?? 0) - count
    deleteKeysBelow(this.#notices, this.#firstSeq)
    deleteKeysBelow(this.#truncatedBytes, this.#firstSeq)
  }
}

export interface StoreSnapshot {
  readonly blocks: readonly Block[]
  readonly firstSeq: number
  readonly endSeq: number
  readonly droppedLines: number
}

/** Relies on the keys being inserted in ascending order. */
function deleteKeysBelow(map: Map<number, unknown>, minSeq: number): void {
  for (const seq of map.keys()) {
    if (seq >= minSeq) return
    map.delete(seq)
  }
}
