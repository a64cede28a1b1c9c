import { rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import type { Worker } from 'node:worker_threads'
import { isOutOfMemory, spawnWorker } from '#main/platform/workers/spawn.ts'
import { AppError, type AppErrorBody, errorMessage } from '#shared/errors/index.ts'
import type { Snapshot } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { type Address, privateAddress } from '../address.ts'
import { memoryShare } from '../memory.ts'
import { defaultWorkerUrl, type FromWorker, type WorkerStart } from '../threads.ts'

export interface OpenDumpOptions {
  readonly context: ContextId
  readonly name: string
  readonly paths: readonly string[]
  readonly assumeComplete?: boolean
  readonly log: (text: string) => void
  /** Called when `state` changes. */
  readonly changed: () => void
  readonly folder?: string
  readonly workerUrl?: URL
  /** Heap limit of the worker. */
  readonly heapMegabytes?: number
}

type Reading = Pick<Snapshot, 'status' | 'problems' | 'problemCount' | 'notes' | 'warnings'>

/**
 * Owns the worker that loads a snapshot and serves it on a private socket. The worker starts on the first
 * call to `ready`, and `close` terminates it immediately.
 */
export class OpenDump {
  readonly #options: OpenDumpOptions
  #address: Promise<Address> | null = null
  #worker: Worker | null = null
  #ready: Promise<void> | null = null
  /** Has no effect once `#ready` has settled. */
  #giveUp: (error: AppError) => void = () => undefined
  #isEnded = false
  #isDamaged = false
  #reading: Reading = { status: { phase: 'closed' }, problems: [], problemCount: 0 }

  constructor(options: OpenDumpOptions) {
    this.#options = options
  }

  get reading(): Reading {
    return this.#reading
  }

  async socketPath(): Promise<string> {
    this.#address ??= privateAddress(this.#options.folder ?? tmpdir())
    return (await this.#address).socketPath
  }

  /**
   * Resolves once the snapshot is being served.
   * @throws AppError
   */
  ready(): Promise<void> {
    if (this.#isEnded) return Promise.reject(this.#cancelled())
    this.#ready ??= this.#start()
    return this.#ready
  }

  get isDamaged(): boolean {
    return this.#isDamaged
  }

  /** After a failure, makes the next call to `ready` load the snapshot again. */
  retry(): void {
    if (this.#reading.status.phase === 'failed') this.#ready = null
  }

  async end(): Promise<void> {
    this.#isEnded = true
    this.#giveUp(this.#cancelled())
    await this.#worker?.terminate()
    await (await this.#address)?.remove()
  }

  #start(): Promise<void> {
    this.#set({ phase: 'reading', files: 0, objects: 0, bytes: 0, bytesTotal: null }, nothingFound)
    const ready = new Promise<void>((resolve, reject) => {
      this.#giveUp = reject
      this.#run(resolve).catch((error: unknown) => this.#fail(unexpected(error, this.#options.name)))
    })
    // Avoid an unhandled rejection. The status also reports the error.
    ready.catch(() => undefined)
    return ready
  }

  async #run(resolve: () => void): Promise<void> {
    const { paths, name, workerUrl, log, assumeComplete = false, heapMegabytes = heapBound() } = this.#options
    const socketPath = await this.socketPath()
    // A failed worker leaves its socket behind.
    if (process.platform !== 'win32') await rm(socketPath, { force: true })
    if (this.#isEnded) return
    const start: WorkerStart = { serves: 'dump', socketPath, paths, name, assumeComplete }
    const worker = spawnWorker({
      url: workerUrl ?? defaultWorkerUrl,
      memoryMb: heapMegabytes,
      data: start,
      onExit: error => {
        if (this.#worker === worker)
          this.#fail(isOutOfMemory(error) ? tooLarge(name) : unexpected(error, name))
      },
    })
    this.#worker = worker
    worker.on('message', (message: FromWorker) => {
      if (this.#isEnded || this.#worker !== worker) return
      if (message.kind === 'log') log(message.text)
      else this.#take(message, resolve)
    })
  }

  #take(message: Exclude<FromWorker, { readonly kind: 'log' }>, resolve: () => void): void {
    switch (message.kind) {
      case 'progress':
        this.#set({ phase: 'reading', ...message.progress }, this.#reading)
        return
      case 'read': {
        const { files, objects, kinds, held, newest, report } = message
        this.#isDamaged = message.isDamaged
        this.#set({ phase: 'ready', files, objects, kinds, held, newest }, report)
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

  #fail(error: AppErrorBody, found: Omit<Reading, 'status'> = this.#reading): void {
    if (this.#isEnded || this.#reading.status.phase === 'failed') return
    const body = { ...error, context: this.#options.context }
    const worker = this.#worker
    this.#worker = null
    void worker?.terminate()
    this.#set({ phase: 'failed', error: body }, found)
    // Later connection attempts must fail too.
    const failed = Promise.reject(new AppError(body))
    failed.catch(() => undefined)
    this.#ready = failed
    this.#giveUp(new AppError(body))
  }

  #set(
    status: Reading['status'],
    { problems, problemCount, notes, warnings }: Omit<Reading, 'status'>,
  ): void {
    this.#reading = { status, problems, problemCount, ...(notes && { notes }), ...(warnings && { warnings }) }
    this.#options.changed()
  }

  #cancelled(): AppError {
    const { context, name } = this.#options
    return new AppError({ kind: 'cancelled', context, message: `The snapshot ${name} was closed.` })
  }
}

const nothingFound = { problems: [], problemCount: 0 } as const

/** The objects themselves are stored outside the heap. */
function heapBound(): number {
  return Math.round(Math.min(4096, Math.max(512, memoryShare() / 2 ** 20)))
}

function tooLarge(name: string): AppErrorBody {
  return {
    kind: 'badConfig',
    message: `Not enough memory to open the snapshot ${name}. Open a subfolder or fewer files.`,
  }
}

function unexpected(error: unknown, name: string): AppErrorBody {
  const why = errorMessage(error)
  return { kind: 'internal', message: `Cannot open the snapshot ${name}: ${why}.` }
}
