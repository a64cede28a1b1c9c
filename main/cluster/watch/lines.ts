import { Buffer } from 'node:buffer'

/** Thrown when a line exceeds the size limit. No real watch event does, so the stream is invalid. */
export class LineTooLong extends Error {
  constructor(limit: number) {
    super(`a line is longer than ${limit} bytes`)
    this.name = 'LineTooLong'
  }
}

const newline = 0x0a

/**
 * Splits a byte stream into lines without decoding it. This keeps multi-byte characters intact across chunks
 * and lets callers skip parts of a line.
 */
export class LineSplitter {
  readonly #maxLineBytes: number
  #pending: Buffer[] = []
  #pendingLength = 0

  /** @param limit maximum bytes per line; etcd rejects objects above a few megabytes */
  constructor(limit = 64 * 1024 * 1024) {
    this.#maxLineBytes = limit
  }

  get hasPartialLine(): boolean {
    return this.#pendingLength > 0
  }

  /**
   * Yields the non-empty lines that `chunk` completes, without their newlines.
   * @throws LineTooLong
   */
  *push(chunk: Uint8Array): Generator<Buffer> {
    const bytes = Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength)
    let start = 0
    for (let end = bytes.indexOf(newline); end >= 0; end = bytes.indexOf(newline, start)) {
      const line = this.#completeLine(bytes.subarray(start, end))
      start = end + 1
      if (line.length > 0) yield line
    }
    if (start < bytes.length) this.#append(bytes.subarray(start))
  }

  /** Removes and returns the bytes after the last newline. */
  flush(): Buffer {
    return this.#completeLine(Buffer.alloc(0))
  }

  #append(part: Buffer): void {
    this.#pendingLength += part.length
    if (this.#pendingLength > this.#maxLineBytes) throw new LineTooLong(this.#maxLineBytes)
    this.#pending.push(part)
  }

  #completeLine(lastPart: Buffer): Buffer {
    if (this.#pendingLength === 0) return lastPart
    const line = Buffer.concat([...this.#pending, lastPart])
    this.#pending = []
    this.#pendingLength = 0
    return line
  }
}
