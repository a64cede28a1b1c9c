import type { TerminalOutput } from '#shared/ipc/index.ts'
import { bytesText } from '#shared/text/index.ts'
import { OutputText } from './outputText.ts'

/** The stream is throttled while more characters than this are waiting to be rendered. */
const mostWaiting = 256 * 1024

export interface FlowOptions {
  readonly write: (text: string, done: () => void) => void
  /** A throttled stream sends once per second. The main process buffers the rest, up to a limit. */
  readonly setSlow: (isSlow: boolean) => void
}

/** Writes terminal output to the screen, with backpressure. */
export class OutputFlow {
  readonly #options: FlowOptions
  readonly #text = new OutputText()
  /** Offset of the next byte that is not on the screen yet. */
  #offset = 0
  #waiting = 0
  #isHidden = false

  constructor(options: FlowOptions) {
    this.#options = options
  }

  /** Returns true if there was new output. */
  take({ from, bytes }: TerminalOutput): boolean {
    const gap = from - this.#offset
    // A reopened stream replays from the start, so skip the bytes that were already written.
    const fresh = gap < 0 ? bytes.subarray(-gap) : bytes
    if (gap > 0) {
      this.#text.restart()
      this.#write(gapText(gap))
    }
    if (fresh.length === 0 && gap <= 0) return false
    this.#offset = Math.max(this.#offset, from + bytes.length)
    this.#write(this.#text.read(fresh))
    return true
  }

  setHidden(isHidden: boolean): void {
    this.#isHidden = isHidden
    this.#pace()
  }

  #write(text: string): void {
    if (text === '') return
    this.#waiting += text.length
    this.#options.write(text, () => {
      this.#waiting -= text.length
      this.#pace()
    })
    this.#pace()
  }

  #pace(): void {
    this.#options.setSlow(this.#isHidden || this.#waiting > mostWaiting)
  }
}

/** Starts with CAN to cancel any escape sequence that the gap interrupted. */
function gapText(bytes: number): string {
  return `\u0018\u001b[0m\r\n… ${bytesText(bytes)} of output omitted …\r\n`
}
