/** Terminating a worker leaves its child processes running, so a worker that builds is asked to stop them first. */

import { parentPort, type Worker } from 'node:worker_threads'
import { appError } from '#shared/errors/index.ts'
import type { BuildGuard, SnapshotWorkerRequest } from '../workerProtocol.ts'

const [idle, building, stopped] = [0, 1, 2]
const stopTimeoutMs = 10_000

export const createBuildGuard = (): BuildGuard => new Int32Array(new SharedArrayBuffer(4))

export async function stopWorker(worker: Worker, guard: BuildGuard): Promise<void> {
  if (Atomics.compareExchange(guard, 0, idle, stopped) === building && worker.threadId !== -1) {
    worker.postMessage({ kind: 'cancel' } satisfies SnapshotWorkerRequest)
    await Atomics.waitAsync(guard, 0, building, stopTimeoutMs).value
  }
  await worker.terminate()
}

/** Runs in the worker. `build` must not settle before its processes have ended. */
export async function runGuarded<T>(
  guard: BuildGuard,
  build: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const canceled = appError('cancelled', 'The build was canceled.')
  if (Atomics.compareExchange(guard, 0, idle, building) !== idle) throw canceled
  const controller = new AbortController()
  const onRequest = ({ kind }: SnapshotWorkerRequest): void => {
    if (kind === 'cancel') controller.abort(canceled)
  }
  parentPort?.on('message', onRequest)
  try {
    return await build(controller.signal)
  } finally {
    parentPort?.off('message', onRequest)
    Atomics.store(guard, 0, stopped)
    Atomics.notify(guard, 0)
  }
}
