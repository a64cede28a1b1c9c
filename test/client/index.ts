/** A stream opened by `Client`. */
import { WebSocket } from 'ws'
import { AppError } from '#shared/errors/index.ts'
import {
  type Contract,
  encode,
  FrameDecoder,
  type MethodName,
  type ParamsOf,
  type Reply,
  type Request,
  type ResultOf,
  type StreamName,
  type UpdateOf,
  type ValueOf,
} from '#shared/ipc/index.ts'

export interface OpenStream<S extends StreamName> {
  /** Latest value, or null before the first. */
  readonly value: ValueOf<Contract[S]> | null
  /** The number of values received so far. */
  readonly received: number
  update(params: UpdateOf<Contract[S]>): void
  /** Waits for a value that satisfies `predicate`. The timeout error includes the last value. */
  until(
    predicate: (value: ValueOf<Contract[S]>) => boolean,
    timeoutMs?: number,
  ): Promise<ValueOf<Contract[S]>>
  close(): void
}

interface Listener {
  next(reply: Extract<Reply, { type: 'next' }>): void
  end(error: Error): void
}

/** A headless IPC client that lets tests and benchmarks talk to the engine as the renderer does. */
export class Client {
  readonly #socket: WebSocket
  readonly #decoder = new FrameDecoder()
  readonly #calls = new Map<number, { resolve(value: unknown): void; reject(error: Error): void }>()
  readonly #streams = new Map<number, Listener>()
  #nextId = 1
  /** Bytes and frames received, for benchmarks. */
  readonly traffic = { bytes: 0, frames: 0, largestFrame: 0 }
  /** Authenticates later connections in place of the one-time token. */
  readonly session: string

  constructor(socket: WebSocket, session: string) {
    this.#socket = socket
    this.session = session
    socket.on('message', data => this.#handleFrame(data.toString()))
    socket.on('close', () => {
      const error = new Error('the connection to the engine ended')
      for (const call of this.#calls.values()) call.reject(error)
      for (const stream of this.#streams.values()) stream.end(error)
    })
  }

  call<M extends MethodName>(method: M, params: ParamsOf<Contract[M]>): Promise<ResultOf<Contract[M]>> {
    const id = this.#nextId++
    return new Promise((resolve, reject) => {
      this.#calls.set(id, { resolve: value => resolve(value as ResultOf<Contract[M]>), reject })
      this.#send({ type: 'call', id, method, params })
    })
  }

  /**
   * Opens a stream and acknowledges each value immediately.
   * @param onValue called with every value, for streams that send deltas
   */
  open<S extends StreamName>(
    stream: S,
    params: ParamsOf<Contract[S]>,
    onValue?: (value: ValueOf<Contract[S]>) => void,
  ): OpenStream<S> {
    const id = this.#nextId++
    const waiters = new Set<() => void>()
    let value: ValueOf<Contract[S]> | null = null
    let failure: Error | null = null
    let received = 0
    let seq = 0
    this.#streams.set(id, {
      next: reply => {
        this.#send({ type: 'ack', id, revision: reply.revision })
        value = reply.value as ValueOf<Contract[S]>
        received += 1
        onValue?.(value)
        for (const check of [...waiters]) check()
      },
      end: error => {
        failure = error
        for (const check of [...waiters]) check()
      },
    })
    this.#send({ type: 'open', id, stream, params })
    return {
      get value() {
        return value
      },
      get received() {
        return received
      },
      update: update => {
        seq += 1
        this.#send({ type: 'update', id, seq, params: update })
      },
      until: (predicate, timeoutMs = 60_000) =>
        new Promise((resolve, reject) => {
          const timer = setTimeout(() => {
            waiters.delete(check)
            reject(
              new Error(
                `Timed out after ${timeoutMs} ms waiting for stream ${stream}. Last value: ${summarize(value).slice(0, 3000)}`,
              ),
            )
          }, timeoutMs)
          const check = (): void => {
            if (failure === null && (value === null || !predicate(value))) return
            clearTimeout(timer)
            waiters.delete(check)
            if (failure !== null) reject(failure)
            else resolve(value as ValueOf<Contract[S]>)
          }
          waiters.add(check)
          check()
        }),
      close: () => {
        this.#streams.delete(id)
        this.#send({ type: 'close', id })
      },
    }
  }

  close(): void {
    this.#socket.close()
  }

  #send(request: Request): void {
    for (const frame of encode(request)) this.#socket.send(frame)
  }

  #handleFrame(frame: string): void {
    this.traffic.bytes += frame.length
    this.traffic.frames += 1
    this.traffic.largestFrame = Math.max(this.traffic.largestFrame, frame.length)
    const reply = this.#decoder.push(frame) as Reply | null
    if (reply === null) return
    if (reply.type === 'next' || reply.type === 'end') {
      const stream = this.#streams.get(reply.id)
      if (reply.type === 'next') stream?.next(reply)
      else stream?.end(new AppError(reply.error ?? { kind: 'gone', message: 'the stream ended' }))
      return
    }
    const call = this.#calls.get(reply.id)
    this.#calls.delete(reply.id)
    if (reply.type === 'result') call?.resolve(reply.value)
    else call?.reject(new AppError(reply.error))
  }
}

/** Connects to the URL that `gatehouse serve` prints. Its token is single-use. */
export function connectClient(address: string): Promise<Client> {
  const url = new URL(address)
  const token = url.hash.replace('#token=', '')
  return new Promise((resolve, reject) => {
    const socket = new WebSocket(`ws://${url.host}/ws`, { origin: url.origin })
    socket.once('open', () => socket.send(JSON.stringify({ token })))
    socket.once('message', data => {
      const { session } = JSON.parse(String(data)) as { readonly session: string }
      resolve(new Client(socket, session))
    })
    socket.once('error', reject)
    socket.once('close', code => reject(new Error(`the engine closed the connection: ${code}`)))
  })
}

/** For tables, the source status is more useful in an error than the full frame. */
function summarize(value: unknown): string {
  const hasSources = typeof value === 'object' && value !== null && 'sources' in value
  return JSON.stringify(hasSources ? value.sources : value) ?? 'undefined'
}
