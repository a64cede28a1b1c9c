/** Small enough that one message does not noticeably delay keystrokes. */
const maxChunkBytes = 16 * 1024

export interface InputProgress {
  readonly sent: number
  readonly total: number
}

export interface InputQueueOptions {
  /** Resolves when the connection has accepted the bytes. */
  readonly send: (bytes: Uint8Array<ArrayBuffer>) => Promise<unknown>
  readonly onError: (error: unknown) => void
  /** Counts bytes since the queue was last empty. */
  readonly onProgress: (progress: InputProgress) => void
}

/** Sends terminal input in order, one chunk at a time, with backpressure. */
export class InputQueue {
  readonly #options: InputQueueOptions
  readonly #encoder = new TextEncoder()
  #pending: Uint8Array[] = []
  #isSending = false
  #sentBytes = 0
  #totalBytes = 0

  constructor(options: InputQueueOptions) {
    this.#options = options
  }

  push(input: string | Uint8Array): void {
    const bytes = typeof input === 'string' ? this.#encoder.encode(input) : input
    if (bytes.length === 0) return
    this.#pending.push(bytes)
    this.#totalBytes += bytes.length
    if (!this.#isSending) void this.#drain()
  }

  /** Discards unsent input. */
  clear(): void {
    this.#pending = []
    this.#totalBytes = this.#sentBytes
  }

  async #drain(): Promise<void> {
    this.#isSending = true
    try {
      for (let chunk = this.#nextChunk(); chunk !== null; chunk = this.#nextChunk()) {
        await this.#options.send(chunk)
        this.#sentBytes += chunk.length
        this.#options.onProgress({ sent: this.#sentBytes, total: this.#totalBytes })
      }
    } catch (error) {
      this.clear()
      this.#options.onError(error)
    }
    this.#isSending = false
    this.#sentBytes = 0
    this.#totalBytes = 0
    this.#options.onProgress({ sent: 0, total: 0 })
    if (this.#pending.length > 0) void this.#drain()
  }

  /** Combines small inputs and splits large ones. */
  #nextChunk(): Uint8Array<ArrayBuffer> | null {
    const first = this.#pending.shift()
    if (first === undefined) return null
    if (first.length > maxChunkBytes) {
      this.#pending.unshift(first.subarray(maxChunkBytes))
      return new Uint8Array(first.subarray(0, maxChunkBytes))
    }
    const parts = [first]
    let size = first.length
    for (let next = this.#pending[0]; next !== undefined && size + next.length <= maxChunkBytes; ) {
      parts.push(next)
      size += next.length
      this.#pending.shift()
      next = this.#pending[0]
    }
    const chunk = new Uint8Array(size)
    let offset = 0
    for (const part of parts) {
      chunk.set(part, offset)
      offset += part.length
    }
    return chunk
  }
}
