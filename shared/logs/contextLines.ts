/** Tracks the context lines around matches, like `grep -C`. Lines must be added in order. */
export class ContextLines {
  readonly #around: number
  #held: number[] = []
  #after = 0

  /** @param size the number of lines to show before and after each match */
  constructor(around: number) {
    this.#around = around
  }

  /** Records a match and returns the preceding context lines to show. */
  met(): readonly number[] {
    const before = this.#around === 0 ? [] : this.#held.slice(-this.#around)
    this.#held = []
    this.#after = this.#around
    return before
  }

  /** Records a non-matching line and returns whether it is trailing context. */
  missed(line: number): boolean {
    if (this.#after > 0) {
      this.#after--
      return true
    }
    if (this.#around === 0) return false
    this.#held.push(line)
    // Trim in batches to avoid shifting the array for every line.
    if (this.#held.length >= 2 * this.#around) this.#held = this.#held.slice(-this.#around)
    return false
  }

  forget(line: number): void {
    this.#held = this.#held.filter(held => held >= line)
  }
}
