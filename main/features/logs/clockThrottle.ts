const linesPerCheck = 32
const bytesPerCheck = 32 * 1024

/** Limits how often a hot loop reads the clock, by line count or, for long lines, by bytes. */
export class ClockThrottle {
  #lines = 0
  #bytes = 0

  /** Counts a line of `length` bytes and returns true when the clock should be checked. */
  shouldCheckClock(length: number): boolean {
    this.#lines++
    this.#bytes += length
    if (this.#lines < linesPerCheck && this.#bytes < bytesPerCheck) return false
    this.#lines = 0
    this.#bytes = 0
    return true
  }
}
