import type { LineTime } from './timestamps.ts'

/** Each hash takes eight bytes. */
const maxHashesPerSecond = 500_000
const initialCapacity = 256

interface Bucket {
  readonly second: number
  hashes: Float64Array
  count: number
}

/**
 * Deduplicates lines after a reconnect, using hashes of the last two seconds of lines. The API server
 * truncates `sinceTime` to whole seconds, and stdout and stderr can be slightly out of order, so a reconnect
 * requests one extra second. Identical lines are matched by count.
 */
export class SeenLines {
  #currentBucket: Bucket | null = null
  #previousBucket: Bucket | null = null
  /** Counts of the lines expected to repeat, by hash. Null if none are expected. */
  #expectedRepeats: Map<number, number> | null = null
  #lastHash = 0
  /** Timestamp of the first line. Resuming can return older lines, which are dropped. */
  #firstTime: LineTime | null = null
  #isContiguous = true
  /** Whether any line has been received since the container last started. */
  #hasLinesSinceStart = false
  /** Explains why deduplication is unreliable, or empty. */
  #warning = ''

  /** The `sinceTime` to resume from, in epoch seconds. Null until a timestamped line arrives. */
  get resumeFromSeconds(): number | null {
    return this.#currentBucket === null || !this.#hasLinesSinceStart ? null : this.#currentBucket.second - 1
  }

  /**
   * Called when the container restarts. Hashes are kept, in case the new run's first lines were already read
   * as part of the previous run.
   */
  onRestart(): void {
    this.#hasLinesSinceStart = false
    this.#firstTime = null
    this.#isContiguous = true
  }

  /** Prepares to drop the lines that the next request repeats. */
  resume(): void {
    if (this.#currentBucket === null) return
    const expected = new Map<number, number>()
    for (const bucket of [this.#previousBucket, this.#currentBucket]) {
      if (bucket === null || bucket.second < this.#currentBucket.second - 1) continue
      for (let index = 0; index < bucket.count; index++) {
        const hash = bucket.hashes[index] ?? 0
        expected.set(hash, (expected.get(hash) ?? 0) + 1)
      }
    }
    this.#expectedRepeats = expected
    this.#isContiguous = !this.#hasLinesSinceStart
  }

  /**
   * Records and classifies a line.
   * @returns `repeat` for a duplicate or a line older than the first; `gap` if a new line arrives before the
   * last known line has repeated, so lines may be missing
   */
  add(line: Uint8Array, time: LineTime): 'new' | 'repeat' | 'gap' {
    const hash = hashBytes(line)
    if (this.#expectedRepeats !== null) {
      const count = this.#expectedRepeats.get(hash) ?? 0
      if (count > 0) {
        if (count === 1) this.#expectedRepeats.delete(hash)
        else this.#expectedRepeats.set(hash, count - 1)
        if (hash === this.#lastHash) this.#isContiguous = true
        this.#hasLinesSinceStart = true
        if (this.#expectedRepeats.size === 0) this.#expectedRepeats = null
        return 'repeat'
      }
      if (this.#firstTime !== null && isBefore(time, this.#firstTime)) return 'repeat'
    }
    const isGap = !this.#isContiguous
    this.#isContiguous = true
    const hasTimestamp = time.prefixLength > 0
    if (hasTimestamp) {
      this.#firstTime ??= time
      this.#hasLinesSinceStart = true
      this.#storeHash(hash, time.second)
    }
    return isGap ? 'gap' : 'new'
  }

  /** Whether the last known line has not been repeated since `resume`. */
  get hasGap(): boolean {
    return !this.#isContiguous
  }

  takeWarning(): string {
    const warning = this.#warning
    this.#warning = ''
    return warning
  }

  #storeHash(hash: number, second: number): void {
    const bucket = this.#getBucket(second)
    this.#lastHash = hash
    if (bucket.count >= maxHashesPerSecond) {
      this.#warning =
        'Log lines arrive too fast to detect duplicates. Some lines may repeat after reconnecting.'
      return
    }
    if (bucket.count === bucket.hashes.length) {
      const hashes = new Float64Array(bucket.count * 2)
      hashes.set(bucket.hashes)
      bucket.hashes = hashes
    }
    bucket.hashes[bucket.count++] = hash
  }

  #getBucket(second: number): Bucket {
    const current = this.#currentBucket
    if (current?.second === second) return current
    // stdout and stderr can be slightly out of order.
    if (current !== null && second === current.second - 1) {
      if (this.#previousBucket?.second !== second) this.#previousBucket = createBucket(second)
      return this.#previousBucket
    }
    if (current !== null && second < current.second)
      this.#warning = `The node's clock moved back by ${current.second - second} s. Some lines may repeat after reconnecting.`
    this.#previousBucket = current
    this.#currentBucket = createBucket(second)
    return this.#currentBucket
  }
}

function isBefore(a: LineTime, b: LineTime): boolean {
  if (a.prefixLength === 0) return false
  return a.second < b.second || (a.second === b.second && a.nanosecond < b.nanosecond)
}

function createBucket(second: number): Bucket {
  return { second, hashes: new Float64Array(initialCapacity), count: 0 }
}

/** 53 bits of two FNV-1a hashes with different primes. */
function hashBytes(bytes: Uint8Array): number {
  let a = 0x811c9dc5
  let b = 0x9e3779b9
  for (let index = 0; index < bytes.length; index++) {
    const byte = bytes[index] ?? 0
    a = Math.imul(a ^ byte, 0x01000193)
    b = Math.imul(b ^ byte, 0x85ebca6b)
  }
  return (a >>> 0) * 0x200000 + (b >>> 11)
}
