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
  readonly session: KeyStore
  readonly clock: Clock
  readonly random: () => number
}

/** The server closes with this code if it does not recognize the token or session key. */
const unauthorizedCloseCode = 4401
const backoff: Backoff = { initial: 250, factor: 1.7, maximum: 5000, jitter: 0.4 }

/**
 * A WebSocket transport. The first connection exchanges the token for a session key, and reconnects
 * authenticate with that key. Frames are sent only after the server has responded.
 */
export function socketTransport(options: SocketOptions): Transport {
  return new SocketTransport(options)
}

class SocketTransport implements Transport {
  readonly #options: SocketOptions
  #socket: SocketLike | null = null
  #isAuthenticated = false
  #token: string | null
  #delays: Iterator<number>

  constructor(options: SocketOptions) {
    this.#options = options
    this.#token = options.token
    this.#delays = backoffDelays(backoff, options.random)
  }

  start(events: TransportEvents): void {
    const authMessage = this.#createAuthMessage()
    if (authMessage === null) {
      events.rejected()
      return
    }
    const socket = this.#options.connect()
    this.#socket = socket
    socket.onopen = () => socket.send(authMessage)
    socket.onmessage = ({ data }) => {
      if (typeof data !== 'string') return
      if (this.#isAuthenticated) events.frame(data)
      else this.#onAuthResponse(data, events)
    }
    socket.onclose = ({ code }) => this.#onClose(code, events)
  }

  send(frame: string): void {
    if (this.#isAuthenticated) this.#socket?.send(frame)
  }

  #createAuthMessage(): string | null {
    if (this.#token !== null) return JSON.stringify({ token: this.#token })
    const session = this.#options.session.read()
    return session === null ? null : JSON.stringify({ session })
  }

  #onAuthResponse(data: string, events: TransportEvents): void {
    const response: unknown = JSON.parse(data)
    if (typeof response !== 'object' || response === null || !('session' in response)) return
    this.#token = null
    this.#options.session.write(String(response.session))
    this.#isAuthenticated = true
    this.#delays = backoffDelays(backoff, this.#options.random)
    events.ready()
  }

  #onClose(code: number, events: TransportEvents): void {
    this.#socket = null
    this.#isAuthenticated = false
    // If the token was already used, retry with the session key from an earlier connection.
    if (code === unauthorizedCloseCode && this.#token !== null && this.#options.session.read() !== null) {
      this.#token = null
      this.start(events)
      return
    }
    if (code === unauthorizedCloseCode) {
      events.rejected()
      return
    }
    events.lost()
    this.#options.clock.after(this.#delays.next().value ?? backoff.maximum, () => this.start(events))
  }
}
