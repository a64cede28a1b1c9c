import type { ChannelSocket } from '#main/cluster/session/index.ts'
import { AppError } from '#shared/errors/index.ts'
import { tryParseJson } from '#shared/kube/index.ts'
import { ByteQueue } from './byteQueue.ts'
import { type ProcessTarget, parseExitStatus, unknownOutcomeError } from './outcome.ts'

/** A process in a container, with access to its standard streams. */
export interface RemoteProcess {
  /** Standard output, or all output with a TTY. Must be consumed, or the process blocks. */
  readonly output: AsyncIterable<Uint8Array>
  /** Standard error. Until it is read, only the last 64 KB are kept and it never blocks the process. */
  readonly errors: AsyncIterable<Uint8Array>
  /**
   * Sends bytes in call order and resolves once they are passed to the socket.
   * @throws AppError
   */
  write(bytes: Uint8Array): Promise<void>
  /**
   * Closes standard input and leaves the output open.
   * @throws AppError `invalid`, reason `NoHalfClose`, if the server does not support this
   */
  endInput(): Promise<void>
  resize(columns: number, rows: number): void
  /** Rejects with an AppError if the connection is lost, which leaves the process state unknown. */
  readonly exit: Promise<{ readonly code: number }>
  /** Closes the connection. The process may keep running. */
  close(): void
}

/** Source: kubernetes, k8s.io/apimachinery/pkg/util/remotecommand/constants.go. */
export const protocols = ['v5.channel.k8s.io', 'v4.channel.k8s.io'] as const
const channel = { stdin: 0, stdout: 1, stderr: 2, status: 3, resize: 4, close: 255 } as const
/** Matches kubectl. Older servers reject much larger messages. */
const maxChunkBytes = 32 * 1024
const maxStatusLength = 64 * 1024

export class SocketProcess implements RemoteProcess {
  readonly output = new ByteQueue()
  readonly errors = new ByteQueue(true)
  readonly exit: Promise<{ readonly code: number }>
  readonly #socket: ChannelSocket
  readonly #target: ProcessTarget
  readonly #exitResolvers = Promise.withResolvers<{ readonly code: number }>()
  #canWrite: boolean
  #writeQueue: Promise<void> = Promise.resolve()
  #isClosed = false

  constructor(socket: ChannelSocket, hasInput: boolean, target: ProcessTarget) {
    this.#socket = socket
    this.#target = target
    this.#canWrite = hasInput
    this.exit = this.#exitResolvers.promise
    // Avoid an unhandled rejection if the caller ignores `exit`.
    this.exit.catch(() => undefined)
    void this.#read()
  }

  write(bytes: Uint8Array): Promise<void> {
    if (!this.#canWrite) return Promise.reject(this.#noInputError())
    return this.#enqueue(async () => {
      for (let offset = 0; offset < bytes.byteLength; offset += maxChunkBytes)
        await this.#socket.send(encodeFrame(channel.stdin, bytes.subarray(offset, offset + maxChunkBytes)))
    })
  }

  endInput(): Promise<void> {
    if (!this.#canWrite) return Promise.reject(this.#noInputError())
    if (this.#socket.protocol !== protocols[0]) return Promise.reject(this.#noHalfCloseError())
    this.#canWrite = false
    return this.#enqueue(() => this.#socket.send(Uint8Array.of(channel.close, channel.stdin)))
  }

  resize(columns: number, rows: number): void {
    const size = Buffer.from(JSON.stringify({ Width: columns, Height: rows }))
    // Connection errors are reported through `exit`.
    this.#socket.send(encodeFrame(channel.resize, size)).catch(() => undefined)
  }

  close(): void {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#canWrite = false
    this.output.discard()
    this.errors.discard()
    this.#socket.close()
  }

  #enqueue(work: () => Promise<void>): Promise<void> {
    const done = this.#writeQueue.then(work)
    this.#writeQueue = done.catch(() => undefined)
    return done
  }

  async #read(): Promise<void> {
    let status = ''
    for await (const message of this.#socket.messages) {
      const bytes = message.subarray(1)
      if (message[0] === channel.stdout) await this.output.push(bytes)
      else if (message[0] === channel.stderr) await this.errors.push(bytes)
      else if (message[0] === channel.status) {
        status = (status + Buffer.from(bytes).toString('utf8')).slice(0, maxStatusLength)
        this.#settleExit(status)
      }
    }
    const { error } = await this.#socket.closed
    this.#canWrite = false
    this.output.end()
    this.errors.end()
    this.#exitResolvers.reject(this.#disconnectError(error?.message))
  }

  /** The status usually arrives in one message, but may be split. */
  #settleExit(status: string): void {
    if (tryParseJson(status) === undefined) return
    const outcome = parseExitStatus(status, this.#target)
    if (outcome instanceof AppError) this.#exitResolvers.reject(outcome)
    else this.#exitResolvers.resolve(outcome)
  }

  #disconnectError(detail = 'The connection closed before the process exited.'): AppError {
    if (!this.#isClosed) return unknownOutcomeError(this.#target, detail)
    const { context } = this.#target
    return new AppError({ kind: 'cancelled', context, message: 'The connection was closed.' })
  }

  #noInputError(): AppError {
    const message = `Standard input of the process in Pod ${this.#target.pod} is not open.`
    return new AppError({ kind: 'invalid', reason: 'NoInput', context: this.#target.context, message })
  }

  #noHalfCloseError(): AppError {
    const message =
      'Cannot close standard input: this requires v5.channel.k8s.io (Kubernetes 1.30 or later), but the cluster uses v4.'
    return new AppError({ kind: 'invalid', reason: 'NoHalfClose', context: this.#target.context, message })
  }
}

export function encodeFrame(channelId: number, bytes: Uint8Array): Uint8Array {
  const message = Buffer.allocUnsafe(bytes.byteLength + 1)
  message[0] = channelId
  message.set(bytes, 1)
  return message
}
