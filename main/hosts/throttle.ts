import type { Clock, Timer } from '#shared/async/index.ts'

export interface Throttled {
  trigger(): void
  /** Cancels any pending call. */
  cancel(): void
}

/**
 * Throttles `run` on the leading and trailing edges. The trailing call matters because a waking machine emits
 * several events (resume, unlock, online), and the network is up only after the last.
 */
export function throttle(run: () => void, intervalMs: number, clock: Clock): Throttled {
  let timer: Timer | null = null
  let isPending = false
  const onIntervalEnd = (): void => {
    timer = null
    if (!isPending) return
    isPending = false
    start()
  }
  const start = (): void => {
    timer = clock.after(intervalMs, onIntervalEnd)
    run()
  }
  return {
    trigger: () => {
      if (timer === null) start()
      else isPending = true
    },
    cancel: () => {
      timer?.cancel()
      timer = null
      isPending = false
    },
  }
}

/** Minimum interval between reconnect attempts. */
export const wakeThrottleMs = 3000
