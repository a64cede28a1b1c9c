import { type Backoff, backoffDelays, type Clock } from '#shared/async/index.ts'
import type { Transport, TransportEvents } from './transport.ts'

/** The subset of `WebSocket` that the transport uses. */
export interface SocketLike {
  send(text: string): void
  close(): void
  onopen: (() => void) | null
  onmessage: ((event: { readonly data: unknown }) => void) | null
  onclose: ((event: { readonly code: number }) => void) | null
}

/** Persists the session key across page reloads. */
export interface KeyStore {
  read(): string | null
  write(key: string): void
}

export interface SocketOptions {
  readonly connect: () => SocketLike
  /** The one-time token from the page's URL, or null. */
  readonly token: string | null
  readonly keyStore: KeyStore
  readonly clock: Clock
  readonly random: () => number
}

/** The server closes with this code if it does not recognize the token or session key. */
const unauthorizedCloseCode = 4401
const backoff: Backoff = { initialMs: 250, factor: 1.7, maxMs: 5000, jitter: 0.4 }

/**
 * A WebSocket transport. The first connection exchanges the token for a session key, and reconnects
 * authenticate with that key. Frames are sent only after the server has responded.
 */
export function createSocketTransport({ connect, token, keyStore, clock, random }: SocketOptions): Transport {
  let unusedToken = token
  let authenticatedSocket: SocketLike | null = null
  let delays = backoffDelays(backoff, random)
  const start = (events: TransportEvents): void => {
    const credentials = unusedToken === null ? { session: keyStore.read() } : { token: unusedToken }
    if (credentials.session === null) {
      events.onRejected()
      return
    }
    const socket = connect()
    socket.onopen = () => socket.send(JSON.stringify(credentials))
    socket.onmessage = ({ data }) => {
      if (typeof data !== 'string') return
      if (authenticatedSocket !== null) return events.onFrame(data)
      const response: unknown = JSON.parse(data)
      if (typeof response !== 'object' || response === null || !('session' in response)) return
      unusedToken = null
      keyStore.write(String(response.session))
      authenticatedSocket = socket
      delays = backoffDelays(backoff, random)
      events.onReady()
    }
    socket.onclose = ({ code }) => {
      authenticatedSocket = null
      if (code !== unauthorizedCloseCode) {
        events.onDisconnect()
        clock.after(delays.next().value ?? backoff.maxMs, () => start(events))
      } else if (unusedToken !== null) {
        // The token was already used, so try the session key from an earlier connection.
        unusedToken = null
        start(events)
      } else events.onRejected()
    }
  }
  return { start, send: frame => authenticatedSocket?.send(frame) }
}
