const bucketCount = 5

/** Measures events per second over a five-second window. */
export class RateMeter {
  readonly #counts = new Array<number>(bucketCount).fill(0)
  #currentSecond = 0

  /** @param now monotonic time in milliseconds, from `Clock.elapsed` */
  record(now: number): void {
    this.#advance(now)
    const index = this.#currentSecond % bucketCount
    this.#counts[index] = (this.#counts[index] ?? 0) + 1
  }

  /** Rounds up, so a single event in the window gives a rate of 1. */
  perSecond(now: number): number {
    this.#advance(now)
    // Count only the elapsed part of the current second.
    const seconds = bucketCount - 1 + (now % 1000) / 1000
    return Math.ceil(this.#counts.reduce((sum, count) => sum + count, 0) / seconds)
  }

  #advance(now: number): void {
    const second = Math.floor(now / 1000)
    const expiredCount = Math.min(Math.max(second - this.#currentSecond, 0), bucketCount)
    for (let step = 1; step <= expiredCount; step++)
      this.#counts[(second - expiredCount + step) % bucketCount] = 0
    this.#currentSecond = Math.max(second, this.#currentSecond)
  }
}
