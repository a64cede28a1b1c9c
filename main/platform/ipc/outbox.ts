import { framesOf, type Reply } from '#shared/ipc/index.ts'

/** About 200 KB per event loop iteration. */
const burst = 3

/**
 * Sends replies, spreading large ones over several event loop iterations so that they do not block others.
 * Replies to the same call or stream stay in order.
 */
export class Outbox {
  readonly #send: (frame: string) => void
  readonly #waiting = new Map<number, Generator<string, void>[]>()
  #turn: NodeJS.Immediate | null = null

  constructor(send: (frame: string) => void) {
    this.#send = send
  }

  put(reply: Reply): void {
    const frames = framesOf(reply)
    const before = this.#waiting.get(reply.id)
    if (before !== undefined) before.push(frames)
    else if (!this.#sendSome(frames)) {
      this.#waiting.set(reply.id, [frames])
      this.#schedule()
    }
  }

  /** Discards unsent frames. */
  close(): void {
    if (this.#turn !== null) clearImmediate(this.#turn)
    this.#turn = null
    this.#waiting.clear()
  }

  #schedule(): void {
    this.#turn ??= setImmediate(() => {
      this.#turn = null
      const [next] = this.#waiting
      if (next === undefined) return
      const [id, replies] = next
      this.#waiting.delete(id)
      const [frames] = replies
      if (frames !== undefined && this.#sendSome(frames)) replies.shift()
      // Move to the back of the queue, so that large replies are sent round-robin.
      if (replies.length > 0) this.#waiting.set(id, replies)
      if (this.#waiting.size > 0) this.#schedule()
    })
  }

  /** Returns true once all frames are sent. */
  #sendSome(frames: Generator<string, void>): boolean {
    for (let count = 0; count < burst; count++) {
      const { value, done } = frames.next()
      if (done === true || value === undefined) return true
      this.#send(value)
    }
    return false
  }
}
