import { type Clock, pause } from '#shared/async/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import { isConnectionDestroyed, isConnectionLost } from './failure.ts'
import { isSafeToRetry } from './send.ts'
import type { ApiRequest } from './types.ts'

/** As in client-go's rest/with_retry.go. */
const maxRetries = 10
const maxRetriesWithoutHeader = 3
/** If Retry-After is longer than this, the request fails without a retry. */
const maxDelayMs = 30_000

/** Milliseconds to wait before sending a failed request again, or null if it must not be retried. */
export function getRetryDelayMs(
  request: ApiRequest,
  { status = 0, retryAfterSeconds, message }: AppErrorBody,
  retries: number,
): number | null {
  // For an eviction, 429 means that a PodDisruptionBudget blocked it, so the caller reports it instead of
  // retrying.
  const isEviction = request.method === 'POST' && request.path.endsWith('/eviction')
  if (request.whenThrottled === 'fail' || isEviction) return null
  // The watch cache returns 429 for as long as a conversion webhook fails.
  if (message.includes('conversion webhook for ')) return null
  if (retryAfterSeconds === undefined) {
    return status === 429 && isSafeToRetry(request) && retries < maxRetriesWithoutHeader ? 1000 : null
  }
  // A write rejected with 429 was not applied. After a 5xx it may have been, so do not resend it.
  const isRetryable = status === 429 || (status >= 500 && isSafeToRetry(request))
  const delayMs = Math.max(retryAfterSeconds, 1) * 1000
  return isRetryable && retries < maxRetries && delayMs <= maxDelayMs ? delayMs : null
}

/** Resolves to false if a signal aborts before the delay has passed. */
export async function waitToRetry(
  delayMs: number,
  clock: Clock,
  signals: readonly (AbortSignal | undefined)[],
): Promise<boolean> {
  const anySignal = AbortSignal.any(signals.filter(signal => signal !== undefined))
  await pause(clock, delayMs, anySignal)
  return !anySignal.aborted
}

/** @param isReady whether the session is connected to the same server */
export function canResend(request: ApiRequest, error: unknown, isReady: boolean): boolean {
  // A slow server made the session reconnect. Without consent, the write guard allows only reads and dry runs.
  if (isConnectionDestroyed(error)) return isReady && request.consent === undefined
  return isSafeToRetry(request) && isConnectionLost(error)
}
