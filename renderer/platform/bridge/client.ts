import { type Clock, Observable, type ReadonlyObservable, type Timer } from '#shared/async/index.ts'
import { AppError, type AppErrorBody } from '#shared/errors/index.ts'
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
import type { PaintScheduler } from './paint.ts'
import type { Transport } from './transport.ts'

export type EngineConnection =
  | { readonly status: 'connecting' }
  | { readonly status: 'ready' }
  /** `since` is the time of the disconnect, in epoch milliseconds. */
  | { readonly status: 'disconnected'; readonly since: number }
  /** The token is missing, invalid or already used. */
  | { readonly status: 'unauthorized' }

export interface StreamListener<Value> {
  /**
   * @param isOutdated true if the value predates the latest `update`. Its row window is stale, but its
   * individual rows are still valid.
   */
  value(value: Value, isOutdated: boolean): void
  /** Called when the stream ends. `error` is undefined if it completed normally. */
  end?(error?: AppErrorBody): void
  /** Called when the stream reopens after a reconnect. The main process keeps no earlier stream state. */
  reopened?(): void
}

export interface OpenedStream<Update> {
  /**
   * Updates the stream's parameters.
   * @param changedParams the params to replace if the stream is reopened. Defaults to the update's fields.
   */
  update(update: Update, changedParams?: object): void
  /** A background stream receives at most one value per second. */
  setBackground(isBackground: boolean): void
  close(): void
}

interface StreamRecord {
  readonly id: number
  readonly name: string
  params: object
  updateSeq: number
  isBackground: boolean
  /** The revision whose acknowledgment is delayed because the stream is in the background. */
  pendingAck: number | null
  ackTimer: Timer | null
  readonly listener: StreamListener<unknown>
}

interface CallRecord {
  readonly id: number
  readonly request: Request
  isSent: boolean
  resolve(value: unknown): void
  reject(error: unknown): void
}

const backgroundIntervalMs = 1000

/** A typed client for the IPC contract. */
export class EngineClient {
  readonly #createTransport: () => Transport
  #transport: Transport | null = null
  readonly #scheduler: PaintScheduler
  readonly #clock: Clock
  readonly #connection = new Observable<EngineConnection>({ status: 'connecting' })
  readonly #streams = new Map<number, StreamRecord>()
  readonly #calls = new Map<number, CallRecord>()
  #decoder = new FrameDecoder()
  #queuedValues: Extract<Reply, { type: 'next' }>[] = []
  #nextId = 1

  constructor(createTransport: () => Transport, scheduler: PaintScheduler, clock: Clock) {
    this.#createTransport = createTransport
    this.#scheduler = scheduler
    this.#clock = clock
  }

  get connection(): ReadonlyObservable<EngineConnection> {
    return this.#connection
  }

