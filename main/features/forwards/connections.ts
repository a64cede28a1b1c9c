import type { Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import type { Clock } from '#shared/async/index.ts'
import { AppError, type AppErrorBody, appError, isAppError } from '#shared/errors/index.ts'
import type { Forward } from '#shared/ipc/index.ts'
import type { CandidatePod } from './candidates.ts'
import { pipeConnection } from './pipeConnection.ts'

export interface ConnectionsOptions {
  readonly clock: Clock
  /**
   * Resolves with the Pod for a new connection, waiting if none is ready.
   * @throws AppError
   */
  readonly waitForPod: (excludedUids: ReadonlySet<string>, signal: AbortSignal) => Promise<CandidatePod>
  readonly open: (pod: CandidatePod, port: number, signal: AbortSignal) => Promise<Duplex>
  readonly onChange: () => void
  readonly onInternalError: (error: unknown) => void
}

/** A connection may fail because its Pod was just deleted, so try other Pods before giving up. */
const maxPodAttempts = 3
const retryableErrorKinds: ReadonlySet<AppErrorBody['kind']> = new Set(['gone', 'serverFault', 'unreachable'])

interface Connection {
  readonly local: Socket
  readonly controller: AbortController
  podUid: string
  remote: Duplex | null
}

/** Tracks a port forward's connections and traffic. */
export class Connections {
  readonly #options: ConnectionsOptions
  readonly #active = new Set<Connection>()
  #totalCount = 0
  #failedCount = 0
  #bytesSent = 0
  #bytesReceived = 0
  #lastFailure: NonNullable<Forward['lastFailure']> | null = null

  constructor(options: ConnectionsOptions) {
    this.#options = options
  }

  get stats(): Pick<Forward, 'connections' | 'bytes' | 'lastFailure'> {
    return {
      connections: { open: this.#active.size, total: this.#totalCount, failed: this.#failedCount },
      bytes: { sent: this.#bytesSent, received: this.#bytesReceived },
      ...(this.#lastFailure === null ? {} : { lastFailure: this.#lastFailure }),
    }
  }

  /** Forwards a paused local socket to a Pod's port. */
  async accept(local: Socket, requestedPort: string): Promise<void> {
    const connection: Connection = { local, controller: new AbortController(), podUid: '', remote: null }
    this.#active.add(connection)
    this.#totalCount += 1
    this.#options.onChange()
    // Cancel the connection attempt if the client disconnects first.
    local.on('error', () => connection.controller.abort())
    local.on('close', () => connection.controller.abort())
    try {
      const remote = await this.#connect(connection, requestedPort)
      const failure = await pipeConnection(local, remote, this.#trafficListeners, this.#options.clock)
      if (failure !== null) this.#recordFailure(failure)
    } catch (error) {
      local.resetAndDestroy()
      if (!connection.controller.signal.aborted) this.#recordFailure(this.#toErrorBody(error))
    } finally {
      this.#active.delete(connection)
      this.#options.onChange()
    }
  }

  /** Records a connection that the OS failed to accept. */
  recordAcceptError(error: Error): void {
    this.#totalCount += 1
    this.#recordFailure({
      kind: 'unreachable',
      reason: 'NotAccepted',
      message: 'Cannot accept a connection on the local port.',
      causes: [error.message],
    })
    this.#options.onChange()
  }

  /** Closes the connections to a terminated Pod. */
  closeForPod(uid: string, reason: AppErrorBody): void {
    for (const { podUid, remote } of this.#active) if (podUid === uid) remote?.destroy(new AppError(reason))
  }

  /** The Pods that have open connections. */
  get podUids(): ReadonlySet<string> {
    return new Set([...this.#active].filter(({ remote }) => remote !== null).map(({ podUid }) => podUid))
  }

  close(): void {
    for (const { local, controller, remote } of [...this.#active]) {
      controller.abort()
      remote?.destroy()
      local.destroy()
    }
  }

  async #connect(connection: Connection, requestedPort: string): Promise<Duplex> {
    const excludedUids = new Set<string>()
    const { signal } = connection.controller
    let firstError: unknown = null
    for (;;) {
      const pod = await this.#options.waitForPod(excludedUids, signal).catch((error: unknown) => {
        throw firstError ?? error
      })
      const port = pod.resolvePort(requestedPort)
      if (port === null) throw noSuchPortError(pod, requestedPort)
      try {
        const remote = await this.#options.open(pod, port, signal)
        if (signal.aborted) {
          remote.destroy()
          signal.throwIfAborted()
        }
        connection.podUid = pod.uid
        connection.remote = remote
        return remote
      } catch (error) {
        if (!isAppError(error) || !retryableErrorKinds.has(error.body.kind)) throw error
        firstError ??= error
        excludedUids.add(pod.uid)
        if (excludedUids.size >= maxPodAttempts) throw firstError
      }
    }
  }

  get #trafficListeners() {
    return {
      onSent: (bytes: number): void => {
        this.#bytesSent += bytes
        this.#options.onChange()
      },
      onReceived: (bytes: number): void => {
        this.#bytesReceived += bytes
        this.#options.onChange()
      },
    }
  }

  #recordFailure(error: AppErrorBody): void {
    this.#failedCount += 1
    this.#lastFailure = { at: this.#options.clock.now(), error }
  }

  #toErrorBody(error: unknown): AppErrorBody {
    if (isAppError(error)) return error.body
    this.#options.onInternalError(error)
    return {
      kind: 'internal',
      message: 'The connection closed because of an internal error. See the log in Diagnostics.',
    }
  }
}

function noSuchPortError({ namespace, name }: CandidatePod, requestedPort: string): AppError {
  return appError('invalid', `Pod ${namespace}/${name} has no port named ${requestedPort}.`, 'NoPort')
}
