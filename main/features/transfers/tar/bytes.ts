export class CutOff extends Error {}

/** Reads arbitrary byte counts from a stream, buffering at most one chunk. */
export class ByteSource {
  readonly #chunks: AsyncIterator<Uint8Array>
  #rest: Buffer = Buffer.alloc(0)

  constructor(source: AsyncIterable<Uint8Array>) {
    this.#chunks = source[Symbol.asyncIterator]()
  }

  /** Returns null at the end of the stream. */
  async some(most: number): Promise<Buffer | null> {
    while (this.#rest.length === 0) {
      const { done, value } = await this.#chunks.next()
      if (done === true) return null
      this.#rest = Buffer.from(value.buffer, value.byteOffset, value.byteLength)
    }
    const taken = this.#rest.subarray(0, most)
    this.#rest = this.#rest.subarray(taken.length)
    return taken
  }

  /**
   * Returns null if the stream has already ended.
   * @throws UnexpectedEofError if it ends partway
   */
  async whole(size: number): Promise<Buffer | null> {
    const whole = Buffer.allocUnsafe(size)
    let length = 0
    while (length < size) {
      const part = await this.some(size - length)
      if (part === null) {
        if (length === 0) return null
        throw new CutOff()
      }
      part.copy(whole, length)
      length += part.length
    }
    return whole
  }

  part(size: number): Part {
    return new Part(this, size)
  }

  /** @throws UnexpectedEofError */
  async skip(size: number): Promise<void> {
    for await (const _ of this.part(size));
  }

  async close(): Promise<void> {
    await this.#chunks.return?.()
  }
}

/** A fixed-length section of a source that tracks how many bytes are unread. */
export class Part implements AsyncIterable<Uint8Array> {
  readonly #bytes: ByteSource
  #left: number

  constructor(bytes: ByteSource, size: number) {
    this.#bytes = bytes
    this.#left = size
  }

  get left(): number {
    return this.#left
  }

  /** @throws UnexpectedEofError */
  async *[Symbol.asyncIterator](): AsyncGenerator<Buffer> {
    while (this.#left > 0) {
      const chunk = await this.#bytes.some(this.#left)
      if (chunk === null) throw new CutOff()
      this.#left -= chunk.length
      yield chunk
    }
  }
}
