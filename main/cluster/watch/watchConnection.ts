import type { ApiRequest, ApiResponse, ClusterSession } from '#main/cluster/session/index.ts'
import type { Clock } from '#shared/async/index.ts'
import { AppError, type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import type { WatchOutcome } from './decisions.ts'

/** `reason` of the error for response headers that did not arrive in time. */
export const headerTimeoutReason = 'WatchHeaderTimeout'

export type ReadResult =
  | { readonly type: 'bytes'; readonly bytes: Uint8Array }
  | { readonly type: 'end' }
  | { readonly type: 'interrupted'; readonly outcome: WatchOutcome }

/** An open watch response. A pending read can be interrupted with an outcome. */
export class WatchConnection {
  readonly #response: ApiResponse
  readonly #cleanUp: (shouldAbort: boolean) => void
  readonly #iterator: AsyncIterator<Uint8Array>
  #hasEnded = false
  #interruption: WatchOutcome | null = null
  #resolveRead: ((result: ReadResult) => void) | null = null

  private constructor(response: ApiResponse, cleanUp: (shouldAbort: boolean) => void) {
    this.#response = response
    this.#cleanUp = cleanUp
    this.#iterator = response.body[Symbol.asyncIterator]()
  }

  /**
   * Sends a request and waits for the response headers.
   * @throws AppError `unreachable` on timeout, or any error from the session
   */
  static async open(
    session: ClusterSession,
    clock: Clock,
    timeoutMs: number,
    signal: AbortSignal,
    createRequest: (signal: AbortSignal) => ApiRequest,
  ): Promise<WatchConnection> {
    const controller = new AbortController()
    const abort = () => controller.abort()
    signal.addEventListener('abort', abort, { once: true })
    let isTimedOut = false
    const timer = clock.after(timeoutMs, () => {
      isTimedOut = true
      abort()
    })
    const request = createRequest(controller.signal)
    try {
      return new WatchConnection(await session.request(request), shouldAbort => {
        signal.removeEventListener('abort', abort)
        if (shouldAbort) abort()
      })
    } catch (error) {
      signal.removeEventListener('abort', abort)
      if (isTimedOut) throw new AppError(headerTimeoutError(request, timeoutMs, session), { cause: error })
      throw error
    } finally {
      timer.cancel()
    }
  }

  /** @throws if the connection fails */
  next(): Promise<ReadResult> {
    return new Promise((resolve, reject) => {
      if (this.#interruption !== null) {
        resolve({ type: 'interrupted', outcome: this.#interruption })
        return
      }
      this.#resolveRead = resolve
      this.#iterator.next().then(({ done, value }) => {
        if (done) this.#hasEnded = true
        resolve(done ? { type: 'end' } : { type: 'bytes', bytes: value })
      }, reject)
    })
  }

  /** Ends reading with `outcome`. Only the first call has an effect. */
  interrupt(outcome: WatchOutcome): void {
    this.#interruption ??= outcome
    this.#resolveRead?.({ type: 'interrupted', outcome: this.#interruption })
  }

  close(): void {
    // Do not abort a completed response, so that its socket can be reused.
    this.#cleanUp(!this.#hasEnded)
    if (!this.#hasEnded) this.#response.dispose()
  }
}

function headerTimeoutError(request: ApiRequest, timeoutMs: number, session: ClusterSession): AppErrorBody {
  return {
    kind: 'unreachable',
    reason: headerTimeoutReason,
    message: `The API server did not respond within ${Math.round(timeoutMs / 1000)} seconds.`,
    context: session.context,
    resource: request.purpose, // The attempted action, such as "watch pods".
  }
}

/** Treats anything other than an AppError as a connection failure. */
export function connectionError(error: unknown, session: ClusterSession, purpose: string): AppErrorBody {
  if (isAppError(error)) return error.body
  const message = `The connection was lost: ${error instanceof Error ? error.message : String(error)}`
  return { kind: 'unreachable', message, context: session.context, resource: purpose }
}
