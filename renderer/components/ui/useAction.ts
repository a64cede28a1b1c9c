import { useState } from 'react'
import { type AppErrorBody, errorBody } from '#shared/errors/index.ts'

/** Tracks a task that the user starts, such as a save. A failure sets `error` until the next run. */
export function useAction(onError?: (error: unknown) => void) {
  const [isBusy, setIsBusy] = useState(false)
  const [error, setError] = useState<AppErrorBody | null>(null)
  const run = async (task: () => Promise<unknown>): Promise<void> => {
    setIsBusy(true)
    setError(null)
    try {
      await task()
    } catch (cause) {
      setError(errorBody(cause))
      onError?.(cause)
    }
    setIsBusy(false)
  }
  return {
    run,
    isBusy,
    error,
    setError,
    clearError: () => setError(null),
    /** Reports invalid input. */
    fail: (message: string) => setError({ kind: 'invalid', message }),
  }
}
