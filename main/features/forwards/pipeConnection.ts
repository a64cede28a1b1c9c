import type { Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import type { Clock, Timer } from '#shared/async/index.ts'
import { type AppErrorBody, errorBody } from '#shared/errors/index.ts'

/**
 * The protocol cannot forward a client's half-close, so the Pod might wait forever. After a half-close, both
 * sides close on an idle timeout, which is shorter if the Pod has already responded.
 */
const responseTimeoutMs = 10_000
const idleTimeoutMs = 1000

export interface Counters {
  onSent(bytes: number): void
  onReceived(bytes: number): void
}

/**
 * Pipes data in both directions, with backpressure, until both streams close.
 * @returns the error, or null after a normal or client-initiated close
 */
export function pipeConnection(
  local: Socket,
  remote: Duplex,
  counters: Counters,
  clock: Clock,
): Promise<AppErrorBody | null> {
  const { promise, resolve } = Promise.withResolvers<AppErrorBody | null>()
  let failure: AppErrorBody | null = null
  let idleTimer: Timer | null = null
  let isAwaitingResponse = false
  const resetIdleTimer = (): void => {
    idleTimer?.cancel()
    idleTimer = clock.after(isAwaitingResponse ? responseTimeoutMs : idleTimeoutMs, () => {
      local.destroy()
      remote.destroy()
    })
  }
  local.on('data', chunk => {
    isAwaitingResponse = true
    counters.onSent(chunk.byteLength)
  })
  remote.on('data', (chunk: Uint8Array) => {
    isAwaitingResponse = false
    counters.onReceived(chunk.byteLength)
    if (idleTimer !== null) resetIdleTimer()
  })
  local.pipe(remote, { end: false })
  remote.pipe(local, { end: false })
  local.on('end', resetIdleTimer)
  local.on('error', () => remote.destroy())
  local.on('close', () => remote.destroy())
  remote.on('end', () => local.destroySoon())
  remote.on('error', error => {
    failure = errorBody(error)
    // A TCP reset signals to the client that the response is incomplete.
    local.resetAndDestroy()
  })
  remote.on('close', () => {
    idleTimer?.cancel()
    if (failure === null && !remote.readableEnded) local.destroy()
    resolve(failure)
  })
  return promise
}
