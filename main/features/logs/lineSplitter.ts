import { Buffer } from 'node:buffer'

const newline = 0x0a

/** Splits a byte stream into lines, truncating those that exceed the limit. */
export class LineSplitter {
  readonly #maxBytes: number
  /** The incomplete line from earlier chunks. */
  #parts: Buffer[] = []
  #length = 0
  #truncatedBytes = 0

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes
  }

  /** @param onLine receives each line without its newline */
  push(chunk: Uint8Array, onLine: (line: Buffer, truncatedBytes: number) => void): void {
    const bytes = Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength)
    let from = 0
    for (let end = bytes.indexOf(newline); end >= 0; end = bytes.indexOf(newline, from)) {
      if (this.#length === 0 && end - from <= this.#maxBytes) onLine(bytes.subarray(from, end), 0)
      else {
        this.#append(bytes.subarray(from, end))
        this.flush(onLine)
      }
      from = end + 1
    }
    if (from < bytes.length) this.#append(bytes.subarray(from))
  }

  /** Emits the incomplete last line, if any. */
  flush(onLine: (line: Buffer, truncatedBytes: number) => void): void {
    if (this.#length === 0) return
    const [first = Buffer.alloc(0)] = this.#parts
    const line = this.#parts.length === 1 ? first : Buffer.concat(this.#parts)
    const truncatedBytes = this.#truncatedBytes
    this.#parts = []
    this.#length = 0
    this.#truncatedBytes = 0
    onLine(line, truncatedBytes)
  }

  #append(bytes: Buffer): void {
    const available = this.#maxBytes - this.#length
    if (bytes.length > available) {
      this.#truncatedBytes += bytes.length - Math.max(0, available)
      if (available > 0) this.#parts.push(bytes.subarray(0, available))
      this.#length = this.#maxBytes
    } else {
      this.#parts.push(bytes)
      this.#length += bytes.length
    }
  }
}
