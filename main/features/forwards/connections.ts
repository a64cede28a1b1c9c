import type { Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import type { Clock } from '#shared/async/index.ts'
import { AppError, type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import type { Forward } from '#shared/ipc/index.ts'
import type { Candidate } from './candidates.ts'
import { join } from './join.ts'

export interface ConnectionsOptions {
  readonly clock: Clock
  /**
   * Resolves with the Pod for a new connection, waiting if none is ready.
   * @throws AppError
   */
  readonly podFor: (avoided: ReadonlySet<string>, signal: AbortSignal) => Promise<Candidate>
  readonly open: (pod: Candidate, port: number, signal: AbortSignal) => Promise<Duplex>
  readonly changed: () => void
  readonly onBug: (error: unknown) => void
}

/** A failed Pod may have just been deleted, so try others before giving up. */
const mostPods = 3
const mayBeGone: ReadonlySet<AppErrorBody['kind']> = new Set(['gone', 'serverFault', 'unreachable'])

interface Open {
  readonly local: Socket
  readonly opening: AbortController
  pod: string
  remote: Duplex | null
}

/** Tracks a port forward's connections and traffic. */
export class Connections {
  readonly #options: ConnectionsOptions
  readonly #open = new Set<Open>()
  #total = 0
  #failed = 0
  #sent = 0
  #received = 0
  #lastFailure: NonNullable<Forward['lastFailure']> | null = null

  constructor(options: ConnectionsOptions) {
    this.#options = options
  }

  get figures(): Pick<Forward, 'connections' | 'bytes' | 'lastFailure'> {
    return {
      connections: { open: this.#open.size, total: this.#total, failed: this.#failed },
      bytes: { sent: this.#sent, received: this.#received },
      ...(this.#lastFailure === null ? {} : { lastFailure: this.#lastFailure }),
    }
  }

  /** Forwards a paused local socket to a Pod's port. */
  async take(local: Socket, asked: string): Promise<void> {
    const open: Open = { local, opening: new AbortController(), pod: '', remote: null }
    this.#open.add(open)
    this.#total += 1
    this.#options.changed()
    // Cancel the connection attempt if the client disconnects first.
    local.on('error', () => open.opening.abort())
    local.on('close', () => open.opening.abort())
    try {
      const remote = await this.#remoteFor(open, asked)
      const failure = await join(local, remote, this.#counters, this.#options.clock)
      if (failure !== null) this.#fail(failure)
    } catch (error) {
      local.resetAndDestroy()
      if (!open.opening.signal.aborted) this.#fail(this.#bodyOf(error))
    } finally {
      this.#open.delete(open)
      this.#options.changed()
    }
  }

  /** Records a connection that the OS failed to accept. */
  refused(error: Error): void {
    this.#total += 1
    this.#fail({
      kind: 'unreachable',
      reason: 'NotAccepted',
      message: 'Cannot accept a connection on the local port.',
      causes: [error.message],
    })
    this.#options.changed()
  }

  /** Closes the connections to a terminated Pod. */
  endPod(uid: string, reason: AppErrorBody): void {
    for (const { pod, remote } of this.#open) if (pod === uid) remote?.destroy(new AppError(reason))
  }

  /** UIDs of the Pods with open connections. */
  get pods(): ReadonlySet<string> {
    return new Set([...this.#open].filter(({ remote }) => remote !== null).map(({ pod }) => pod))
  }

  close(): void {
    for (const { local, opening, remote } of [...this.#open]) {
      opening.abort()
      remote?.destroy()
      local.destroy()
    }
  }

  async #remoteFor(open: Open, asked: string): Promise<Duplex> {
    const avoided = new Set<string>()
    const { signal } = open.opening
    let first: unknown = null
    for (;;) {
      const pod = await this.#options.podFor(avoided, signal).catch((error: unknown) => {
        throw first ?? error
      })
      const port = pod.portOf(asked)
      if (port === null) throw noSuchPort(pod, asked)
      try {
        const remote = await this.#options.open(pod, port, signal)
        if (signal.aborted) {
          remote.destroy()
          signal.throwIfAborted()
        }
        open.pod = pod.uid
        open.remote = remote
        return remote
      } catch (error) {
        if (!isAppError(error) || !mayBeGone.has(error.body.kind)) throw error
        first ??= error
        avoided.add(pod.uid)
        if (avoided.size >= mostPods) throw first
      }
    }
  }

  get #counters() {
    return {
      sent: (bytes: number): void => {
        this.#sent += bytes
        this.#options.changed()
      },
      received: (bytes: number): void => {
        this.#received += bytes
        this.#options.changed()
      },
    }
  }

  #fail(error: AppErrorBody): void {
    this.#failed += 1
    this.#lastFailure = { at: this.#options.clock.now(), error }
  }

  #bodyOf(error: unknown): AppErrorBody {
    if (isAppError(error)) return error.body
    this.#options.onBug(error)
    return {
      kind: 'internal',
      message: 'The connection closed because of an internal error. See the log in Diagnostics.',
    }
  }
}

function noSuchPort({ namespace, name }: Candidate, asked: string): AppError {
  return new AppError({
    kind: 'invalid',
    reason: 'NoPort',
    message: `Pod ${namespace}/${name} has no port named ${asked}.`,
  })
}
