export class UnexpectedEofError extends Error {}

/** Reads arbitrary byte counts from a stream, buffering at most one chunk. */
export class ByteSource {
  readonly #chunks: AsyncIterator<Uint8Array>
  #buffered: Buffer = Buffer.alloc(0)

  constructor(source: AsyncIterable<Uint8Array>) {
    this.#chunks = source[Symbol.asyncIterator]()
  }

  /** Returns null at the end of the stream. */
  async readUpTo(maxBytes: number): Promise<Buffer | null> {
    while (this.#buffered.length === 0) {
      const { done, value } = await this.#chunks.next()
      if (done === true) return null
      this.#buffered = Buffer.from(value.buffer, value.byteOffset, value.byteLength)
    }
    const chunk = this.#buffered.subarray(0, maxBytes)
    this.#buffered = this.#buffered.subarray(chunk.length)
    return chunk
  }

  /**
   * Returns null if the stream has already ended.
   * @throws UnexpectedEofError if it ends partway
   */
  async readExactly(size: number): Promise<Buffer | null> {
    const buffer = Buffer.allocUnsafe(size)
    let length = 0
    while (length < size) {
      const part = await this.readUpTo(size - length)
      if (part === null) {
        if (length === 0) return null
        throw new UnexpectedEofError()
      }
      part.copy(buffer, length)
      length += part.length
    }
    return buffer
  }

  /** @throws UnexpectedEofError */
  async skip(size: number): Promise<void> {
    for await (const _ of new ByteSection(this, size));
  }

  async close(): Promise<void> {
    await this.#chunks.return?.()
  }
}

/** A fixed-length section of a source that tracks how many bytes are unread. */
export class ByteSection implements AsyncIterable<Uint8Array> {
  readonly #source: ByteSource
  #remaining: number

  constructor(source: ByteSource, size: number) {
    this.#source = source
    this.#remaining = size
  }

  get remaining(): number {
    return this.#remaining
  }

  /** @throws UnexpectedEofError */
  async *[Symbol.asyncIterator](): AsyncGenerator<Buffer> {
    while (this.#remaining > 0) {
      const chunk = await this.#source.readUpTo(this.#remaining)
      if (chunk === null) throw new UnexpectedEofError()
      this.#remaining -= chunk.length
      yield chunk
    }
  }
}
