import type { Clock, Timer } from '#shared/async/index.ts'

export interface Paced {
  ask(): void
  /** Cancels any pending call. */
  stop(): void
}

/**
 * Throttles `run` on the leading and trailing edges. The trailing call matters because a waking machine emits
 * several events (resume, unlock, online), and the network is up only after the last.
 */
export function paced(run: () => void, milliseconds: number, clock: Clock): Paced {
  let timer: Timer | null = null
  let isAskedAgain = false
  const ended = (): void => {
    timer = null
    if (!isAskedAgain) return
    isAskedAgain = false
    start()
  }
  const start = (): void => {
    timer = clock.after(milliseconds, ended)
    run()
  }
  return {
    ask: () => {
      if (timer === null) start()
      else isAskedAgain = true
    },
    stop: () => {
      timer?.cancel()
      timer = null
      isAskedAgain = false
    },
  }
}

/** Minimum interval between reconnect attempts. */
export const wakePace = 3000
