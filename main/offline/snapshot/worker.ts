import { parentPort, workerData } from 'node:worker_threads'
import { systemClock } from '#shared/async/index.ts'
import { assertNever } from '#shared/errors/index.ts'
import type { FromWorker, WorkerStart } from './threads.ts'

// Serves the sample cluster or one snapshot until the worker is terminated.
const port = parentPort
if (port === null) throw new Error('the in-memory server runs in a worker thread')
const tell = (message: FromWorker): void => port.postMessage(message)
const start = workerData as WorkerStart

switch (start.serves) {
  case 'sample':
    await serveSample(start)
    break
  case 'dump': {
    // Import lazily so that each worker loads only the code for its mode.
    const { serveDump } = await import('./reading/index.ts')
    await serveDump(start, tell)
    break
  }
  default:
    assertNever(start)
}

async function serveSample({
  socketPath,
  still,
  seed,
}: Extract<WorkerStart, { readonly serves: 'sample' }>): Promise<void> {
  const { measure, metricsKinds, samplePodLogs, sampleStore, sampleWebhooks, startSampleLife } = await import(
    '#main/offline/sample/index.ts'
  )
  const { createSnapshotServer } = await import('#main/offline/simulator/server/index.ts')
  const store = sampleStore(systemClock.now())
  measure(store, systemClock.now())
  const server = createSnapshotServer(store, {
    versionSuffix: 'sample',
    kinds: metricsKinds,
    dryRuns: { webhooks: sampleWebhooks },
    takesWrites: true,
    seed,
    logs: samplePodLogs(systemClock),
    log: text => tell({ kind: 'log', text }),
  })
  if (!still) startSampleLife(store, systemClock, { seed, isTended: server.isTended })
  await server.listen(socketPath)
  tell({ kind: 'ready' })
}
