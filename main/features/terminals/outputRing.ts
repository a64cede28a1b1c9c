import type { Clock } from '#shared/async/index.ts'
import type { StreamSource, TerminalOutput } from '#shared/ipc/index.ts'

const initialCapacity = 64 * 1024
const maxChunkBytes = 64 * 1024
/** Infrequent readers, such as hidden tabs, get larger chunks so that they do not slow down writers. */
const slowReaderChunkBytes = 512 * 1024
const slowReaderThresholdMs = 500
/** A reader that is idle for this long stops blocking writers, since its tab may be frozen. */
const readerTimeoutMs = 5000

interface Reader {
  offset: number
  /** A value of `clock.elapsed()`. */
  lastReadAt: number
  wasEnded: boolean
  readonly notify: () => void
}

/** A ring buffer of recent terminal output, addressed by absolute stream offsets. */
export class OutputRing {
  readonly #clock: Clock
  readonly #capacity: number
  readonly #readers = new Set<Reader>()
  #buffer: Buffer = Buffer.alloc(0)
  /** Total bytes written. */
  #end = 0
  #isEnded = false
  #readerProgress = Promise.withResolvers<void>()

  /** @param capacity in bytes */
  constructor(clock: Clock, capacity: number) {
    this.#clock = clock
    this.#capacity = capacity
  }

  get end(): number {
    return this.#end
  }

  /** Offset of the oldest buffered byte. */
  get #start(): number {
    return Math.max(0, this.#end - this.#buffer.byteLength)
  }

  /** Appends output. Waits for active readers to consume any bytes that it would overwrite. */
  async push(bytes: Uint8Array): Promise<void> {
    const chunkBytes = Math.min(maxChunkBytes, this.#capacity)
    for (let offset = 0; offset < bytes.byteLength; offset += chunkBytes) {
      const chunk = bytes.subarray(offset, offset + chunkBytes)
      while (this.#wouldOverrunReader(chunk.byteLength)) await this.#waitForReader()
      this.#write(chunk)
    }
  }

  /** Notifies readers that the output has ended or resumed. */
  setEnded(isEnded: boolean): void {
    this.#isEnded = isEnded
    this.#notifyReaders()
  }

  /** Removes all readers and unblocks writers. */
  close(): void {
    this.#readers.clear()
    this.#isEnded = true
    this.#wakeWriters()
  }

  /** @param from offset of the first byte to read */
  openReader(from: number, notify: () => void): StreamSource<unknown, TerminalOutput> {
    const reader: Reader = {
      offset: Math.min(from, this.#end),
      lastReadAt: this.#clock.elapsed(),
      wasEnded: false,
      notify,
    }
    this.#readers.add(reader)
    return {
      nextValue: () => this.#readNext(reader),
      update: () => undefined,
      close: () => {
        this.#readers.delete(reader)
        this.#wakeWriters()
      },
    }
  }

  #readNext(reader: Reader): TerminalOutput | undefined {
    const now = this.#clock.elapsed()
    const maxBytes = now - reader.lastReadAt > slowReaderThresholdMs ? slowReaderChunkBytes : maxChunkBytes
    reader.lastReadAt = now
    const from = Math.max(reader.offset, this.#start)
    const skipped = from - reader.offset
    const bytes = this.#copy(from, Math.min(this.#end, from + maxBytes))
    reader.offset = from + bytes.byteLength
    const isEnded = this.#isEnded && reader.offset === this.#end
    const hasUpdate = bytes.byteLength > 0 || skipped > 0 || isEnded !== reader.wasEnded
    reader.wasEnded = isEnded
    if (reader.offset < this.#end) reader.notify()
    this.#wakeWriters()
    return hasUpdate ? { from, bytes, skipped, isEnded } : undefined
  }

  #wouldOverrunReader(length: number): boolean {
    const now = this.#clock.elapsed()
    return [...this.#readers].some(
      ({ offset, lastReadAt }) =>
        this.#end + length - offset > this.#capacity && now - lastReadAt < readerTimeoutMs,
    )
  }

  async #waitForReader(): Promise<void> {
    const timeout = Promise.withResolvers<void>()
    const timer = this.#clock.after(readerTimeoutMs, timeout.resolve)
    await Promise.race([this.#readerProgress.promise, timeout.promise])
    timer.cancel()
  }

  /** Wakes all writers. There are two without a TTY: stdout and stderr. */
  #wakeWriters(): void {
    this.#readerProgress.resolve()
    this.#readerProgress = Promise.withResolvers()
  }

  #write(bytes: Uint8Array): void {
    this.#ensureCapacity(bytes.byteLength)
    const size = this.#buffer.byteLength
    const position = this.#end % size
    const headLength = Math.min(bytes.byteLength, size - position)
    this.#buffer.set(bytes.subarray(0, headLength), position)
    this.#buffer.set(bytes.subarray(headLength), 0)
    this.#end += bytes.byteLength
    this.#notifyReaders()
  }

  /** Grow on demand, because most terminals produce little output. */
  #ensureCapacity(length: number): void {
    const required = this.#end + length
    const size = this.#buffer.byteLength
    if (required <= size || size >= this.#capacity) return
    let newSize = Math.max(size, initialCapacity)
    while (newSize < required && newSize < this.#capacity) newSize *= 2
    const buffer = Buffer.alloc(Math.min(newSize, this.#capacity))
    // The buffer has not wrapped yet, so a plain copy preserves offsets.
    this.#buffer.copy(buffer)
    this.#buffer = buffer
  }

  #copy(from: number, to: number): Uint8Array {
    const bytes = new Uint8Array(to - from)
    const size = this.#buffer.byteLength
    if (bytes.byteLength === 0) return bytes
    const position = from % size
    const head = this.#buffer.subarray(position, Math.min(size, position + bytes.byteLength))
    bytes.set(head)
    bytes.set(this.#buffer.subarray(0, bytes.byteLength - head.byteLength), head.byteLength)
    return bytes
  }

  #notifyReaders(): void {
    for (const { notify } of this.#readers) notify()
  }
}
