import type { Clock } from '#shared/async/index.ts'

/** Lets a loop sleep until it is notified or a timeout expires. */
export class WakeSignal {
  readonly #clock: Clock
  #waiters: (() => void)[] = []

  constructor(clock: Clock) {
    this.#clock = clock
  }

  notify(): void {
    const waiters = this.#waiters
    this.#waiters = []
    for (const wake of waiters) wake()
  }

  /** Pass `Infinity` to wait without a timeout. */
  wait(timeoutMs: number): Promise<void> {
    return new Promise(resolve => {
      const timer = Number.isFinite(timeoutMs) ? this.#clock.after(timeoutMs, () => wake()) : null
      const wake = () => {
        timer?.cancel()
        this.#waiters = this.#waiters.filter(other => other !== wake)
        resolve()
      }
      this.#waiters.push(wake)
    })
  }
}
