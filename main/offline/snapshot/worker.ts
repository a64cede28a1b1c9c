import { parentPort, workerData } from 'node:worker_threads'
import { systemClock } from '#shared/async/index.ts'
import { assertNever } from '#shared/errors/index.ts'
import type { SnapshotWorkerData, SnapshotWorkerMessage } from './workerProtocol.ts'

// Serves the sample cluster or one snapshot until the worker is terminated.
const port = parentPort
if (port === null) throw new Error('the in-memory server runs in a worker thread')
const postMessage = (message: SnapshotWorkerMessage): void => port.postMessage(message)
const options = workerData as SnapshotWorkerData

switch (options.mode) {
  case 'sample':
    await serveSample(options)
    break
  case 'snapshot': {
    // Import lazily so that each worker loads only the code for its mode.
    const { serveSnapshot } = await import('./reading/index.ts')
    await serveSnapshot(options, postMessage)
    break
  }
  default:
    assertNever(options)
}

async function serveSample({
  socketPath,
  isStatic,
  seed,
}: Extract<SnapshotWorkerData, { readonly mode: 'sample' }>): Promise<void> {
  const {
    updateMetrics,
    metricsKinds,
    samplePodLogs,
    createSampleStore,
    sampleWebhooks,
    startSampleActivity,
  } = await import('#main/offline/sample/index.ts')
  const { createSnapshotServer } = await import('#main/offline/simulator/server/index.ts')
  const store = createSampleStore(systemClock.now())
  updateMetrics(store, systemClock.now())
  const server = createSnapshotServer(store, {
    versionSuffix: 'sample',
    kinds: metricsKinds,
    dryRuns: { webhooks: sampleWebhooks },
    isWritable: true,
    seed,
    logs: samplePodLogs(systemClock),
    log: text => postMessage({ kind: 'log', text }),
  })
  if (!isStatic) startSampleActivity(store, systemClock, { seed, isManaged: server.isManaged })
  await server.listen(socketPath)
  postMessage({ kind: 'ready' })
}
