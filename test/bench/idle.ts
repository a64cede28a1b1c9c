import { connectClient } from '../client/index.ts'
import { isLive, tableViewParams } from '../live/runningApp.ts'
import { pause } from './browser.ts'
import { report } from './figures.ts'
import { readCpuSeconds, readResidentBytes } from './process.ts'
import { type Folder, startFakeCluster, startMeasuredApp, withFolder } from './product.ts'

const kinds = [
  { group: '', version: 'v1', resource: 'pods' },
  { group: '', version: 'v1', resource: 'namespaces' },
  { group: '', version: 'v1', resource: 'services' },
  { group: '', version: 'v1', resource: 'nodes' },
  { group: 'apps', version: 'v1', resource: 'deployments' },
] as const
const settleMs = 5000
const measureMs = 15_000

/** Measures idle CPU and memory with five open lists per context. */
export async function benchIdle(): Promise<void> {
  for (const contexts of [5, 20]) await measure(contexts)
}

function measure(contextCount: number): Promise<void> {
  return withFolder(folder => measureIdleUsage(folder, contextCount))
}

async function measureIdleUsage(folder: Folder, contextCount: number): Promise<void> {
  const cluster = await startFakeCluster(1000)
  const entries = Array.from({ length: contextCount }, (_, index) => ({
    name: `context-${index}`,
    server: cluster.server,
  }))
  const kubeconfig = await folder.kubeconfig('idle', entries)
  const app = await startMeasuredApp({ kubeconfig })
  try {
    const client = await connectClient(app.url)
    const list = await client
      .open('contexts.list', {})
      .until(({ contexts }) => contexts.length > contextCount)
    const benchContexts = list.contexts.filter(({ origin }) => origin === 'kubeconfig')
    for (const { id } of benchContexts) await client.call('contexts.open', { context: id })
    for (const { id } of benchContexts)
      for (const kind of kinds)
        await client.open('tables.view', tableViewParams(id, kind, { count: 120 })).until(isLive)
    await pause(settleMs)
    const before = (await readCpuSeconds(app.pid)) ?? Number.NaN
    const start = performance.now()
    await pause(measureMs)
    const cpuSeconds = ((await readCpuSeconds(app.pid)) ?? Number.NaN) - before
    const cpuFraction = cpuSeconds / ((performance.now() - start) / 1000)
    report(
      `idle.${contextCount}-contexts.processor`,
      cpuFraction * 100,
      '%',
      contextCount === 20 ? '2' : 'report',
    )
    report(
      `idle.${contextCount}-contexts.rss`,
      ((await readResidentBytes(app.pid)) ?? Number.NaN) / 1024 / 1024,
      'MiB',
    )
    client.close()
  } finally {
    await app.stop()
    await cluster.stop()
  }
}
