export interface Timer {
  cancel(): void
}

/** An injectable source of time and timers. All values are in milliseconds. */
export interface Clock {
  /** Wall-clock time since the epoch. Can jump forward or backward. */
  now(): number
  /** Monotonic time for measuring durations. May pause while the machine sleeps. */
  elapsed(): number
  after(delayMs: number, callback: () => void): Timer
}

export const systemClock: Clock = {
  now: () => Date.now(),
  elapsed: () => performance.now(),
  after: (delayMs, callback) => {
    const handle = setTimeout(callback, Math.max(0, delayMs))
    return { cancel: () => clearTimeout(handle) }
  },
}
