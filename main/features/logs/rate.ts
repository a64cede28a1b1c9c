const bucketMs = 100
const bucketCount = 10

/** Counts lines over a sliding one-second window. */
export class LineRate {
  readonly #counts = new Uint32Array(bucketCount)
  #currentBucket = 0

  /** @param now the value of `clock.elapsed()` */
  add(count: number, now: number): void {
    this.#advance(now)
    const index = this.#currentBucket % bucketCount
    this.#counts[index] = (this.#counts[index] ?? 0) + count
  }

  perSecond(now: number): number {
    this.#advance(now)
    return this.#counts.reduce((sum, count) => sum + count, 0)
  }

  #advance(now: number): void {
    const bucket = Math.floor(now / bucketMs)
    for (let next = Math.max(this.#currentBucket + 1, bucket - bucketCount + 1); next <= bucket; next++)
      this.#counts[next % bucketCount] = 0
    this.#currentBucket = Math.max(this.#currentBucket, bucket)
  }
}
