import { Worker } from 'node:worker_threads'

export interface WorkerLimits {
  readonly memoryMb: number
  /** V8 does not release the young generation once it grows. A limit saves memory in a long-lived worker. */
  readonly youngGenerationMb?: number
}

interface SpawnOptions extends WorkerLimits {
  readonly url: URL
  readonly data: unknown
  /** Called once if the worker crashes or exits, including after `terminate`. */
  readonly onExit: (error: unknown) => void
}

/** Electron's V8 has 4 GB for all heaps of the process, and aborts the app when they are used up. */
export const maxElectronMemoryMb = 1024

export function spawnWorker({ url, memoryMb, youngGenerationMb, data, onExit }: SpawnOptions): Worker {
  const maxMemoryMb = process.versions.electron === undefined ? memoryMb : maxElectronMemoryMb
  const resourceLimits = {
    maxOldGenerationSizeMb: Math.min(memoryMb, maxMemoryMb),
    maxYoungGenerationSizeMb: youngGenerationMb,
  }
  const worker = new Worker(url, { workerData: data, resourceLimits })
  let failure: unknown
  worker.on('error', error => {
    failure = error
  })
  worker.once('exit', code => onExit(failure ?? new Error(`the worker thread exited with code ${code}`)))
  return worker
}

export function isOutOfMemory(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === 'ERR_WORKER_OUT_OF_MEMORY'
}

/** The `worker.ts` next to the calling module, or its entry in the bundle. */
export function workerUrl(moduleUrl: string, bundledName: string): URL {
  return new URL(moduleUrl.endsWith('.ts') ? './worker.ts' : `./${bundledName}.js`, moduleUrl)
}
