import { AppError, type AppErrorBody, appError, isCanceled } from '#shared/errors/index.ts'
import { contract, FrameDecoder, type Handlers, type Reply, type Request } from '#shared/ipc/index.ts'
import { Outbox } from './outbox.ts'
import { parseRequest } from './parse.ts'
import { OpenStream } from './stream.ts'

export interface ErrorLogger {
  error(message: string, fields?: Readonly<Record<string, unknown>>): void
}

/** Limit for calls, and separately for streams. Exceeding it indicates a renderer bug. */
const maxActiveRequests = 2000

type CallHandler = (params: unknown, signal: AbortSignal) => Promise<unknown>

/** A connection to one renderer. */
export class Connection {
  readonly #handlers: Handlers
  readonly #outbox: Outbox
  readonly #log: ErrorLogger
  readonly #onProtocolError: (reason: string) => void
  readonly #decoder = new FrameDecoder(16 * 1024 * 1024)
  readonly #calls = new Map<number, AbortController>()
  readonly #streams = new Map<number, OpenStream>()
  #closed = false

  constructor(
    handlers: Handlers,
    send: (frame: string) => void,
    log: ErrorLogger,
    onProtocolError: (reason: string) => void,
  ) {
    this.#handlers = handlers
    this.#outbox = new Outbox(send)
    this.#log = log
    this.#onProtocolError = onProtocolError
  }

  /** The number of active streams and calls, for leak checks. */
  get activeCount(): number {
    return this.#calls.size + this.#streams.size
  }

  /** Handles an incoming frame. An invalid frame closes the connection. */
  receive(frame: string): void {
    if (this.#closed) return
    let request: Request | null
    try {
      const message = this.#decoder.push(frame)
      if (message === null) return
      request = parseRequest(message)
    } catch (error) {
      this.close()
      this.#onProtocolError(`invalid frame: ${error instanceof Error ? error.message : 'unreadable'}`)
      return
    }
    this.#dispatch(request)
  }

  /** Cancels every call and closes every stream of this renderer. */
  close(): void {
    this.#closed = true
    this.#outbox.close()
    for (const call of this.#calls.values()) call.abort()
    for (const stream of this.#streams.values()) stream.close()
    this.#calls.clear()
    this.#streams.clear()
  }

  #dispatch(request: Request): void {
    switch (request.type) {
      case 'call':
        if (this.#calls.has(request.id)) this.#logDuplicateId(request.id, request.method)
        else void this.#call(request.id, request.method, request.params)
        return
      case 'cancel':
        this.#calls.get(request.id)?.abort()
        return
      case 'open':
        if (this.#streams.has(request.id)) this.#logDuplicateId(request.id, request.stream)
        else this.#openStream(request.id, request.stream, request.params)
        return
      case 'update':
        this.#updateStream(request.id, request.seq, request.params)
        return
      case 'ack':
        this.#streams.get(request.id)?.acknowledge(request.revision)
        return
      case 'close':
        this.#streams.get(request.id)?.close()
        this.#streams.delete(request.id)
    }
  }

  /** Sends no reply, because the renderer would attribute it to the original request with this ID. */
  #logDuplicateId(id: number, name: string): void {
    this.#log.error('duplicate request ID from the renderer', { id, name: name.slice(0, 100) })
  }

  async #call(id: number, name: string, params: unknown): Promise<void> {
    const controller = new AbortController()
    const isOverLimit = this.#calls.size >= maxActiveRequests
    this.#calls.set(id, controller)
    try {
      if (isOverLimit) throw appError('invalid', 'too many concurrent calls')
      const parsed = parseParams('method', name, params)
      const handler = this.#handlers[name as keyof Handlers] as CallHandler
      const value = (await handler(parsed, controller.signal)) ?? null
      this.#reply({ type: 'result', id, value })
    } catch (error) {
      this.#reply({ type: 'error', id, error: this.#toErrorBody(error, name) })
    } finally {
      this.#calls.delete(id)
    }
  }

  #openStream(id: number, name: string, params: unknown): void {
    try {
      if (this.#streams.size >= maxActiveRequests) throw appError('invalid', 'too many open streams')
      const parsed = parseParams('stream', name, params)
      const handler = this.#handlers[name as keyof Handlers] as OpenStream['handler']
      const stream = new OpenStream(name, handler, parsed, {
        next: (seq, revision, value) => this.#reply({ type: 'next', id, seq, revision, value }),
        error: error => this.#endStream(id, this.#toErrorBody(error, name)),
      })
      this.#streams.set(id, stream)
      stream.start()
    } catch (error) {
      this.#endStream(id, this.#toErrorBody(error, name))
    }
  }

  #updateStream(id: number, seq: number, params: unknown): void {
    const stream = this.#streams.get(id)
    if (stream === undefined) return
    try {
      stream.update(seq, parseParams('update', stream.name, params))
    } catch (error) {
      this.#endStream(id, this.#toErrorBody(error, stream.name))
    }
  }

  #endStream(id: number, error: AppErrorBody): void {
    this.#streams.get(id)?.close()
    this.#streams.delete(id)
    this.#reply({ type: 'end', id, error })
  }

  #reply(reply: Reply): void {
    if (this.#closed) return
    this.#outbox.enqueue(reply)
  }

  #toErrorBody(error: unknown, name: string): AppErrorBody {
    if (error instanceof AppError) return error.body
    if (isCanceled(error)) return { kind: 'cancelled', message: 'canceled' }
    this.#log.error('a handler failed', { name, error: error instanceof Error ? error.stack : String(error) })
    return {
      kind: 'internal',
      message: `Internal error in “${name}”. See the log in Diagnostics.`,
    }
  }
}

/** @throws AppError if the name is not in the contract or the params fail validation */
function parseParams(target: 'method' | 'stream' | 'update', name: string, params: unknown): unknown {
  const definition = Object.hasOwn(contract, name) ? contract[name as keyof typeof contract] : undefined
  const type = target === 'method' ? 'method' : 'stream'
  if (definition === undefined || definition.type !== type) {
    throw appError('invalid', `unknown ${type} “${name.slice(0, 100)}”`)
  }
  const schema = target === 'update' && definition.type === 'stream' ? definition.update : definition.params
  const parsed = schema.safeParse(params)
  if (parsed.success) return parsed.data
  const causes = parsed.error.issues.map(issue => `${issue.path.join('.')}: ${issue.message}`)
  throw new AppError({ kind: 'invalid', message: `invalid parameters for “${name}”`, causes })
}
