import type { Clock } from './clock.ts'

/** Resolves after `delayMs`, or earlier if the signal aborts or the wake listener is called. */
export function pause(
  clock: Clock,
  delayMs: number,
  signal: AbortSignal,
  subscribeToWake?: (listener: () => void) => () => void,
): Promise<void> {
  return new Promise(resolve => {
    if (signal.aborted) {
      resolve()
      return
    }
    const finish = (): void => {
      timer.cancel()
      unsubscribe?.()
      signal.removeEventListener('abort', finish)
      resolve()
    }
    const timer = clock.after(delayMs, finish)
    const unsubscribe = subscribeToWake?.(finish)
    signal.addEventListener('abort', finish, { once: true })
  })
}
