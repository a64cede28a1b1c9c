import type { Clock, Timer } from '#shared/async/index.ts'

/** Initial events arrive in bulk. Less than this within the timeout is a trickle of later changes. */
const minProgressBytes = 64 * 1024
const partialLineTimeoutMs = 2000
/** After a blocked event loop, timers fire before waiting data is read. This lets the data go first. */
const graceMs = 50

/** Detects a watch response that stops short: before the end of its initial events, or within a line. */
export class StallGuard {
  readonly #clock: Clock
  readonly #initialTimeoutMs: number
  readonly #onStall: () => void
  #timer: Timer | null = null
  #waitingSince = 0
  #waitedMs = 0
  #bytes = 0

  constructor(clock: Clock, initialTimeoutMs: number, onStall: () => void) {
    this.#clock = clock
    this.#initialTimeoutMs = initialTimeoutMs
    this.#onStall = onStall
  }

  /** Call before waiting for data that is due. Time spent on processing does not count. */
  expect(expected: 'initialEvents' | 'restOfLine'): void {
    this.#waitingSince = this.#clock.elapsed()
    const timeoutMs =
      expected === 'restOfLine' ? partialLineTimeoutMs : this.#initialTimeoutMs - this.#waitedMs
    if (timeoutMs <= 0) this.#onStall()
    else
      this.#timer = this.#clock.after(timeoutMs, () => {
        this.#timer = this.#clock.after(graceMs, this.#onStall)
      })
  }

  received(bytes: number): void {
    this.cancel()
    this.#waitedMs += this.#clock.elapsed() - this.#waitingSince
    this.#bytes += bytes
    if (this.#bytes < minProgressBytes) return
    this.#bytes = 0
    this.#waitedMs = 0
  }

  cancel(): void {
    this.#timer?.cancel()
  }
}
