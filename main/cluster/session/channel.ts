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
  readonly ended: AbortSignal
  /** Converts a connection failure to an AppError. */
  readonly failure: (error: unknown) => AppError
  /** Checks the server with a separate request. Used when missed pings are inconclusive. */
  readonly isServerThere: () => Promise<boolean>
  readonly received: (bytes: number) => void
  /** Called once when the channel closes. */
  readonly finished: (error: AppErrorBody | undefined) => void
}

/** Kubernetes sends messages of about 32 KB, so anything near this limit is invalid. */
const largestMessage = 16 * 1024 * 1024
/** The socket is paused once this many bytes are buffered and unread. */
const readAheadBytes = 256 * 1024
const pingMillis = 4000
/** The connection is considered dead after this many unanswered pings, or 12 to 16 seconds. */
const mostMissed = 3
/**
 * If the remote process stops reading stdin, the server stops reading too, including pings. A terminal
 * buffers about 4 KB, so missed pings are inconclusive once more than that was sent.
 */
const provingBytes = 4096
/** How long to wait for the server to complete the close handshake. */
const goodbyeMillis = 2000

/** A WebSocket client on a socket that has completed the upgrade handshake. */
export class Channel implements ChannelSocket {
  readonly protocol: string
  readonly messages: AsyncIterable<Uint8Array>
  readonly closed: Promise<ChannelEnd>
  readonly #options: ChannelOptions
  readonly #socket: Duplex
  readonly #sender: Sender
  readonly #end = Promise.withResolvers<ChannelEnd>()
  readonly #queue: Uint8Array[] = []
  #queued = 0
  #arrived = Promise.withResolvers<void>()
  #isOver = false
  #timer: Timer
  #missed = 0
  #hasHeard = false
  #unproven = 0
  #isAsking = false

  constructor(socket: Duplex, options: ChannelOptions) {
    this.protocol = options.protocol
    this.#options = options
    this.#socket = socket
    this.#sender = new Sender(socket)
    this.closed = this.#end.promise
    this.messages = { [Symbol.asyncIterator]: () => this.#read() }
    this.#timer = options.clock.after(pingMillis, () => this.#beat())
    options.ended.addEventListener('abort', this.#abort, { once: true })
    const tcp = socket as Partial<Socket>
    tcp.setNoDelay?.(true)
    tcp.setKeepAlive?.(true, 5000)
    this.#listen(this.#newReceiver())
    if (options.ended.aborted) this.#abort()
  }

  send(bytes: Uint8Array): Promise<void> {
    if (this.#isOver) return Promise.reject(this.#notOpen())
    this.#unproven += bytes.byteLength
    const { promise, resolve, reject } = Promise.withResolvers<void>()
    this.#sender.send(bytes, { binary: true, mask: true, fin: true }, error => {
      if (error) reject(this.#options.failure(error))
      else resolve()
    })
    return promise
  }

  close(): void {
    if (this.#isOver) return
    this.#queue.length = 0
    this.#sayGoodbye(1000)
    this.#finish({ code: 1000, reason: '' })
  }

  #newReceiver(): Receiver {
    const receiver = new Receiver({
      maxPayload: largestMessage,
      maxFragments: 128 * 1024,
      maxBufferedChunks: 1024 * 1024,
      skipUTF8Validation: true,
    })
    receiver.on('message', (bytes: Buffer) => this.#take(bytes))
    receiver.on('ping', (bytes: Buffer) => {
      if (!this.#isOver) this.#sender.pong(bytes, true)
    })
    receiver.on('conclude', (code: number, reason: Buffer) => {
      if (this.#isOver) return
      this.#sayGoodbye(code === 1005 ? undefined : code)
      this.#finish({ code, reason: reason.toString('utf8') })
    })
    receiver.on('error', (error: Error) => this.#lose(error))
    return receiver
  }

  #listen(receiver: Receiver): void {
    const socket = this.#socket
    socket.on('data', (chunk: Buffer) => {
      this.#hasHeard = true
      this.#unproven = 0
      this.#options.received(chunk.byteLength)
      receiver.write(chunk)
    })
    socket.on('error', error => this.#lose(error))
    socket.on('end', () => this.#lose(lost()))
    socket.on('close', () => this.#lose(lost()))
    socket.resume()
  }

  #take(bytes: Uint8Array): void {
    if (this.#isOver) return
    this.#queue.push(bytes)
    this.#queued += bytes.byteLength
    if (this.#queued >= readAheadBytes) this.#socket.pause()
    this.#arrived.resolve()
  }

  async *#read(): AsyncGenerator<Uint8Array> {
    for (;;) {
      const next = this.#queue.shift()
      if (next !== undefined) {
        this.#queued -= next.byteLength
        if (this.#queued < readAheadBytes) this.#resume()
        yield next
      } else if (this.#isOver) {
        return
      } else {
        this.#arrived = Promise.withResolvers()
        await this.#arrived.promise
      }
    }
  }

  #resume(): void {
    if (this.#isOver || !this.#socket.isPaused()) return
    this.#missed = 0
    this.#socket.resume()
  }

  /**
   * Counts intervals instead of elapsed time, because a pong may still be unread after this process stalls.
   */
  #beat(): void {
    this.#timer = this.#options.clock.after(pingMillis, () => this.#beat())
    const isSilent = !this.#hasHeard && !this.#socket.isPaused()
    this.#missed = isSilent ? this.#missed + 1 : 0
    this.#hasHeard = false
    if (this.#missed >= mostMissed) void this.#doubt()
    // A ping would only queue behind unsent data.
    if (!this.#isOver && this.#socket.writableLength === 0) this.#sender.ping(new Uint8Array(), true)
  }

  async #doubt(): Promise<void> {
    if (this.#isAsking) return
    this.#isAsking = true
    const isThere = this.#unproven > provingBytes && (await this.#options.isServerThere())
    this.#isAsking = false
    if (isThere) this.#missed = 0
    else if (this.#missed >= mostMissed) this.#lose(silent())
  }

  #sayGoodbye(code: number | undefined): void {
    this.#sender.close(code, '', true)
    this.#socket.end()
    // Discard incoming data so that the socket can see the server's close.
    this.#socket.resume()
    const { clock } = this.#options
    const cut = clock.after(goodbyeMillis, () => this.#socket.destroy())
    this.#socket.once('close', () => cut.cancel())
  }

  #lose(error: unknown): void {
    if (this.#isOver) return
    const { body } = this.#options.failure(error)
    this.#finish({ code: 1006, reason: '', error: body })
    this.#socket.destroy()
  }

  readonly #abort = (): void => this.#lose(this.#options.ended.reason)

  #finish(end: ChannelEnd): void {
    this.#isOver = true
    this.#timer.cancel()
    this.#options.ended.removeEventListener('abort', this.#abort)
    this.#arrived.resolve()
    this.#end.resolve(end)
    this.#options.finished(end.error)
  }

  #notOpen(): AppError {
    return this.#options.failure(lost())
  }
}

function lost(): Error {
  return Object.assign(new Error('connection closed'), { code: 'CHANNEL_LOST' })
}

function silent(): Error {
  return Object.assign(new Error('ping timeout'), { code: 'CHANNEL_SILENT' })
}