  start(): void {
    this.#transport = this.#createTransport()
    this.#transport.start({
      onReady: () => this.#onReady(),
      onFrame: text => this.#onFrame(text),
      onDisconnect: () => this.#onLost(),
      onRejected: () => {
        this.#connection.set({ status: 'unauthorized' })
        this.#failCalls(true)
      },
    })
  }

  /** The number of open streams and pending calls, for leak checks. */
  get activeCount(): number {
    return this.#streams.size + this.#calls.size
  }

  call<M extends MethodName>(
    method: M,
    params: ParamsOf<Contract[M]>,
    signal?: AbortSignal,
  ): Promise<ResultOf<Contract[M]>> {
    const id = this.#nextId++
    return new Promise((resolve, reject) => {
      if (signal?.aborted) {
        reject(createCanceledError())
        return
      }
      const onAbort = () => {
        if (!this.#calls.delete(id)) return
        this.#send({ type: 'cancel', id })
        reject(createCanceledError())
      }
      const cleanUp = () => signal?.removeEventListener('abort', onAbort)
      const record: CallRecord = {
        id,
        request: { type: 'call', id, method, params },
        isSent: false,
        resolve: value => {
          cleanUp()
          resolve(value as ResultOf<Contract[M]>)
        },
        reject: error => {
          cleanUp()
          reject(error)
        },
      }
      signal?.addEventListener('abort', onAbort, { once: true })
      this.#calls.set(id, record)
      if (this.#isReady) this.#sendCall(record)
      else if (this.#connection.get().status === 'unauthorized') this.#failCalls(true)
    })
  }

  openStream<S extends StreamName>(
    name: S,
    params: ParamsOf<Contract[S]>,
    listener: StreamListener<ValueOf<Contract[S]>>,
  ): OpenedStream<UpdateOf<Contract[S]>> {
    const record: StreamRecord = {
      id: this.#nextId++,
      name,
      params: params as object,
      updateSeq: 0,
      isBackground: false,
      pendingAck: null,
      ackTimer: null,
      listener: listener as StreamListener<unknown>,
    }
    this.#streams.set(record.id, record)
    this.#send({ type: 'open', id: record.id, stream: name, params })
    return {
      update: (update, changedParams) => this.#update(record, update as object, changedParams),
      setBackground: isBackground => {
        record.isBackground = isBackground
        if (!isBackground) this.#flushAck(record)
      },
      close: () => {
        record.ackTimer?.cancel()
        if (this.#streams.delete(record.id)) this.#send({ type: 'close', id: record.id })
      },
    }
  }

  get #isReady(): boolean {
    return this.#connection.get().status === 'ready'
  }

  #update(record: StreamRecord, update: object, changedParams = update): void {
    if (!this.#streams.has(record.id)) return
    record.params = { ...record.params, ...changedParams }
    record.updateSeq += 1
    this.#send({ type: 'update', id: record.id, seq: record.updateSeq, params: update })
  }

  #onReady(): void {
    const isReconnect = this.#connection.get().status === 'disconnected'
    this.#connection.set({ status: 'ready' })
    for (const call of this.#calls.values()) if (!call.isSent) this.#sendCall(call)
    for (const stream of this.#streams.values()) {
      stream.updateSeq = 0
      stream.pendingAck = null
      if (isReconnect) stream.listener.reopened?.()
      this.#send({ type: 'open', id: stream.id, stream: stream.name, params: stream.params })
    }
  }

  #onLost(): void {
    this.#decoder = new FrameDecoder()
    this.#queuedValues = []
    if (this.#connection.get().status === 'disconnected') return
    const isInitialAttempt = this.#connection.get().status === 'connecting'
    if (!isInitialAttempt) this.#failCalls(false)
    this.#connection.set({ status: 'disconnected', since: this.#clock.now() })
  }

  /** @param includeUnsent also fails calls that are still waiting for a connection */
  #failCalls(includeUnsent: boolean): void {
    for (const call of [...this.#calls.values()]) {
      if (!includeUnsent && !call.isSent) continue
      this.#calls.delete(call.id)
      call.reject(
        new AppError({
          kind: 'unreachable',
          message:
            'Lost the connection to the Gatehouse backend before the request finished. Retry the action.',
        }),
      )
    }
  }

  #sendCall(call: CallRecord): void {
    call.isSent = true
    this.#send(call.request)
  }

  #send(request: Request): void {
    if (!this.#isReady) return
    for (const frame of encode(request)) this.#transport?.send(frame)
  }

  #onFrame(text: string): void {
    const reply = this.#decoder.push(text) as Reply | null
    if (reply === null) return
    switch (reply.type) {
      case 'result':
        this.#removeCall(reply.id)?.resolve(reply.value)
        return
      case 'error':
        this.#removeCall(reply.id)?.reject(new AppError(reply.error))
        return
      case 'next':
        this.#queuedValues.push(reply)
        if (this.#queuedValues.length === 1) this.#scheduler.beforePaint(() => this.#flushValues())
        return
      case 'end':
        this.#onEnd(reply)
    }
  }

  #removeCall(id: number): CallRecord | undefined {
    const call = this.#calls.get(id)
    this.#calls.delete(id)
    return call
  }

  #onEnd({ id, error }: Extract<Reply, { type: 'end' }>): void {
    // Deliver queued values before ending the stream.
    if (this.#queuedValues.some(reply => reply.id === id)) this.#flushValues()
    const stream = this.#streams.get(id)
    this.#streams.delete(id)
    stream?.ackTimer?.cancel()
    stream?.listener.end?.(error)
  }

  /** Delivers all queued values in one batch, so that React renders once per frame. */
  #flushValues(): void {
    const queued = this.#queuedValues
    this.#queuedValues = []
    for (const { id, seq, value } of queued) {
      const stream = this.#streams.get(id)
      stream?.listener.value(value, seq < stream.updateSeq)
    }
    this.#scheduler.afterPaint(() => {
      for (const { id, revision } of queued) this.#acknowledge(id, revision)
    })
  }

  #acknowledge(id: number, revision: number): void {
    const stream = this.#streams.get(id)
    if (stream === undefined) return
    if (!stream.isBackground) {
      this.#send({ type: 'ack', id, revision })
      return
    }
    stream.pendingAck = revision
    stream.ackTimer?.cancel()
    stream.ackTimer = this.#clock.after(backgroundIntervalMs, () => this.#flushAck(stream))
  }

  #flushAck(stream: StreamRecord): void {
    stream.ackTimer?.cancel()
    stream.ackTimer = null
    if (stream.pendingAck === null) return
    const revision = stream.pendingAck
    stream.pendingAck = null
    this.#send({ type: 'ack', id: stream.id, revision })
  }
}

function createCanceledError(): AppError {
  return new AppError({ kind: 'cancelled', message: 'Canceled' })
}
