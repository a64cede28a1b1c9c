/** Records 2 and 20 contexts with 300 policies and 200 CRDs each, and reads a timeline with 10,000 Pods. */
import { globSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { connectClient } from '../client/index.ts'
import { pause } from './browser.ts'
import { report } from './figures.ts'
import { readCpuSeconds } from './process.ts'
import { startFakeCluster, startMeasuredApp, withFolder } from './product.ts'

const idleMs = 20_000

export async function benchTimeline(): Promise<void> {
  const cluster = await startFakeCluster(10_000, 0, { admission: 1, crds: 200 })
  try {
    for (const count of [2, 20])
      await withFolder(async folder => {
        const contexts = Array.from({ length: count }, (_, index) => ({
          name: `c${index}`,
          server: cluster.server,
        }))
        await measure(await folder.kubeconfig('timeline', contexts), count)
      })
  } finally {
    await cluster.stop()
  }
}

async function measure(kubeconfig: string, count: number): Promise<void> {
  const app = await startMeasuredApp({ kubeconfig })
  try {
    const id = `timeline.${count}-contexts`
    const client = await connectClient(app.url)
    await client.call('settings.change', { recordTimeline: false })
    const list = await client.open('contexts.list', {}).until(({ contexts }) => contexts.length > count)
    const contexts = list.contexts.flatMap(entry => (entry.origin === 'kubeconfig' ? entry.id : []))
    for (const context of contexts) {
      await client.call('contexts.open', { context })
      await client.open('resources.discovery', { context }).until(({ readAt }) => readAt > 0, 60_000)
    }
    await pause(5000)
    const { live } = await app.memory()
    const time = async (phase: string, run: () => Promise<unknown>): Promise<void> => {
      await app.monitorEventLoop()
      const start = performance.now()
      await run()
      report(`${id}.${phase}`, performance.now() - start, 'ms')
      report(`${id}.${phase}.longest-task`, (await app.loopStats()).longestTask, 'ms', '20')
    }
    await time('record', async () => {
      await client.call('settings.change', { recordTimeline: true })
      while ((await countIndexes(app.dataFolder)) < count) await pause(200)
    })
    await pause(5000)
    report(`${id}.main-heap`, ((await app.memory()).live - live) / 1e6, 'MB')
    await time('read', async () => {
      const stream = client.open('timeline.changes', {
        context: contexts[0] ?? '',
        durationMs: 3_600_000,
        namespace: '',
      })
      const { incomplete } = await stream.until(({ isLoading }) => !isLoading, 300_000)
      stream.close()
      if (incomplete.length > 0) throw new Error(incomplete.join('\n'))
    })
    // The worker stops after 30 idle seconds.
    await pause(35_000)
    const cpuBefore = (await readCpuSeconds(app.pid)) ?? Number.NaN
    await pause(idleMs)
    const cpuSeconds = ((await readCpuSeconds(app.pid)) ?? Number.NaN) - cpuBefore
    report(`${id}.idle-processor`, (cpuSeconds / (idleMs / 1000)) * 100, '%', '2')
    client.close()
  } finally {
    await app.stop()
  }
}

/** The number of recordings that have the last CRD and policy. */
async function countIndexes(dataFolder: string): Promise<number> {
  const files = globSync(join(dataFolder, '**/timeline/*/index.json'))
  const texts = await Promise.all(files.map(file => readFile(file, 'utf8')))
  return texts.filter(text => text.includes('group199.example.com') && text.includes('policy-299')).length
}
