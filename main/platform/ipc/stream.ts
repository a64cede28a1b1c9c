import type { StreamSource } from '#shared/ipc/index.ts'

interface Receiver {
  next(seq: number, revision: number, value: unknown): void
  error(error: unknown): void
}

/**
 * Applies backpressure to a state stream. The latest value is sent only after the previous one is
 * acknowledged, so a slow receiver skips values instead of building a backlog.
 */
export class OpenStream {
  readonly name: string
  readonly handler: (params: unknown, notify: () => void) => StreamSource<unknown, unknown>
  readonly #params: unknown
  readonly #receiver: Receiver
  #source: StreamSource<unknown, unknown> | null = null
  #seq = 0 // The sequence number of the latest parameter update.
  #revision = 0 // Incremented for each value sent.
  #acknowledged = true
  #isDirty = true
  #pendingFlush: NodeJS.Immediate | null = null
  #closed = false

  constructor(name: string, handler: OpenStream['handler'], params: unknown, receiver: Receiver) {
    this.name = name
    this.handler = handler
    this.#params = params
    this.#receiver = receiver
  }

  /** Opens the source. Throws if the handler throws. */
  start(): void {
    this.#source = this.handler(this.#params, () => this.#markDirty())
    this.#scheduleFlush()
  }

  update(seq: number, params: unknown): void {
    this.#seq = seq
    this.#source?.update(params)
    this.#markDirty()
  }

  acknowledge(revision: number): void {
    if (revision !== this.#revision) return
    this.#acknowledged = true
    if (this.#isDirty) this.#scheduleFlush()
  }

  close(): void {
    if (this.#closed) return
    this.#closed = true
    if (this.#pendingFlush !== null) clearImmediate(this.#pendingFlush)
    this.#source?.close()
  }

  #markDirty(): void {
    this.#isDirty = true
    if (this.#acknowledged) this.#scheduleFlush()
  }

  // Defers the flush so that changes in the same tick are coalesced.
  #scheduleFlush(): void {
    if (this.#closed || this.#pendingFlush !== null) return
    this.#pendingFlush = setImmediate(() => {
      this.#pendingFlush = null
      this.#flush()
    })
  }

  #flush(): void {
    if (this.#closed || !this.#acknowledged || this.#source === null) return
    this.#isDirty = false
    try {
      const value = this.#source.nextValue()
      if (value === undefined) return
      this.#revision += 1
      this.#acknowledged = false
      this.#receiver.next(this.#seq, this.#revision, value)
    } catch (error) {
      this.#receiver.error(error)
    }
  }
}
