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
  #state: StreamSource<unknown, unknown> | null = null
  #seq = 0 // The sequence number of the latest parameter update.
  #revision = 0 // Incremented for each value sent.
  #acknowledged = true
  #isDirty = true
  #scheduled: NodeJS.Immediate | null = null
  #closed = false

  constructor(name: string, handler: OpenStream['handler'], params: unknown, receiver: Receiver) {
    this.name = name
    this.handler = handler
    this.#params = params
    this.#receiver = receiver
  }

  /** Opens the source. Throws if the handler throws. */
  start(): void {
    this.#state = this.handler(this.#params, () => this.#markDirty())
    this.#schedule()
  }

  update(seq: number, params: unknown): void {
    this.#seq = seq
    this.#state?.update(params)
    this.#markDirty()
  }

  acknowledge(revision: number): void {
    if (revision !== this.#revision) return
    this.#acknowledged = true
    if (this.#isDirty) this.#schedule()
  }

  close(): void {
    if (this.#closed) return
    this.#closed = true
    if (this.#scheduled !== null) clearImmediate(this.#scheduled)
    this.#state?.close()
  }

  #markDirty(): void {
    this.#isDirty = true
    if (this.#acknowledged) this.#schedule()
  }

  // Defers the flush so that changes in the same tick are coalesced.
  #schedule(): void {
    if (this.#closed || this.#scheduled !== null) return
    this.#scheduled = setImmediate(() => {
      this.#scheduled = null
      this.#flush()
    })
  }

  #flush(): void {
    if (this.#closed || !this.#acknowledged || this.#state === null) return
    this.#isDirty = false
    try {
      const value = this.#state.take()
      if (value === undefined) return
      this.#revision += 1
      this.#acknowledged = false
      this.#receiver.next(this.#seq, this.#revision, value)
    } catch (error) {
      this.#receiver.error(error)
    }
  }
}
