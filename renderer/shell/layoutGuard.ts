/**
 * Prevents a window from overwriting its saved layout. A window that opens while the settings file is invalid
 * starts without that layout, so it cannot save until the file is repaired and the saved layout is merged.
 */
export class LayoutGuard {
  canSave = true
  #hadInvalidValues = false
  #cancelRead: (() => void) | undefined
  readonly #mergeSavedLayout: (onRead: () => void) => () => void

  /** @param read reads and merges the saved layout, then calls `onRead`. Returns a function that cancels it. */
  constructor(read: (onRead: () => void) => () => void) {
    this.#mergeSavedLayout = read
  }

  /** @param reason The reason code of the settings file's error, or undefined if the file is valid. */
  onProblemChange(reason: string | undefined): void {
    this.#cancelRead?.()
    this.#cancelRead = undefined
    if (reason === 'WritesBlocked' || this.#hadInvalidValues) this.canSave = false
    this.#hadInvalidValues = reason === 'InvalidValues'
    if (this.canSave || reason === 'WritesBlocked') return
    this.#cancelRead = this.#mergeSavedLayout(() => {
      this.canSave = true
    })
  }
}
