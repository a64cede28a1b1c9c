/** Helpers for waiting on an audit's inputs and reporting those that fail to load. */

import type { ApiClient } from '#main/cluster/api/index.ts'
import type { Clock } from '#shared/async/index.ts'
import { AppError, type AppErrorBody, isAppError, isCancelled } from '#shared/errors/index.ts'
import { getListError, type ObjectListState } from '#shared/kube/index.ts'

export const loadTimeoutMs = 20_000

/** Waits for API discovery. @throws AppError */
export async function waitForDiscovery(
  { discovery }: ApiClient,
  clock: Clock,
  signal: AbortSignal,
): Promise<void> {
  const ready = Promise.withResolvers<void>()
  const unsubscribe = discovery.subscribe(({ readAt }) => {
    if (readAt > 0) ready.resolve()
  })
  if (discovery.get().readAt > 0) ready.resolve()
  const message = 'API discovery failed, so the cluster’s resources are unknown.'
  const timer = clock.after(loadTimeoutMs, () => ready.reject(new AppError({ kind: 'unreachable', message })))
  try {
    await Promise.race([ready.promise, waitForAbort(signal)])
    signal.throwIfAborted()
  } finally {
    unsubscribe()
    timer.cancel()
  }
}

/** Returns the reason the list is incomplete, or null if it is fully loaded. */
export function getLoadError(kind: string, list: ObjectListState): AppErrorBody | null {
  if (list.state === 'loading') return { kind: 'unreachable', message: `Timed out loading ${kind}.` }
  return getListError(list)
}

export function formatIncompleteMessage(done: number, expected: number): string {
  const [count, total] = [done, Math.max(expected, done)].map(value => value.toLocaleString('en-US'))
  return `The audit is incomplete: it stopped after ${count} of ${total} objects.`
}

export function ignoreAppError(error: unknown): null {
  if (isAppError(error) && !isCancelled(error)) return null
  throw error
}

export function waitForAbort(signal: AbortSignal): Promise<void> {
  return new Promise(resolve => {
    if (signal.aborted) resolve()
    else signal.addEventListener('abort', () => resolve(), { once: true })
  })
}

export const noResultsError = (): AppError =>
  new AppError({
    kind: 'gone',
    message: 'The audit was interrupted and has no results to export. Run it again.',
  })
