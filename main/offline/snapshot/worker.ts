import { parentPort, workerData } from 'node:worker_threads'
import { systemClock } from '#shared/async/index.ts'
import type { SampleWorkerOptions, SnapshotWorkerData, SnapshotWorkerMessage } from './workerProtocol.ts'

// Serves the sample cluster or one snapshot until the worker is terminated.
const port = parentPort
if (port === null) throw new Error('the in-memory server must run in a worker thread')
const postMessage = (message: SnapshotWorkerMessage): void => port.postMessage(message)
const options = workerData as SnapshotWorkerData

// Import lazily so that each worker loads only the code for its mode.
if (options.mode === 'sample') await serveSample(options)
else if (options.mode === 'manifests') {
  const { renderManifests } = await import('./building/renderManifests.ts')
  port.postMessage(await renderManifests(options))
} else {
  const { serveSnapshot } = await import('./reading/index.ts')
  await serveSnapshot(options, postMessage)
}

async function serveSample({ socketPath, isStatic }: SampleWorkerOptions): Promise<void> {
  const sample = await import('#main/offline/sample/index.ts')
  const { createSnapshotServer } = await import('#main/offline/simulator/server/index.ts')
  const store = sample.createSampleStore(systemClock.now())
  sample.updateMetrics(store, systemClock.now())
  const server = createSnapshotServer(store, {
    versionSuffix: 'sample',
    extraKinds: sample.metricsKinds,
    dryRuns: { webhooks: sample.sampleWebhooks },
    isWritable: true,
    logs: sample.createSamplePodLogs(systemClock),
    log: text => postMessage({ kind: 'log', text }),
  })
  if (!isStatic) sample.startSampleActivity(store, systemClock, { isManaged: server.isManaged })
  await server.listen(socketPath)
  postMessage({ kind: 'ready' })
}
