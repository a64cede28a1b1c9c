import { randomUUID } from 'node:crypto'
import type { ClusterSession } from '#main/cluster/session/index.ts'
import { type Clock, Observable } from '#shared/async/index.ts'
import { appError } from '#shared/errors/index.ts'
import type { Contract, ParamsOf, Transfer } from '#shared/ipc/index.ts'
import { copyFromContainer } from './copies/fromContainer.ts'
import { copyToContainer } from './copies/toContainer.ts'
import type { LocalPaths } from './local/paths.ts'
import { RunningTransfer, type TransferOptions } from './transfer.ts'
import { normalizeContainerPath } from './validation.ts'

type TransferRequest = ParamsOf<Contract['transfers.start']>

export interface RegistryOptions {
  readonly clock: Clock
  readonly localPaths: LocalPaths
  readonly onInternalError: (error: unknown) => void
}

/** More concurrent transfers would only slow each other down. */
const maxRunning = 8
const maxHistorySize = 100
/** An unresponsive disk must not block shutdown. */
const closeTimeoutMs = 2000

/** Tracks transfers, newest first. They keep running when the user navigates. */
export class TransferRegistry {
  readonly list = new Observable<{ readonly transfers: readonly Transfer[] }>({ transfers: [] })
  readonly #options: RegistryOptions
  readonly #transfers = new Map<string, RunningTransfer>()

  constructor(options: RegistryOptions) {
    this.#options = options
  }

  /** @throws AppError if a path is not absolute or too many transfers are running */
  start(session: ClusterSession, request: TransferRequest): { readonly id: string } {
    const { clock, localPaths, onInternalError } = this.#options
    const { context, namespace, pod, container, direction, overwrite } = request
    const isDownload = direction === 'fromContainer'
    const source = isDownload ? normalizeContainerPath(request.source) : request.source
    const destination = isDownload ? request.destination : normalizeDestination(request.destination)
    const running = [...this.#transfers.values()].filter(({ state }) => state.phase === 'running')
    if (running.length >= maxRunning) {
      const message = `${maxRunning} transfers are already in progress. Wait for one to finish, or cancel one.`
      throw appError('throttled', message)
    }
    const id = randomUUID()
    const target = { context, namespace, pod, container }
    const copyOptions = { container: { session, ...target }, source, destination, overwrite, localPaths }
    const copy: TransferOptions['copy'] = controls =>
      (isDownload ? copyFromContainer : copyToContainer)({ ...copyOptions, ...controls })
    const transfer = new RunningTransfer(
      { ...target, id, direction, source, destination, startedAt: clock.now() },
      { clock, session, onInternalError, onChange: () => this.#publish(), copy },
    )
    this.#transfers.set(id, transfer)
    this.#pruneFinished()
    this.#publish()
    return { id }
  }

  /** @throws AppError `gone` */
  cancel(id: string): void {
    this.#find(id).cancel()
  }

  /** @throws AppError `gone`, or `invalid` if the transfer is still running */
  remove(id: string): void {
    if (this.#find(id).state.phase === 'running')
      throw appError('invalid', 'This transfer is in progress. Cancel it first.')
    this.#transfers.delete(id)
    this.#publish()
  }

  /** Cancels all transfers and waits up to `closeTimeoutMs` for their cleanup. */
  async close(): Promise<void> {
    const transfers = [...this.#transfers.values()]
    for (const transfer of transfers) transfer.cancel('Gatehouse was closed.')
    const { promise: timeout, resolve } = Promise.withResolvers<void>()
    const timer = this.#options.clock.after(closeTimeoutMs, resolve)
    await Promise.race([timeout, Promise.all(transfers.map(({ done }) => done))])
    timer.cancel()
  }

  #find(id: string): RunningTransfer {
    const transfer = this.#transfers.get(id)
    if (transfer === undefined) throw appError('gone', 'This transfer is no longer in the transfer list.')
    return transfer
  }

  #pruneFinished(): void {
    for (const [id, { state }] of this.#transfers) {
      if (this.#transfers.size <= maxHistorySize) return
      if (state.phase !== 'running') this.#transfers.delete(id)
    }
  }

  #publish(): void {
    this.list.set({ transfers: [...this.#transfers.values()].map(({ state }) => state).reverse() })
  }
}

/** Keeps a trailing slash, which requires the destination to be a folder. */
function normalizeDestination(input: string): string {
  const normalized = normalizeContainerPath(input)
  return input.endsWith('/') && normalized !== '/' ? `${normalized}/` : normalized
}
