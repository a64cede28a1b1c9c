import { Worker } from 'node:worker_threads'

interface SpawnOptions {
  readonly url: URL
  readonly memoryMb: number
  readonly data: unknown
  /** Called once if the worker crashes or exits, including after `terminate`. */
  readonly onExit: (error: unknown) => void
}

export function spawnWorker({ url, memoryMb, data, onExit }: SpawnOptions): Worker {
  const worker = new Worker(url, { workerData: data, resourceLimits: { maxOldGenerationSizeMb: memoryMb } })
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
