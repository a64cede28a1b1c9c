import { spawn } from 'node:child_process'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import type { Browser } from '@playwright/test'
import { launchBrowser, measurePageHeap, openPage, pause, showPods } from './browser.ts'
import { report } from './figures.ts'
import { type FakeCluster, type Folder, startFakeCluster, startMeasuredApp, withFolder } from './product.ts'

const mebibyte = 1024 * 1024
const sizes = [1000, 10_000, 100_000] as const

interface MemoryUsage {
  /** In bytes: the main process's RSS and live heap, and the renderer's heap. */
  readonly rss: number
  readonly live: number
  readonly page: number
}

/** Measures memory while listing every pod, compared with a naive client that keeps full objects. */
export function benchMemory(): Promise<void> {
  return withFolder(folder => measureSizes(folder))
}

async function measureSizes(folder: Folder): Promise<void> {
  const browser = await launchBrowser()
  const usageByCount = new Map<number, MemoryUsage>()
  try {
    for (const count of sizes) {
      const cluster = await startFakeCluster(count)
      try {
        const usage = await measure(browser, folder, cluster, count)
        usageByCount.set(count, usage)
        report(`memory.${count}.main.rss`, usage.rss / mebibyte, 'MiB')
        report(`memory.${count}.main.live`, usage.live / mebibyte, 'MiB')
        report(`memory.${count}.renderer.heap`, usage.page / mebibyte, 'MiB')
        const naive = await measureNaive(cluster, count)
        report(`memory.${count}.naive.rss`, naive.rss / mebibyte, 'MiB')
        report(`memory.${count}.naive.live`, naive.live / mebibyte, 'MiB')
        report(`memory.${count}.naive-to-ours.live`, naive.live / (usage.live + usage.page), 'times')
      } finally {
        await cluster.stop()
      }
    }
  } finally {
    await browser.close()
  }
  const [small, large] = [usageByCount.get(1000), usageByCount.get(100_000)]
  if (small === undefined || large === undefined) throw new Error('a size was not measured')
  const addedPodsIn10k = (100_000 - 1000) / 10_000
  report(
    'memory.per-10000.rss-and-renderer',
    (large.rss + large.page - small.rss - small.page) / mebibyte / addedPodsIn10k,
    'MiB',
    '60',
  )
  report(
    'memory.per-10000.live',
    (large.live + large.page - small.live - small.page) / mebibyte / addedPodsIn10k,
    'MiB',
    '60',
  )
  report('memory.renderer.growth', (large.page - small.page) / mebibyte, 'MiB', '20')
}

async function measure(
  browser: Browser,
  folder: Folder,
  cluster: FakeCluster,
  count: number,
): Promise<MemoryUsage> {
  const kubeconfig = await folder.kubeconfig(`crowd-${count}`, [{ name: 'crowd', server: cluster.server }])
  const app = await startMeasuredApp({ kubeconfig })
  const page = await openPage(browser)
  try {
    await showPods(page, app.url, kubeconfig, count)
    await pause(2000)
    const { rss, live } = await app.memory()
    return { rss, live, page: await measurePageHeap(page) }
  } finally {
    await page.context().close()
    await app.stop()
  }
}

function measureNaive(
  cluster: FakeCluster,
  count: number,
): Promise<{ readonly rss: number; readonly live: number }> {
  const child = spawn(
    process.execPath,
    [
      '--disable-warning=ExperimentalWarning',
      '--max-old-space-size=8192',
      join(import.meta.dirname, 'naive.ts'),
      cluster.server,
    ],
    { stdio: ['ignore', 'pipe', 'inherit'] },
  )
  return new Promise((resolve, reject) => {
    createInterface({ input: child.stdout }).once('line', line => {
      const result = JSON.parse(line) as { count: number; rss: number; live: number }
      if (result.count === count) resolve(result)
      else reject(new Error(`the naive client read ${result.count} of ${count} pods`))
    })
    child.once('close', code => reject(new Error(`the naive client exited with code ${code}`)))
  })
}
