import { rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname } from 'node:path'
import { MessageChannel, type Worker } from 'node:worker_threads'
import type { Coverage } from '#main/offline/repository/index.ts'
import { isOutOfMemory, spawnWorker } from '#main/platform/workers/spawn.ts'
import { AppError, type AppErrorBody, errorMessage } from '#shared/errors/index.ts'
import type { PartialLists, Snapshot } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import type { FilePosition, ResultObject } from '#shared/printing/results.ts'
import { createPrivateAddress, type SocketAddress } from '../address.ts'
import { createBuildGuard, stopWorker } from '../building/buildGuard.ts'
import { getMemoryLimit, outOfMemoryError } from '../memory.ts'
import {
  type BuildOptions,
  defaultWorkerUrl,
  type SnapshotWorkerData,
  type SnapshotWorkerMessage,
  type SnapshotWorkerRequest,
} from '../workerProtocol.ts'

export interface OpenSnapshotOptions {
  readonly context: ContextId
  readonly name: string
  readonly paths: readonly string[]
  readonly assumeComplete?: boolean
  readonly build?: BuildOptions
  readonly log: (text: string) => void
  /** Called when `state` changes. */
  readonly onChange: () => void
  readonly socketFolder?: string
  readonly heapLimitMb?: number
}

type LoadState = Pick<Snapshot, 'status' | 'problems' | 'problemCount' | 'notes' | 'repository'>

/**
 * Owns the worker that loads a snapshot and serves it on a private socket. The worker starts on the first
 * call to `ready`, and `close` terminates it and its builds.
 */
export class OpenSnapshot {
  readonly #options: OpenSnapshotOptions
  #address: Promise<SocketAddress> | null = null
  #worker: Worker | null = null
  #ready: Promise<void> | null = null
  /** Has no effect once `#ready` has settled. */
  #rejectReady: (error: AppError) => void = () => undefined
  #isClosed = false
  #guard = createBuildGuard()
  #coverage: Coverage | undefined
  #isDamaged = false
  #partialLists: PartialLists | undefined
  #state: LoadState = { status: { phase: 'closed' }, problems: [], problemCount: 0 }

  constructor(options: OpenSnapshotOptions) {
    this.#options = options
  }

  get state(): LoadState {
    return this.#state
  }

