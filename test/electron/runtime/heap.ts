import { syncBuiltinESMExports } from 'node:module'
import threads, { type WorkerOptions } from 'node:worker_threads'

/**
 * All heaps of an Electron process share 4 GB, and running out aborts the app. Filling that much memory
 * is too slow for a test, so the mock rejects a worker that could take more than a quarter.
 */
const maxWorkerHeapMb = 1024

class CappedWorker extends threads.Worker {
  constructor(file: string | URL, options?: WorkerOptions) {
    const limitMb = options?.resourceLimits?.maxOldGenerationSizeMb ?? Number.POSITIVE_INFINITY
    if (limitMb > maxWorkerHeapMb)
      throw new Error(`A worker heap of ${limitMb} MB could exhaust the 4 GB of an Electron process.`)
    super(file, options)
  }
}

export function emulateHeapCap(): void {
  Reflect.set(threads, 'Worker', CappedWorker)
  syncBuiltinESMExports()
}
