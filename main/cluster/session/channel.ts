import type { Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import type { Clock, Timer } from '#shared/async/index.ts'
import type { AppError, AppErrorBody } from '#shared/errors/index.ts'
import { Receiver, Sender } from './framing.ts'
import type { ChannelEnd, ChannelSocket } from './types.ts'

export interface ChannelOptions {
  readonly protocol: string
  readonly clock: Clock
  /** Aborts the channel immediately. The abort reason is an AppError. */
  readonly signal: AbortSignal
  /** Converts a connection failure to an AppError. */
  readonly toError: (error: unknown) => AppError
  /** Checks the server with a separate request. Used when missed pings are inconclusive. */
  readonly isServerReachable: () => Promise<boolean>
  readonly onData: (bytes: number) => void
  /** Called once when the channel closes. */
  readonly onClose: (error: AppErrorBody | undefined) => void
}

/** Kubernetes sends messages of about 32 KB, so anything near this limit is invalid. */
const maxMessageBytes = 16 * 1024 * 1024
/** The socket is paused once this many bytes are buffered and unread. */
const readAheadBytes = 256 * 1024
const pingIntervalMs = 4000
/** The connection is considered dead after this many unanswered pings, or 12 to 16 seconds. */
const maxMissedPings = 3
/**
 * If the remote process stops reading stdin, the server stops reading too, including pings. A terminal
 * buffers about 4 KB, so missed pings are inconclusive once more than that was sent.
 */
const stdinBufferBytes = 4096
/** How long to wait for the server to complete the close handshake. */
const closeTimeoutMs = 2000

/** A WebSocket client on a socket that has completed the upgrade handshake. */
export class Channel implements ChannelSocket {
  readonly protocol: string
  readonly messages: AsyncIterable<Uint8Array>
  readonly closed: Promise<ChannelEnd>
  readonly #options: ChannelOptions
  readonly #socket: Duplex
  readonly #sender: Sender
  readonly #closeResolvers = Promise.withResolvers<ChannelEnd>()
  readonly #queue: Uint8Array[] = []
  #queuedBytes = 0
  #messageReady = Promise.withResolvers<void>()
  #isClosed = false
  #pingTimer: Timer
  #missedPings = 0
  #hasReceivedData = false
  #bytesSinceReply = 0
  #isProbing = false

  constructor(socket: Duplex, options: ChannelOptions) {
    this.protocol = options.protocol
    this.#options = options
    this.#socket = socket
    this.#sender = new Sender(socket)
    this.closed = this.#closeResolvers.promise
    this.messages = { [Symbol.asyncIterator]: () => this.#read() }
    this.#pingTimer = options.clock.after(pingIntervalMs, () => this.#heartbeat())
    options.signal.addEventListener('abort', this.#abort, { once: true })
    const tcp = socket as Partial<Socket>
    tcp.setNoDelay?.(true)
    tcp.setKeepAlive?.(true, 5000)
    this.#listen(this.#createReceiver())
    if (options.signal.aborted) this.#abort()
  }

  send(bytes: Uint8Array): Promise<void> {
    if (this.#isClosed) return Promise.reject(this.#options.toError(connectionLostError()))
    this.#bytesSinceReply += bytes.byteLength
    const { promise, resolve, reject } = Promise.withResolvers<void>()
    this.#sender.send(bytes, { binary: true, mask: true, fin: true }, error => {
      if (error) reject(this.#options.toError(error))
      else resolve()
    })
    return promise
  }

  close(): void {
    if (this.#isClosed) return
    this.#queue.length = 0
    this.#sendClose(1000)
    this.#finish({ code: 1000, reason: '' })
  }

  #createReceiver(): Receiver {
    const receiver = new Receiver({
      maxPayload: maxMessageBytes,
      maxFragments: 128 * 1024,
      maxBufferedChunks: 1024 * 1024,
      skipUTF8Validation: true,
    })
    receiver.on('message', (bytes: Buffer) => this.#enqueue(bytes))
    receiver.on('ping', (bytes: Buffer) => {
      if (!this.#isClosed) this.#sender.pong(bytes, true)
    })
    receiver.on('conclude', (code: number, reason: Buffer) => {
      if (this.#isClosed) return
      this.#sendClose(code === 1005 ? undefined : code)
      this.#finish({ code, reason: reason.toString('utf8') })
    })
    receiver.on('error', (error: Error) => this.#fail(error))
    return receiver
  }

  #listen(receiver: Receiver): void {
    const socket = this.#socket
    socket.on('data', (chunk: Buffer) => {
      this.#hasReceivedData = true
      this.#bytesSinceReply = 0
      this.#options.onData(chunk.byteLength)
      receiver.write(chunk)
    })
    socket.on('error', error => this.#fail(error))
    socket.on('end', () => this.#fail(connectionLostError()))
    socket.on('close', () => this.#fail(connectionLostError()))
    socket.resume()
  }

  #enqueue(bytes: Uint8Array): void {
    if (this.#isClosed) return
    this.#queue.push(bytes)
    this.#queuedBytes += bytes.byteLength
    if (this.#queuedBytes >= readAheadBytes) this.#socket.pause()
    this.#messageReady.resolve()
  }

  async *#read(): AsyncGenerator<Uint8Array> {
    for (;;) {
      const next = this.#queue.shift()
      if (next !== undefined) {
        this.#queuedBytes -= next.byteLength
        if (this.#queuedBytes < readAheadBytes) this.#resume()
        yield next
      } else if (this.#isClosed) {
        return
      } else {
        this.#messageReady = Promise.withResolvers()
        await this.#messageReady.promise
      }
    }
  }

  #resume(): void {
    if (this.#isClosed || !this.#socket.isPaused()) return
    this.#missedPings = 0
    this.#socket.resume()
  }

  /**
   * Counts intervals instead of elapsed time, because a pong may still be unread after this process stalls.
   */
  #heartbeat(): void {
    this.#pingTimer = this.#options.clock.after(pingIntervalMs, () => this.#heartbeat())
    const isSilent = !this.#hasReceivedData && !this.#socket.isPaused()
    this.#missedPings = isSilent ? this.#missedPings + 1 : 0
    this.#hasReceivedData = false
    if (this.#missedPings >= maxMissedPings) void this.#checkLiveness()
    // A ping would only queue behind unsent data.
    if (!this.#isClosed && this.#socket.writableLength === 0) this.#sender.ping(new Uint8Array(), true)
  }

  async #checkLiveness(): Promise<void> {
    if (this.#isProbing) return
    this.#isProbing = true
    const isReachable = this.#bytesSinceReply > stdinBufferBytes && (await this.#options.isServerReachable())
    this.#isProbing = false
    if (isReachable) this.#missedPings = 0
    else if (this.#missedPings >= maxMissedPings) this.#fail(pingTimeoutError())
  }

  #sendClose(code: number | undefined): void {
    this.#sender.close(code, '', true)
    this.#socket.end()
    // Discard incoming data so that the socket can see the server's close.
    this.#socket.resume()
    const destroyTimer = this.#options.clock.after(closeTimeoutMs, () => this.#socket.destroy())
    this.#socket.once('close', () => destroyTimer.cancel())
  }

  #fail(error: unknown): void {
    if (this.#isClosed) return
    const { body } = this.#options.toError(error)
    this.#finish({ code: 1006, reason: '', error: body })
    this.#socket.destroy()
  }

  readonly #abort = (): void => this.#fail(this.#options.signal.reason)

  #finish(end: ChannelEnd): void {
    this.#isClosed = true
    this.#pingTimer.cancel()
    this.#options.signal.removeEventListener('abort', this.#abort)
    this.#messageReady.resolve()
    this.#closeResolvers.resolve(end)
    this.#options.onClose(end.error)
  }
}

function connectionLostError(): Error {
  return Object.assign(new Error('connection closed'), { code: 'CHANNEL_LOST' })
}

function pingTimeoutError(): Error {
  return Object.assign(new Error('ping timeout'), { code: 'CHANNEL_SILENT' })
}
