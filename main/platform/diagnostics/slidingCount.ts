/** Counts events over a sliding window of equal buckets. Times are values of `clock.elapsed()`. */
export class SlidingCount {
  readonly #bucketMs: number
  readonly #counts: Uint32Array
  #currentBucket = 0

  constructor({ bucketMs, bucketCount }: { readonly bucketMs: number; readonly bucketCount: number }) {
    this.#bucketMs = bucketMs
    this.#counts = new Uint32Array(bucketCount)
  }

  add(count: number, now: number): void {
    this.#advance(now)
    const index = this.#currentBucket % this.#counts.length
    this.#counts[index] = (this.#counts[index] ?? 0) + count
  }

  total(now: number): number {
    this.#advance(now)
    return this.#counts.reduce((sum, count) => sum + count, 0)
  }

  #advance(now: number): void {
    const { length } = this.#counts
    const bucket = Math.floor(now / this.#bucketMs)
    for (let next = Math.max(this.#currentBucket + 1, bucket - length + 1); next <= bucket; next++)
      this.#counts[next % length] = 0
    this.#currentBucket = Math.max(this.#currentBucket, bucket)
  }
}
