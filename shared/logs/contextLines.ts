/** Tracks the context lines around matches, like `grep -C`. Lines must be added in order. */
export class ContextLines {
  readonly #size: number
  #buffer: number[] = []
  #remainingAfter = 0

  /** @param size the number of lines to show before and after each match */
  constructor(size: number) {
    this.#size = size
  }

  /** Records a match and returns the preceding context lines to show. */
  addMatch(): readonly number[] {
    const before = this.#size === 0 ? [] : this.#buffer.slice(-this.#size)
    this.#buffer = []
    this.#remainingAfter = this.#size
    return before
  }

  /** Records a non-matching line and returns whether it is trailing context. */
  addNonMatch(line: number): boolean {
    if (this.#remainingAfter > 0) {
      this.#remainingAfter--
      return true
    }
    if (this.#size === 0) return false
    this.#buffer.push(line)
    // Trim in batches to avoid shifting the array for every line.
    if (this.#buffer.length >= 2 * this.#size) this.#buffer = this.#buffer.slice(-this.#size)
    return false
  }

  dropBefore(line: number): void {
    this.#buffer = this.#buffer.filter(buffered => buffered >= line)
  }
}
