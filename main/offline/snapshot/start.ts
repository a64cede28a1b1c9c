import { tmpdir } from 'node:os'
import { spawnWorker } from '#main/platform/workers/spawn.ts'
import { createPrivateAddress } from './address.ts'
import { defaultWorkerUrl, type SnapshotWorkerData, type SnapshotWorkerMessage } from './workerProtocol.ts'

export interface SampleOptions {
  /** Parent of the socket's private folder. Defaults to the system temp directory. */
  readonly folder?: string
  /** Disables background changes, for screenshots and deterministic tests. */
  readonly isStatic?: boolean
  /** Overrides the worker script. */
  readonly workerUrl?: URL
  /** Receives internal server errors. */
  readonly log?: (message: string) => void
}

export interface SampleServer {
  /** Unix socket, or named pipe on Windows, at which the API is served over HTTP/1.1. */
  readonly socketPath: string
  /** Stops the worker and removes the socket's folder. Idempotent. */
  stop(): Promise<void>
}

/** Starts the sample cluster in a worker thread. On failure, cleans up and rejects. */
export async function startSample(options: SampleOptions = {}): Promise<SampleServer> {
  const address = await createPrivateAddress(options.folder ?? tmpdir())
  const workerData: SnapshotWorkerData = {
    mode: 'sample',
    socketPath: address.socketPath,
    isStatic: options.isStatic ?? false,
  }
  const ready = Promise.withResolvers<void>()
  let isStopped = false
  const worker = spawnWorker({
    url: options.workerUrl ?? defaultWorkerUrl,
    memoryMb: 2048,
    data: workerData,
    onExit: error => {
      ready.reject(error)
      if (!isStopped) options.log?.(`The sample cluster stopped: ${String(error)}`)
    },
  })
  worker.on('message', (message: SnapshotWorkerMessage) => {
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
