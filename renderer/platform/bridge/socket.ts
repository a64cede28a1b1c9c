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
const notAdmitted = 4401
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
  #admitted = false
  #token: string | null
  #delays: Iterator<number>

  constructor(options: SocketOptions) {
    this.#options = options
    this.#token = options.token
    this.#delays = backoffDelays(backoff, options.random)
  }

  start(events: TransportEvents): void {
    const first = this.#firstMessage()
    if (first === null) {
      events.refused()
      return
    }
    const socket = this.#options.connect()
    this.#socket = socket
    socket.onopen = () => socket.send(first)
    socket.onmessage = ({ data }) => {
      if (typeof data !== 'string') return
      if (this.#admitted) events.frame(data)
      else this.#admit(data, events)
    }
    socket.onclose = ({ code }) => this.#closed(code, events)
  }

  send(frame: string): void {
    if (this.#admitted) this.#socket?.send(frame)
  }

  #firstMessage(): string | null {
    if (this.#token !== null) return JSON.stringify({ token: this.#token })
    const session = this.#options.session.read()
    return session === null ? null : JSON.stringify({ session })
  }

  #admit(data: string, events: TransportEvents): void {
    const answer: unknown = JSON.parse(data)
    if (typeof answer !== 'object' || answer === null || !('session' in answer)) return
    this.#token = null
    this.#options.session.write(String(answer.session))
    this.#admitted = true
    this.#delays = backoffDelays(backoff, this.#options.random)
    events.ready()
  }

  #closed(code: number, events: TransportEvents): void {
    this.#socket = null
    this.#admitted = false
    // If the token was already used, retry with the session key from an earlier connection.
    if (code === notAdmitted && this.#token !== null && this.#options.session.read() !== null) {
      this.#token = null
      this.start(events)
      return
    }
    if (code === notAdmitted) {
      events.refused()
      return
    }
    events.lost()
    this.#options.clock.after(this.#delays.next().value ?? backoff.maximum, () => this.start(events))
  }
}
