import { once } from 'node:events'
import { createWriteStream } from 'node:fs'
import { readFile, stat } from 'node:fs/promises'
import { join } from 'node:path'
import type { SnapshotStatus } from '#shared/ipc/index.ts'
import { type Client, connectClient } from '../client/index.ts'
import { isLive, tableViewParams } from '../live/runningApp.ts'
import { createLargeStore } from '../support/simulator/largeCluster.ts'
import { report } from './figures.ts'
import { startMeasuredApp, withFolder } from './product.ts'

const podCount = 50_000
const mebibyte = 1024 * 1024
const timeoutMs = 180_000

/** Measures loading, listing and canceling a 50,000-pod `kubectl get pods -A -o json` snapshot. */
export function benchSnapshot(): Promise<void> {
  return withFolder(async folder => {
    const file = join(folder.path, 'pods.json')
    await writePods(file)
    report('dump.size', (await stat(file)).size / mebibyte, 'MiB', 'report')
    const app = await startMeasuredApp({})
    try {
      const client = await connectClient(app.url)
      const { context } = await client.call('snapshots.add', { paths: [file] })
      const status = client.open('snapshots.list', {})
      const waitForPhase = (predicate: (phase: SnapshotStatus) => boolean) =>
        status.until(
          list => list.some(snapshot => snapshot.context === context && predicate(snapshot.status)),
          timeoutMs,
        )
      const idleMiB = (await readPeakBytes(app.pid)) / mebibyte
      await app.monitorEventLoop()
      const start = performance.now()
      await client.call('contexts.open', { context })
      await waitForPhase(({ phase }) => phase === 'ready')
      report('dump.read', (performance.now() - start) / 1000, 's', '60')
      const { longestTask, longestDelay } = await app.loopStats()
      report('dump.main-thread.longest-task', longestTask, 'ms', '50')
      report('dump.main-thread.longest-delay', longestDelay, 'ms')
      report('dump.memory.peak', (await readPeakBytes(app.pid)) / mebibyte - idleMiB, 'MiB', '600')
      await listPods(client, context)
      await client.call('contexts.close', { context })
      await client.call('contexts.open', { context })
      await waitForPhase(phase => phase.phase === 'loading' && phase.objectCount > podCount / 5)
      const cancelStart = performance.now()
      await client.call('contexts.close', { context })
      await waitForPhase(({ phase }) => phase === 'closed')
      report('dump.cancel', performance.now() - cancelStart, 'ms', '500')
      client.close()
    } finally {
      await app.stop()
    }
  })
}

async function listPods(client: Client, context: string): Promise<void> {
  const start = performance.now()
  const view = client.open(
    'tables.view',
    tableViewParams(context, { group: '', version: 'v1', resource: 'pods' }, { count: 120 }),
  )
  await view.until(({ rows }) => rows.length > 0, timeoutMs)
  report('dump.first-rows', performance.now() - start, 'ms')
  await view.until(isLive, timeoutMs)
  report('dump.all-rows', (performance.now() - start) / 1000, 's')
  view.close()
}

/** Returns the process's peak resident memory. */
async function readPeakBytes(pid: number): Promise<number> {
  const status = await readFile(`/proc/${pid}/status`, 'utf8')
  return Number(/^VmHWM:\s+(\d+) kB$/m.exec(status)?.[1] ?? Number.NaN) * 1024
}

/** Streams the output, which is too large for one string. */
async function writePods(file: string): Promise<void> {
  const store = createLargeStore(podCount, Date.now(), 10)
  const stream = createWriteStream(file)
  const write = async (text: string): Promise<void> => {
    if (!stream.write(text)) await once(stream, 'drain')
  }
  await write('{\n    "apiVersion": "v1",\n    "items": [\n')
  let separator = ''
  for (const pod of store.collection({ group: '', resource: 'pods' }).list()) {
    await write(separator + JSON.stringify(pod, null, 4).replace(/^/gm, '        '))
    separator = ',\n'
  }
  stream.end('\n    ],\n    "kind": "List",\n    "metadata": {\n        "resourceVersion": ""\n    }\n}\n')
  await once(stream, 'close')
}
