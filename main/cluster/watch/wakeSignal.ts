import type { Clock } from '#shared/async/index.ts'

/** Lets a loop sleep until it is notified or a timeout expires. */
export class WakeSignal {
  readonly #clock: Clock
  readonly #waiters = new Set<() => void>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  notify(): void {
    for (const wake of this.#waiters) wake()
  }

  /** Pass `Infinity` to wait without a timeout. */
  wait(timeoutMs: number): Promise<void> {
    return new Promise(resolve => {
      const timer = Number.isFinite(timeoutMs) ? this.#clock.after(timeoutMs, () => wake()) : null
      const wake = () => {
        timer?.cancel()
        this.#waiters.delete(wake)
        resolve()
      }
      this.#waiters.add(wake)
    })
  }
}
