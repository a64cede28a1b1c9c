import type { TerminalOutput } from '#shared/ipc/index.ts'
import { formatBytes } from '#shared/text/index.ts'
import { OutputDecoder } from './outputDecoder.ts'

/** The stream is throttled while more characters than this are waiting to be rendered. */
const maxPendingChars = 256 * 1024

export interface OutputFlowOptions {
  readonly write: (text: string, done: () => void) => void
  /** A throttled stream sends once per second. The main process buffers the rest, up to a limit. */
  readonly setThrottled: (isThrottled: boolean) => void
}

/** Writes terminal output to the screen, with backpressure. */
export class OutputFlow {
  readonly #options: OutputFlowOptions
  readonly #decoder = new OutputDecoder()
  /** Offset of the next byte that is not on the screen yet. */
  #offset = 0
  #pendingChars = 0
  #isHidden = false

  constructor(options: OutputFlowOptions) {
    this.#options = options
  }

  /** Returns true if there was new output. */
  push({ from, bytes }: TerminalOutput): boolean {
    const gap = from - this.#offset
    // A reopened stream replays from the start, so skip the bytes that were already written.
    const newBytes = gap < 0 ? bytes.subarray(-gap) : bytes
    if (gap > 0) {
      this.#decoder.reset()
      this.#write(formatGapNotice(gap))
    }
    if (newBytes.length === 0 && gap <= 0) return false
    this.#offset = Math.max(this.#offset, from + bytes.length)
    this.#write(this.#decoder.decode(newBytes))
    return true
  }

  setHidden(isHidden: boolean): void {
    this.#isHidden = isHidden
    this.#updateThrottle()
  }

  #write(text: string): void {
    if (text === '') return
    this.#pendingChars += text.length
    this.#options.write(text, () => {
      this.#pendingChars -= text.length
      this.#updateThrottle()
    })
    this.#updateThrottle()
  }

  #updateThrottle(): void {
    this.#options.setThrottled(this.#isHidden || this.#pendingChars > maxPendingChars)
  }
}

/** Starts with CAN to cancel any escape sequence that the gap interrupted. */
function formatGapNotice(byteCount: number): string {
  return `\u0018\u001b[0m\r\n… ${formatBytes(byteCount)} of output omitted …\r\n`
}
