import { raceWithAbort } from '#main/cluster/session/index.ts'

/** A first-in, first-out counting semaphore. */
export class Semaphore {
  #permits: number
  readonly #waiters: (() => void)[] = []

  constructor(count: number) {
    this.#permits = count
  }

  /**
   * Resolves with a function that releases the permit.
   * @throws AbortError if aborted while waiting
   */
  async acquire(signal: AbortSignal): Promise<() => void> {
    signal.throwIfAborted()
    if (this.#permits > 0) this.#permits--
    else await this.#waitForPermit(signal)
    let isHeld = true
    return () => {
      if (isHeld) this.#release()
      isHeld = false
    }
  }

  async #waitForPermit(signal: AbortSignal): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>()
    this.#waiters.push(resolve)
    try {
      await raceWithAbort(promise, signal)
    } catch (error) {
      const index = this.#waiters.indexOf(resolve)
      if (index >= 0) this.#waiters.splice(index, 1)
      else this.#release()
      throw error
    }
  }

  #release(): void {
    const next = this.#waiters.shift()
    if (next === undefined) this.#permits++
    else next()
  }
}
