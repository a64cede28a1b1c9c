import type { ApiRequest, ClusterSession } from '#main/cluster/session/index.ts'
import type { Clock } from '#shared/async/index.ts'
import { type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import { isVersionAhead } from './decisions.ts'

const initialRetryMs = 500
const maxRetryMs = 16_000

/**
 * Checks whether the server has reached a resourceVersion. A server restored from a backup accepts a watch
 * from a later version and then sends nothing. Retries, because a server that has just started fails requests
 * for many reasons.
 * @returns the server's error if it has not reached the version
 */
export async function checkVersionReached(
  session: ClusterSession,
  clock: Clock,
  request: ApiRequest,
  isStillNeeded: () => boolean,
): Promise<'reached' | 'unknown' | AppErrorBody> {
  for (let delayMs = initialRetryMs; delayMs <= maxRetryMs && isStillNeeded(); delayMs *= 2) {
    try {
      // Reading the body lets the connection be reused.
      await (await session.request(request)).text()
      return 'reached'
    } catch (error) {
      if (!isAppError(error)) throw error
      if (isVersionAhead(error.body)) return error.body
    }
    if (isStillNeeded()) await new Promise<void>(resolve => clock.after(delayMs, resolve))
  }
  return 'unknown'
}
