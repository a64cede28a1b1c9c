import { encodeFrames, type Reply } from '#shared/ipc/index.ts'

/** About 200 KB per event loop iteration. */
const framesPerTick = 3

/**
 * Sends replies, spreading large ones over several event loop iterations so that they do not block others.
 * Replies to the same call or stream stay in order.
 */
export class Outbox {
  readonly #send: (frame: string) => void
  readonly #pending = new Map<number, Generator<string, void>[]>()
  #immediate: NodeJS.Immediate | null = null

  constructor(send: (frame: string) => void) {
    this.#send = send
  }

  enqueue(reply: Reply): void {
    const frames = encodeFrames(reply)
    const queued = this.#pending.get(reply.id)
    if (queued !== undefined) queued.push(frames)
    else if (!this.#sendBatch(frames)) {
      this.#pending.set(reply.id, [frames])
      this.#schedule()
    }
  }

  /** Discards unsent frames. */
  close(): void {
    if (this.#immediate !== null) clearImmediate(this.#immediate)
    this.#immediate = null
    this.#pending.clear()
  }

  #schedule(): void {
    this.#immediate ??= setImmediate(() => {
      this.#immediate = null
      const [next] = this.#pending
      if (next === undefined) return
      const [id, replies] = next
      this.#pending.delete(id)
      const [frames] = replies
      if (frames !== undefined && this.#sendBatch(frames)) replies.shift()
      // Move to the back of the queue, so that large replies are sent round-robin.
      if (replies.length > 0) this.#pending.set(id, replies)
      if (this.#pending.size > 0) this.#schedule()
    })
  }

  /** Returns true once all frames are sent. */
  #sendBatch(frames: Generator<string, void>): boolean {
    for (let count = 0; count < framesPerTick; count++) {
      const { value, done } = frames.next()
      if (done === true || value === undefined) return true
      this.#send(value)
    }
    return false
  }
}
