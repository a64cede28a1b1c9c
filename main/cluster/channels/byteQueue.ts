/** `push` blocks while more than this many bytes are buffered. */
const highWaterMark = 256 * 1024
const maxUnreadBytes = 64 * 1024

/** A single-writer, single-reader byte queue with backpressure. */
export class ByteQueue implements AsyncIterable<Uint8Array> {
  readonly #chunks: Uint8Array[] = []
  readonly #canDropUnread: boolean
  #bufferedBytes = 0
  #hasReader = false
  #isEnded = false
  #changed = Promise.withResolvers<void>()

  /** @param canDropUnread until a reader attaches, keep only the last 64 KiB and never block the writer */
  constructor(canDropUnread = false) {
    this.#canDropUnread = canDropUnread
  }

  /** Enqueues the bytes immediately and resolves when there is room for more. */
  async push(bytes: Uint8Array): Promise<void> {
    if (this.#isEnded || bytes.byteLength === 0) return
    this.#chunks.push(bytes)
    this.#bufferedBytes += bytes.byteLength
    this.#notify()
    if (this.#canDropUnread && !this.#hasReader) this.#dropOldest()
    while (this.#bufferedBytes > highWaterMark && !this.#isEnded) await this.#changed.promise
  }

  /** Buffered bytes can still be read. */
  end(): void {
    this.#isEnded = true
    this.#notify()
  }

  /** Ends the queue and drops buffered bytes. */
  discard(): void {
    this.#chunks.length = 0
    this.end()
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Uint8Array> {
    this.#hasReader = true
    for (;;) {
      const next = this.#chunks.shift()
      if (next !== undefined) {
        this.#bufferedBytes -= next.byteLength
        this.#notify()
        yield next
      } else if (this.#isEnded) {
        return
      } else {
        await this.#changed.promise
      }
    }
  }

  #dropOldest(): void {
    while (this.#bufferedBytes > maxUnreadBytes) {
      const [first] = this.#chunks
      if (first === undefined) return
      const excess = this.#bufferedBytes - maxUnreadBytes
      const dropped = Math.min(excess, first.byteLength)
      if (dropped === first.byteLength) this.#chunks.shift()
      else this.#chunks[0] = first.subarray(dropped)
      this.#bufferedBytes -= dropped
    }
  }

  #notify(): void {
    this.#changed.resolve()
    this.#changed = Promise.withResolvers()
  }
}