  async socketPath(): Promise<string> {
    this.#address ??= createPrivateAddress(this.#options.socketFolder ?? tmpdir())
    return (await this.#address).socketPath
  }

  /**
   * Resolves once the snapshot is being served.
   * @throws AppError
   */
  ready(): Promise<void> {
    if (this.#isClosed) return Promise.reject(this.#closedError())
    this.#ready ??= this.#start()
    return this.#ready
  }

  get partialLists(): PartialLists | undefined {
    return this.#partialLists
  }

  get coverage(): Coverage | undefined {
    return this.#coverage
  }

  /** The positions of built objects, in the same order. */
  locate(objects: readonly ResultObject[]): Promise<readonly (FilePosition | undefined)[]> {
    const worker = this.#worker
    if (worker === null || this.#coverage === undefined) return Promise.resolve([])
    const { port1, port2: replyPort } = new MessageChannel()
    return new Promise<readonly (FilePosition | undefined)[]>(resolve => {
      port1.once('message', resolve).once('close', () => resolve([]))
      worker.postMessage({ kind: 'locate', objects, replyPort } satisfies SnapshotWorkerRequest, [replyPort])
    }).finally(() => port1.close())
  }

  get isDamaged(): boolean {
    return this.#isDamaged
  }

  /** After a failure, makes the next call to `ready` load the snapshot again. */
  retry(): void {
    if (this.#state.status.phase === 'failed') this.#ready = null
  }

  async close(): Promise<void> {
    this.#isClosed = true
    this.#rejectReady(this.#closedError())
    if (this.#worker !== null) await stopWorker(this.#worker, this.#guard)
    await (await this.#address)?.remove()
  }

  #start(): Promise<void> {
    this.#setState(
      { phase: 'loading', fileCount: 0, objectCount: 0, bytes: 0, bytesTotal: null },
      emptyReport,
    )
    const ready = new Promise<void>((resolve, reject) => {
      this.#rejectReady = reject
      this.#startWorker(resolve).catch((error: unknown) =>
        this.#fail(unexpectedError(error, this.#options.name)),
      )
    })
    // Avoid an unhandled rejection. The status also reports the error.
    ready.catch(() => undefined)
    return ready
  }

  async #startWorker(resolve: () => void): Promise<void> {
    const { paths, name, log, assumeComplete = false, heapLimitMb = getHeapLimitMb() } = this.#options
    const socketPath = await this.socketPath()
    // A failed worker leaves its socket behind.
    if (process.platform !== 'win32') await rm(socketPath, { force: true })
    if (this.#isClosed) return
    this.#guard = createBuildGuard()
    // The socket's folder is removed even if the worker crashes.
    const build = {
      ...this.#options.build,
      guard: this.#guard,
      ...(process.platform !== 'win32' && { tempFolder: dirname(socketPath) }),
    }
    const workerData: SnapshotWorkerData = {
      mode: 'snapshot',
      socketPath,
      paths,
      name,
      assumeComplete,
      build,
    }
    const worker = spawnWorker({
      url: defaultWorkerUrl,
      memoryMb: heapLimitMb,
      data: workerData,
      onExit: error => {
        if (this.#worker === worker)
          this.#fail(isOutOfMemory(error) ? outOfMemoryError(name) : unexpectedError(error, name))
      },
    })
    this.#worker = worker
    worker.on('message', (message: SnapshotWorkerMessage) => {
      if (this.#isClosed || this.#worker !== worker) return
      if (message.kind === 'log') log(message.text)
      else this.#handleMessage(message, resolve)
    })
  }

  #handleMessage(
    message: Exclude<SnapshotWorkerMessage, { readonly kind: 'log' }>,
    resolve: () => void,
  ): void {
    switch (message.kind) {
      case 'progress':
        this.#setState({ phase: 'loading', ...message.progress }, this.#state)
        return
      case 'read': {
        const { fileCount, objectCount, kindCount, includedKinds, latestTimestamp, report } = message
        this.#coverage = message.coverage
        this.#isDamaged = message.hasDataLoss
        this.#partialLists = Object.keys(message.partialLists).length > 0 ? message.partialLists : undefined
        this.#setState(
          { phase: 'ready', fileCount, objectCount, kindCount, resources: includedKinds, latestTimestamp },
          report,
        )
        // The worker should keep the process alive only while it is loading.
        this.#worker?.unref()
        resolve()
        return
      }
      case 'failed':
        this.#fail({ ...message.error }, message.report)
        return
      case 'ready':
        return
    }
  }

  #fail(error: AppErrorBody, report: Omit<LoadState, 'status'> = this.#state): void {
    if (this.#isClosed || this.#state.status.phase === 'failed') return
    const body = { ...error, context: this.#options.context }
    const worker = this.#worker
    this.#worker = null
    void worker?.terminate()
    this.#setState({ phase: 'failed', error: body }, report)
    // Later connection attempts must fail too.
    const failed = Promise.reject(new AppError(body))
    failed.catch(() => undefined)
    this.#ready = failed
    this.#rejectReady(new AppError(body))
  }

  #setState(
    status: LoadState['status'],
    { problems, problemCount, notes, repository }: Omit<LoadState, 'status'>,
  ): void {
    this.#state = {
      status,
      problems,
      problemCount,
      ...(notes && { notes }),
      ...(repository && { repository }),
    }
    this.#options.onChange()
  }

  #closedError(): AppError {
    const { context, name } = this.#options
    return new AppError({ kind: 'cancelled', context, message: `The snapshot ${name} was closed.` })
  }
}

const emptyReport = { problems: [], problemCount: 0 } as const

/** The objects themselves are stored outside the heap. */
function getHeapLimitMb(): number {
  return Math.round(Math.min(4096, Math.max(512, getMemoryLimit() / 2 ** 20)))
}

function unexpectedError(error: unknown, name: string): AppErrorBody {
  const reason = errorMessage(error)
  return { kind: 'internal', message: `Cannot open the snapshot ${name}: ${reason}.` }
}
