/**
 * Prevents a window from overwriting its saved layout. A window that opens while the settings file is invalid
 * starts without that layout, so it must merge it after the file is repaired.
 */
export class LayoutGuard {
  canSave = true
  #hadInvalidValues = false
  #cancelRead: (() => void) | undefined
  readonly #read: (onRead: () => void) => () => void

  /** @param read reads and merges the saved layout, then calls `onRead`. Returns a function that cancels it. */
  constructor(read: (onRead: () => void) => () => void) {
    this.#read = read
  }

  /** @param reason The settings problem's reason, or undefined if there is no problem. */
  onProblemChange(reason: string | undefined): void {
    this.#cancelRead?.()
    this.#cancelRead = undefined
    if (reason === 'WritesBlocked' || this.#hadInvalidValues) this.canSave = false
    this.#hadInvalidValues = reason === 'InvalidValues'
    if (this.canSave || reason === 'WritesBlocked') return
    this.#cancelRead = this.#read(() => {
      this.canSave = true
    })
  }
}
