import { parentPort, workerData } from 'node:worker_threads'
import { createBirpc } from 'birpc'
import { type AppErrorBody, isAppError } from '#shared/errors/index.ts'

export interface WorkerApi<Job> {
  ready(): void
  run(job: Job): { readonly value: unknown } | { readonly error: AppErrorBody }
}

export const nestingError: AppErrorBody = {
  kind: 'invalid',
  reason: 'LimitExceeded',
  message: 'The input is nested too deeply to process.',
}

/** Runs a `JobWorker`'s jobs. Long jobs should poll `isCanceled`, or canceling restarts the worker. */
export function serveJobs<Job>(handle: (job: Job, isCanceled: () => boolean) => unknown): void {
  const port = parentPort
  if (port === null) throw new Error('serveJobs must run in a worker thread')
  const isCanceled = (): boolean => Atomics.load(workerData as Int32Array, 0) === 1
  const api: WorkerApi<Job> = {
    ready: () => undefined,
    run(job) {
      try {
        return { value: handle(job, isCanceled) }
      } catch (error) {
        if (isAppError(error)) return { error: error.body }
        if (error instanceof RangeError) return { error: nestingError }
        throw error
      }
    },
  }
  createBirpc(api, {
    post: data => port.postMessage(data),
    on: listener => void port.on('message', listener),
  })
}
