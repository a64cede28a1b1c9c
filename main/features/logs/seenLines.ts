import type { LineTime } from './times.ts'

/** Each hash takes eight bytes. */
const mostRemembered = 500_000
const firstRoom = 256

interface Second {
  readonly second: number
  hashes: Float64Array
  count: number
}

/**
 * Deduplicates lines after a reconnect, using hashes of the last two seconds of lines. The API server
 * truncates `sinceTime` to whole seconds, and stdout and stderr can be slightly out of order, so the follower
 * re-requests one extra second. Identical lines are matched by count.
 */
export class SeenLines {
  #last: Second | null = null
  #before: Second | null = null
  /** Counts of the lines expected to repeat, by hash. Null if none are expected. */
  #expected: Map<number, number> | null = null
  #lastHash = 0
  /** Timestamp of the first line. Resuming can return older lines, which are dropped. */
  #first: LineTime | null = null
  #isLastMet = true
  /** Whether a line of the current run has been received. */
  #isInRun = false
  /** Explains why deduplication is unreliable, or empty. */
  #doubt = ''

  /** The `sinceTime` to resume from, in epoch seconds. Null until a timestamped line arrives. */
  get resumeFrom(): number | null {
    return this.#last === null || !this.#isInRun ? null : this.#last.second - 1
  }

  /**
   * Called when the container restarts. Hashes are kept, in case the new run's first lines were already read
   * as part of the previous run.
   */
  newRun(): void {
    this.#isInRun = false
    this.#first = null
    this.#isLastMet = true
  }

  /** Prepares to drop the lines that the next request repeats. */
  resume(): void {
    if (this.#last === null) return
    const expected = new Map<number, number>()
    for (const second of [this.#before, this.#last]) {
      if (second === null || second.second < this.#last.second - 1) continue
      for (let at = 0; at < second.count; at++) {
        const hash = second.hashes[at] ?? 0
        expected.set(hash, (expected.get(hash) ?? 0) + 1)
      }
    }
    this.#expected = expected
    this.#isLastMet = !this.#isInRun
  }

  /**
   * Records and classifies a line.
   * @returns `repeat` for a duplicate or a line older than the first; `gap` if a new line arrives before the
   * last known line has repeated, so lines may be missing
   */
  take(line: Uint8Array, time: LineTime): 'new' | 'repeat' | 'gap' {
    const hash = hashOf(line)
    if (this.#expected !== null) {
      const times = this.#expected.get(hash) ?? 0
      if (times > 0) {
        if (times === 1) this.#expected.delete(hash)
        else this.#expected.set(hash, times - 1)
        if (hash === this.#lastHash) this.#isLastMet = true
        this.#isInRun = true
        if (this.#expected.size === 0) this.#expected = null
        return 'repeat'
      }
      if (this.#first !== null && isBefore(time, this.#first)) return 'repeat'
    }
    const isGap = !this.#isLastMet
    this.#isLastMet = true
    if (time.prefix > 0) {
      this.#first ??= time
      this.#isInRun = true
      this.#remember(hash, time.second)
    }
    return isGap ? 'gap' : 'new'
  }

  /** Whether the last known line has not been repeated since `resume`. */
  get isApart(): boolean {
    return !this.#isLastMet
  }

  /** Returns and clears the pending warning. */
  takeDoubt(): string {
    const doubt = this.#doubt
    this.#doubt = ''
    return doubt
  }

  #remember(hash: number, second: number): void {
    const bucket = this.#bucket(second)
    this.#lastHash = hash
    if (bucket.count >= mostRemembered) {
      this.#doubt =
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

  #bucket(second: number): Second {
    const last = this.#last
    if (last?.second === second) return last
    // stdout and stderr can be slightly out of order.
    if (last !== null && second === last.second - 1) {
      this.#before = this.#before?.second === second ? this.#before : bucketOf(second)
      return this.#before
    }
    if (last !== null && second < last.second)
      this.#doubt = `The node's clock moved back by ${last.second - second} s. Some lines may repeat after reconnecting.`
    this.#before = last
    this.#last = bucketOf(second)
    return this.#last
  }
}

function isBefore(a: LineTime, b: LineTime): boolean {
  if (a.prefix === 0) return false
  return a.second < b.second || (a.second === b.second && a.nanosecond < b.nanosecond)
}

function bucketOf(second: number): Second {
  return { second, hashes: new Float64Array(firstRoom), count: 0 }
}

/** 53 bits of two FNV-1a hashes with different primes. */
function hashOf(bytes: Uint8Array): number {
  let a = 0x811c9dc5
  let b = 0x9e3779b9
  for (let at = 0; at < bytes.length; at++) {
    const byte = bytes[at] ?? 0
    a = Math.imul(a ^ byte, 0x01000193)
    b = Math.imul(b ^ byte, 0x85ebca6b)
  }
  return (a >>> 0) * 0x200000 + (b >>> 11)
}
