import type { Clock } from '#shared/async/index.ts'

/** Lets a loop sleep until it is notified or a timeout expires. */
export class Bell {
  readonly #clock: Clock
  #waiting: (() => void)[] = []

  constructor(clock: Clock) {
    this.#clock = clock
  }

  ring(): void {
    const waiting = this.#waiting
    this.#waiting = []
    for (const go of waiting) go()
  }

  /** Pass `Infinity` to wait without a timeout. */
  wait(milliseconds: number): Promise<void> {
    return new Promise(resolve => {
      const timer = Number.isFinite(milliseconds) ? this.#clock.after(milliseconds, () => go()) : null
      const go = () => {
        timer?.cancel()
        this.#waiting = this.#waiting.filter(other => other !== go)
        resolve()
      }
      this.#waiting.push(go)
    })
  }
}
