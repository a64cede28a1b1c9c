/** Helpers for waiting on an audit's inputs and reporting those that fail to load. */

import type { ApiClient } from '#main/cluster/api/index.ts'
import { type Clock, pause } from '#shared/async/index.ts'
import { type AppError, type AppErrorBody, appError } from '#shared/errors/index.ts'
import { getListError, type ObjectListState } from '#shared/kube/index.ts'

export const loadTimeoutMs = 20_000

/** Waits for API discovery. @throws AppError */
export async function waitForDiscovery(
  { discovery }: ApiClient,
  clock: Clock,
  signal: AbortSignal,
): Promise<void> {
  const isReady = (): boolean => discovery.get().readAt > 0
  if (!isReady())
    await pause(clock, loadTimeoutMs, signal, wake => discovery.subscribe(() => isReady() && wake()))
  signal.throwIfAborted()
  const message = 'API discovery failed, so the cluster’s resources are unknown.'
  if (!isReady()) throw appError('unreachable', message)
}

/** Returns the reason the list is incomplete, or null if it is fully loaded. */
export function getLoadError(kind: string, list: ObjectListState): AppErrorBody | null {
  if (list.state === 'loading') return { kind: 'unreachable', message: `Timed out loading ${kind}.` }
  return getListError(list)
}

export function formatIncompleteMessage(doneCount: number, expectedCount: number): string {
  const [count, total] = [doneCount, Math.max(expectedCount, doneCount)].map(value =>
    value.toLocaleString('en-US'),
  )
  return `The audit is incomplete: it stopped after ${count} of ${total} objects.`
}

export const noResultsError = (): AppError =>
  appError('gone', 'The audit was interrupted and has no results to export. Run it again.')
