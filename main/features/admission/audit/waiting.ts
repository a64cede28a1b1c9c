/** Helpers for waiting on an audit's inputs and reporting those that fail to load. */

import type { ApiClient } from '#main/cluster/api/index.ts'
import type { Clock } from '#shared/async/index.ts'
import { AppError, type AppErrorBody, isAppError, isCancelled } from '#shared/errors/index.ts'
import { gapOf, type Known } from '#shared/kube/index.ts'

export const readLimit = 20_000

/** Waits for API discovery. @throws AppError */
export async function discovered({ discovery }: ApiClient, clock: Clock, signal: AbortSignal): Promise<void> {
  const read = Promise.withResolvers<void>()
  const unsubscribe = discovery.subscribe(({ readAt }) => {
    if (readAt > 0) read.resolve()
  })
  if (discovery.get().readAt > 0) read.resolve()
  const message = 'API discovery failed, so the cluster’s resources are unknown.'
  const timer = clock.after(readLimit, () => read.reject(new AppError({ kind: 'unreachable', message })))
  try {
    await Promise.race([read.promise, aborted(signal)])
    signal.throwIfAborted()
  } finally {
    unsubscribe()
    timer.cancel()
  }
}

/** Returns the reason the list is incomplete, or null if it is fully loaded. */
export function gapIn(kind: string, known: Known): AppErrorBody | null {
  if (known.state === 'loading') return { kind: 'unreachable', message: `Timed out loading ${kind}.` }
  return gapOf(known)
}

export function partialText(done: number, wanted: number): string {
  const [count, total] = [done, Math.max(wanted, done)].map(each => each.toLocaleString('en-US'))
  return `The audit is incomplete: it stopped after ${count} of ${total} objects.`
}

export function tolerate(error: unknown): null {
  if (isAppError(error) && !isCancelled(error)) return null
  throw error
}

export function aborted(signal: AbortSignal): Promise<void> {
  return new Promise(resolve => {
    if (signal.aborted) resolve()
    else signal.addEventListener('abort', () => resolve(), { once: true })
  })
}

export const nothingLeft = (): AppError =>
  new AppError({
    kind: 'gone',
    message: 'The audit was interrupted and has no results to export. Run it again.',
  })
