/**
 * Every window can show the same terminal, but its process has one size and expects one response to each query.
 * Both come from the window in which the user typed last.
 */
export class TerminalControl {
  readonly #channel: BroadcastChannel
  readonly #sendSize: () => void
  #isHeld: boolean
  #isSizeStale = false

  /** @param isOwner False for a terminal opened elsewhere, whose earlier queries were already answered. */
  constructor(terminal: string, isHeld: boolean, sendSize: () => void) {
    this.#isHeld = isHeld
    this.#sendSize = sendSize
    this.#channel = new BroadcastChannel(`terminal ${terminal}`)
    this.#channel.onmessage = ({ data }) => {
      if (data === 'taken') this.#isHeld = false
      else this.#isSizeStale = true
    }
  }

  /** Whether this window responds to the process's queries. */
  get isHeld(): boolean {
    return this.#isHeld
  }

  /** Call before sending the user's input. */
  take(): void {
    if (this.#isSizeStale) this.#sendSize()
    if (!this.#isHeld) this.#channel.postMessage('taken')
    this.#isHeld = true
  }

  /** Call after sending this window's size. */
  resized(): void {
    this.#isSizeStale = false
    this.#channel.postMessage('resized')
  }

  close(): void {
    this.#channel.close()
  }
}
