/**
 * Coordinates windows that show the same terminal. The window in which the user last typed owns the terminal:
 * it sets the size and replies to escape sequence queries, such as the cursor position.
 */
export class TerminalOwnership {
  readonly #channel: BroadcastChannel
  readonly #sendSize: () => void
  #isOwner: boolean
  #isSizeStale = false

  /** @param isOwner False for a terminal opened elsewhere, whose earlier queries were already answered. */
  constructor(terminalId: string, isOwner: boolean, sendSize: () => void) {
    this.#isOwner = isOwner
    this.#sendSize = sendSize
    this.#channel = new BroadcastChannel(`terminal ${terminalId}`)
    this.#channel.onmessage = ({ data }) => {
      if (data === 'acquired') this.#isOwner = false
      else this.#isSizeStale = true
    }
  }

  /** Whether this window responds to the process's queries. */
  get isOwner(): boolean {
    return this.#isOwner
  }

  /** Call before sending the user's input. */
  acquire(): void {
    if (this.#isSizeStale) this.#sendSize()
    if (!this.#isOwner) this.#channel.postMessage('acquired')
    this.#isOwner = true
  }

  /** Call after sending this window's size. */
  notifyResized(): void {
    this.#isSizeStale = false
    this.#channel.postMessage('resized')
  }

  close(): void {
    this.#channel.close()
  }
}
