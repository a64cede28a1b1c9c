import type { Worker } from 'node:worker_threads'
import { type BirpcReturn, createBirpc } from 'birpc'
import { AppError, appError } from '#shared/errors/index.ts'
import { nestingError, type WorkerApi } from './serveJobs.ts'
import { isOutOfMemory, spawnWorker, type WorkerLimits } from './spawn.ts'

interface JobWorkerOptions extends WorkerLimits {
  readonly url: URL
  readonly timeoutMs: number
  /** Idle time before the worker is stopped. Null keeps the worker and its state alive. */
  readonly idleMs?: number | null | undefined
}

export interface RunOptions {
  readonly timeoutMs?: number | undefined
  readonly signal?: AbortSignal | undefined
}

interface Thread<Job> {
  readonly worker: Worker
  readonly rpc: BirpcReturn<WorkerApi<Job>, object>
  readonly ready: Promise<void>
}

/** Time for a canceled job to stop by itself, which preserves the worker's state. */
const cancelGraceMs = 500

/** Runs jobs one at a time in a worker thread, and replaces the worker when a job exceeds a limit. */
export class JobWorker<Job> {
  readonly #options: JobWorkerOptions
  /** 1 while the running job is canceled. Shared with the worker. */
  readonly #cancelFlag = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT))
  readonly #cancelCallbacks = new Set<() => void>()
  #queue: Promise<unknown> = Promise.resolve()
  #thread: Thread<Job> | null = null
  #idleTimer: NodeJS.Timeout | undefined
  #generation = 0

  constructor(options: JobWorkerOptions) {
    this.#options = options
  }

  get isRunning(): boolean {
    return this.#thread !== null
  }

  /**
   * @param createJob called just before the job runs. `generation` increases when the worker restarts.
   * @throws AppError `cancelled` on abort, or `invalid` if a time, memory or nesting limit is exceeded
   */
  async run(createJob: (generation: number) => Job, options: RunOptions = {}): Promise<unknown> {
    const { signal, timeoutMs = this.#options.timeoutMs } = options
    if (signal?.aborted) throw canceledError()
    const { promise, resolve, reject } = Promise.withResolvers<unknown>()
    const controller = new AbortController()
    const cancel = (): void => {
      controller.abort()
      reject(canceledError())
    }
    this.#cancelCallbacks.add(cancel)
    signal?.addEventListener('abort', cancel)
    this.#queue = this.#queue
      .then(() => this.#execute(createJob, timeoutMs, controller.signal))
      .then(resolve, reject)
    return promise.finally(() => {
      this.#cancelCallbacks.delete(cancel)
      signal?.removeEventListener('abort', cancel)
    })
  }

  /** Stops the worker and cancels all jobs. */
  close(): void {
    for (const cancel of this.#cancelCallbacks) cancel()
    this.#stop(canceledError())
  }

  async #execute(
    createJob: (generation: number) => Job,
    timeoutMs: number,
    signal: AbortSignal,
  ): Promise<unknown> {
    if (signal.aborted) return undefined
    clearTimeout(this.#idleTimer)
    this.#thread ??= this.#start()
    const thread = this.#thread
    let timer: NodeJS.Timeout | undefined
    thread.worker.ref()
    try {
      // Startup does not count toward the timeout.
      await thread.ready
      if (signal.aborted) return undefined
      Atomics.store(this.#cancelFlag, 0, 0)
      timer = setTimeout(() => this.#stop(timeoutError(timeoutMs)), timeoutMs)
      signal.onabort = () => {
        Atomics.store(this.#cancelFlag, 0, 1)
        clearTimeout(timer)
        timer = setTimeout(() => this.#stop(canceledError()), cancelGraceMs).unref()
      }
      const result = await thread.rpc.run(createJob(this.#generation))
      if ('error' in result) throw new AppError(result.error)
      return result.value
    } catch (error) {
      if (!(error instanceof RangeError)) throw error
      // The job could not be cloned. Restart the worker, which missed the state sent with the job.
      this.#stop(canceledError())
      throw new AppError(nestingError)
    } finally {
      signal.onabort = null
      clearTimeout(timer)
      thread.worker.unref()
      const { idleMs = 30_000 } = this.#options
      if (idleMs !== null && this.#thread !== null)
        this.#idleTimer = setTimeout(() => this.#stop(canceledError()), idleMs).unref()
    }
  }

  #start(): Thread<Job> {
    this.#generation++
    const onExit = (error: unknown): void => {
      if (this.#thread?.worker === worker)
        this.#stop(isOutOfMemory(error) ? outOfMemoryError() : (error as Error))
    }
    const worker = spawnWorker({ ...this.#options, data: this.#cancelFlag, onExit })
    const rpc = createBirpc<WorkerApi<Job>, object>(
      {},
      {
        post: data => worker.postMessage(data),
        on: listener => void worker.on('message', listener),
        timeout: -1,
      },
    )
    return { worker, rpc, ready: rpc.ready() }
  }

  /** Rejects the running job with `reason`. */
  #stop(reason: Error): void {
    clearTimeout(this.#idleTimer)
    this.#idleTimer = undefined
    const thread = this.#thread
    this.#thread = null
    void thread?.worker.terminate()
    void Promise.resolve().then(() => thread?.rpc.$close(reason))
  }
}

function canceledError(): AppError {
  return appError('cancelled', 'The operation was canceled.')
}

function timeoutError(timeoutMs: number): AppError {
  const message = `Timed out after ${timeoutMs / 1000} s. An expression or object takes too long to process.`
  return new AppError({ kind: 'invalid', reason: 'JobTimeout', message })
}

function outOfMemoryError(): AppError {
  const message = 'The input needs too much memory to process. Split it into smaller parts.'
  return new AppError({ kind: 'invalid', reason: 'LimitExceeded', message })
}
