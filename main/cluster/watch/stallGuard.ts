import type { Clock, Timer } from '#shared/async/index.ts'

/** Bytes needed to reset the timeout. Initial events arrive in bulk, unlike later changes. */
const minProgressBytes = 64 * 1024
const partialLineTimeoutMs = 2000
/** Extra delay, because after a blocked event loop timers fire before pending data is read. */
const graceMs = 50

/** Detects a watch response that stalls during its initial events or in the middle of a line. */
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

  /** Starts the stall timer. Call just before a read, so that processing time is not counted. */
  startTimer(waitingFor: 'initialEvents' | 'restOfLine'): void {
    this.#waitingSince = this.#clock.elapsed()
    const timeoutMs =
      waitingFor === 'restOfLine' ? partialLineTimeoutMs : this.#initialTimeoutMs - this.#waitedMs
    if (timeoutMs <= 0) this.#onStall()
    else
      this.#timer = this.#clock.after(timeoutMs, () => {
        this.#timer = this.#clock.after(graceMs, this.#onStall)
      })
  }

  recordBytes(bytes: number): void {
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
