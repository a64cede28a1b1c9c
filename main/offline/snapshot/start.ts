import { tmpdir } from 'node:os'
import { spawnWorker } from '#main/platform/workers/spawn.ts'
import { privateAddress } from './address.ts'
import { defaultWorkerUrl, type FromWorker, type WorkerStart } from './threads.ts'

export interface SampleOptions {
  /** Folder in which the socket's private folder is made; the system's temporary one by default. */
  readonly folder?: string
  /** True: nothing changes, for screenshots and for tests that count. */
  readonly still?: boolean
  /** Seed of the changes. */
  readonly seed?: number
  /** The worker's file, where it is not beside this one. */
  readonly workerUrl?: URL
  /** Told about faults of the server. */
  readonly log?: (message: string) => void
}

export interface Sample {
  /** Unix socket, or named pipe on Windows, at which the API is served over HTTP/1.1. */
  readonly socketPath: string
  /** Ends the server and its thread and removes the socket's folder. May be called twice. */
  stop(): Promise<void>
}

/**
 * Starts the sample cluster in a thread of its own. Rejects when it cannot be served; nothing is
 * left behind then.
 */
export async function startSample(options: SampleOptions = {}): Promise<Sample> {
  const address = await privateAddress(options.folder ?? tmpdir())
  const start: WorkerStart = {
    serves: 'sample',
    socketPath: address.socketPath,
    still: options.still ?? false,
    seed: options.seed ?? 1,
  }
  const ready = Promise.withResolvers<void>()
  let isStopped = false
  const worker = spawnWorker({
    url: options.workerUrl ?? defaultWorkerUrl,
    memoryMb: 2048,
    data: start,
    onExit: error => {
      ready.reject(error)
      if (!isStopped) options.log?.(`The sample cluster stopped: ${String(error)}`)
    },
  })
  worker.on('message', (message: FromWorker) => {
    if (message.kind === 'ready') ready.resolve()
    else if (message.kind === 'log') options.log?.(message.text)
  })
  const stop = async (): Promise<void> => {
    isStopped = true
    await worker.terminate()
    await address.remove()
  }
  try {
    await ready.promise
  } catch (error) {
    await stop()
    throw error
  }
  worker.unref()
  return { socketPath: address.socketPath, stop }
}
