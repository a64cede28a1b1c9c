import type { Browser, Page } from '@playwright/test'
import { launchBrowser, measurePageHeap, openPage, pause, pressKeys, showPods } from './browser.ts'
import { percentile, report } from './figures.ts'
import { serveNaiveUi } from './naiveServer.ts'
import { type FakeCluster, type Folder, startFakeCluster, startMeasuredApp, withFolder } from './product.ts'

const seconds = 10
/** The larger size measures memory only, because the naive UI cannot keep up with changes there. */
const sizes = [
  { count: 10_000, changesPerSecond: 1000 },
  { count: 50_000, changesPerSecond: 0 },
] as const
const mebibyte = 1024 * 1024

interface PageStats {
  readonly heap: number
  readonly p95: number
  readonly longTasks: number
  /** Bytes sent to the page per second. */
  readonly bytes: number
}

/** Compares Gatehouse with a naive React UI that keeps full objects in the page. */
export function benchNaiveUi(): Promise<void> {
  return withFolder(folder => measureSizes(folder))
}

async function measureSizes(folder: Folder): Promise<void> {
  const browser = await launchBrowser()
  try {
    for (const { count, changesPerSecond } of sizes) {
      const cluster = await startFakeCluster(count, changesPerSecond)
      try {
        const gatehouse = await measureGatehouse(browser, folder, cluster, count)
        const naive = await measureNaive(browser, cluster, count)
        // In figure IDs, `ours` is Gatehouse and `usual` is the naive UI.
        reportStats(`usual.${count}.ours`, gatehouse)
        reportStats(`usual.${count}.usual`, naive)
        report(`usual.${count}.heap-ratio`, naive.heap / gatehouse.heap, 'times')
        if (changesPerSecond === 0) continue
        report(`usual.${count}.input-to-paint-ratio`, naive.p95 / gatehouse.p95, 'times')
        report(`usual.${count}.bytes-ratio`, naive.bytes / gatehouse.bytes, 'times')
      } finally {
        await cluster.stop()
      }
    }
  } finally {
    await browser.close()
  }
}

function reportStats(id: string, { heap, p95, longTasks, bytes }: PageStats): void {
  report(`${id}.page-heap`, heap / mebibyte, 'MiB')
  report(`${id}.input-to-paint.p95`, p95, 'ms')
  report(`${id}.long-tasks`, longTasks, 'tasks')
  report(`${id}.bytes-a-second`, bytes, 'bytes')
}

async function measureGatehouse(
  browser: Browser,
  folder: Folder,
  cluster: FakeCluster,
  count: number,
): Promise<PageStats> {
  const kubeconfig = await folder.kubeconfig(`usual-${count}`, [{ name: 'crowd', server: cluster.server }])
  const app = await startMeasuredApp({ kubeconfig })
  const page = await openPage(browser)
  try {
    const session = await page.context().newCDPSession(page)
    await session.send('Network.enable')
    let bytes = 0
    session.on('Network.webSocketFrameReceived', ({ response }) => {
      bytes += response.payloadData.length
    })
    await showPods(page, app.url, kubeconfig, count)
    await page.getByRole('grid', { name: 'Pods' }).focus()
    return await measureKeys(page, () => Promise.resolve(bytes))
  } finally {
    await page.context().close()
    await app.stop()
  }
}

async function measureNaive(browser: Browser, cluster: FakeCluster, count: number): Promise<PageStats> {
  const uiServer = await serveNaiveUi(cluster.server)
  const page = await openPage(browser)
  try {
    await page.goto(uiServer.url)
    await page.waitForFunction(expected => window.naive.rows >= expected * 0.99, count, { timeout: 120_000 })
    await page.locator('.list').focus()
    return await measureKeys(page, () => page.evaluate(() => window.naive.bytes))
  } finally {
    await page.context().close()
    uiServer.stop()
  }
}

async function measureKeys(page: Page, getReceivedBytes: () => Promise<number>): Promise<PageStats> {
  await pause(2000)
  await page.evaluate(() => {
    window.bench.longTasks.length = 0
    window.bench.keys.length = 0
  })
  const [before, start] = [await getReceivedBytes(), performance.now()]
  await pressKeys(page, seconds)
  const bytes = ((await getReceivedBytes()) - before) / ((performance.now() - start) / 1000)
  const { keys, longTasks } = await page.evaluate(() => window.bench)
  return {
    heap: await measurePageHeap(page),
    p95: percentile(keys, 0.95),
    longTasks: longTasks.length,
    bytes,
  }
}
