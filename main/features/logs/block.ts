import { Buffer } from 'node:buffer'
import { type LogLevelName, logLevels } from '#shared/ipc/index.ts'

/** Capacity of one block. */
export const maxBlockEntries = 4096
export const blockBytes = 256 * 1024
/** Per-entry overhead: end offset, source, prefix length and level code. */
export const entryOverheadBytes = 4 + 4 + 1 + 1

/** The level code reserved for notices, which Gatehouse inserts between log lines. */
export const noticeCode = 255

/** Returns 0 for no level, otherwise the 1-based index in `logLevels`. */
export function levelCode(level: LogLevelName | null): number {
  return level === null ? 0 : logLevels.indexOf(level) + 1
}

export function levelName(code: number): LogLevelName | null {
  return logLevels[code - 1] ?? null
}

/**
 * An append-only block of log entries. Lines are stored contiguously, with parallel arrays for each entry's
 * end offset, source, timestamp length and level.
 */
export class Block {
  /** Sequence number of the first entry. */
  readonly firstSeq: number
  entryCount = 0
  /** Number of entries that are lines rather than notices. */
  lineCount = 0
  readonly levelCounts = new Uint32Array(logLevels.length + 1)
  #bytes: Buffer
  #usedBytes = 0
  readonly #endOffsets = new Uint32Array(maxBlockEntries)
  readonly #sources = new Uint32Array(maxBlockEntries)
  readonly #prefixLengths = new Uint8Array(maxBlockEntries)
  readonly #codes = new Uint8Array(maxBlockEntries)

  constructor(firstSeq: number, capacity: number) {
    this.firstSeq = firstSeq
    // Avoid the Buffer pool, because a slice would keep the whole pool alive.
    this.#bytes = Buffer.allocUnsafeSlow(Math.max(capacity, blockBytes))
  }

  /** One past the last entry's sequence number. */
  get endSeq(): number {
    return this.firstSeq + this.entryCount
  }

  /** Memory usage in bytes. */
  get sizeBytes(): number {
    return this.#bytes.length + maxBlockEntries * entryOverheadBytes
  }

  hasRoom(length: number): boolean {
    return this.entryCount < maxBlockEntries && this.#usedBytes + length <= this.#bytes.length
  }

  addLine(source: number, bytes: Uint8Array, prefixLength: number, code: number): void {
    this.#bytes.set(bytes, this.#usedBytes)
    this.#usedBytes += bytes.length
    this.lineCount++
    this.levelCounts[code] = (this.levelCounts[code] ?? 0) + 1
    this.#addEntry(source, prefixLength, code)
  }

  addNotice(source: number): void {
    this.#addEntry(source, 0, noticeCode)
  }

  /** Shrinks the buffer to release unused space. */
  seal(): void {
    if (this.#usedBytes > this.#bytes.length * 0.9) return
    const bytes = Buffer.allocUnsafeSlow(this.#usedBytes)
    this.#bytes.copy(bytes, 0, 0, this.#usedBytes)
    this.#bytes = bytes
  }

  source(seq: number): number {
    return this.#sources[seq - this.firstSeq] ?? 0
  }

  levelCode(seq: number): number {
    return this.#codes[seq - this.firstSeq] ?? 0
  }

  /** Returns the line without its timestamp. */
  text(seq: number): Buffer {
    const index = seq - this.firstSeq
    const start = this.#startOffset(index) + (this.#prefixLengths[index] ?? 0)
    return this.#bytes.subarray(start, this.#endOffsets[index])
  }

  /** Returns the line's timestamp prefix, or an empty string. */
  time(seq: number): string {
    const index = seq - this.firstSeq
    const start = this.#startOffset(index)
    const length = this.#prefixLengths[index] ?? 0
    // The prefix includes a trailing space.
    return this.#bytes.toString('latin1', start, start + length).trimEnd()
  }

  #startOffset(index: number): number {
    return index === 0 ? 0 : (this.#endOffsets[index - 1] ?? 0)
  }

  #addEntry(source: number, prefixLength: number, code: number): void {
    this.#endOffsets[this.entryCount] = this.#usedBytes
    this.#sources[this.entryCount] = source
    this.#prefixLengths[this.entryCount] = prefixLength
    this.#codes[this.entryCount] = code
    this.entryCount++
  }
}
