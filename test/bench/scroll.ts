import type { Browser, Page } from '@playwright/test'
import { measureGrid, renderBaselineGrid } from './baselineGrid.ts'
import { launchBrowser, openPage, pause, showPods } from './browser.ts'
import { percentile, report } from './figures.ts'
import { type Folder, startFakeCluster, startMeasuredApp, withFolder } from './product.ts'

const lists = [
  { count: 10_000, metrics: 0 },
  { count: 10_000, metrics: 1 },
  { count: 100_000, metrics: 0 },
] as const
const pageCount = 120
/** One frame at 60 fps, allowing for timer rounding. */
const frameBudgetMs = 17
/** The allowed paging cost relative to the baseline grid, which has no usage bars or sparklines. */
const maxBaselineRatio = 3

interface PagingStats {
  readonly frames: readonly number[]
  readonly longTasks: number
  /** Main-thread CPU time per key press, in milliseconds. */
  readonly cpuMs: number
}

/** Measures frame times while paging through a long list, and the time to jump to its end. */
export function benchScroll(): Promise<void> {
  return withFolder(folder => measureSizes(folder))
}

async function measureSizes(folder: Folder): Promise<void> {
  const browser = await launchBrowser()
  const cpuTimes: number[] = []
  try {
    for (const list of lists) cpuTimes.push(await measure(browser, folder, list))
  } finally {
    await browser.close()
  }
  // Compares 100,000 rows with 10,000. A ratio of 1 means that paging cost does not depend on list size.
  report('scroll.growth', (cpuTimes[2] ?? 0) / (cpuTimes[0] ?? 1), 'times')
}

async function measure(
  browser: Browser,
  folder: Folder,
  { count, metrics }: (typeof lists)[number],
): Promise<number> {
  const id = metrics === 1 ? `scroll.${count}.metrics` : `scroll.${count}`
  const cluster = await startFakeCluster(count, 0, { metrics })
  const kubeconfig = await folder.kubeconfig(id, [{ name: 'crowd', server: cluster.server }])
  const app = await startMeasuredApp({ kubeconfig })
  const page = await openPage(browser)
  try {
    await showPods(page, app.url, kubeconfig, count)
    const grid = page.getByRole('grid', { name: 'Pods' })
    if (metrics === 1) await grid.getByText(/\dMi/).first().waitFor()
    await grid.focus()
    await pause(1000)
    const { frames, longTasks, cpuMs } = await pageThrough(page)
    report(`${id}.frame.p50`, percentile(frames, 0.5), 'ms')
    report(`${id}.frame.p95`, percentile(frames, 0.95), 'ms', String(frameBudgetMs))
    report(`${id}.frame.p99`, percentile(frames, 0.99), 'ms')
    report(`${id}.long-tasks`, longTasks, 'tasks', '0')
    report(`${id}.thread-a-page`, cpuMs, 'ms')
    report(`${id}.end`, await jumpToEnd(page, count), 'ms')
    const baseline = await measureBaseline(browser, page)
    report(`${id}.bare.frame.p95`, percentile(baseline.frames, 0.95), 'ms')
    report(`${id}.bare.thread-a-page`, baseline.cpuMs, 'ms')
    report(
      `${id}.page-ratio-to-bare`,
      cpuMs / baseline.cpuMs,
      'times',
      metrics === 1 ? 'report' : String(maxBaselineRatio),
    )
    return cpuMs
  } finally {
    await page.context().close()
    await app.stop()
    await cluster.stop()
  }
}

async function measureBaseline(browser: Browser, reference: Page): Promise<PagingStats> {
  const shape = await measureGrid(reference)
  const page = await openPage(browser)
  try {
    await page.goto('about:blank')
    await renderBaselineGrid(page, shape)
    await pause(500)
    return await pageThrough(page)
  } finally {
    await page.context().close()
  }
}

export async function pageThrough(page: Page): Promise<PagingStats> {
  const session = await page.context().newCDPSession(page)
  await session.send('Performance.enable', { timeDomain: 'threadTicks' })
  await page.evaluate(() => {
    window.bench.longTasks.length = 0
    window.bench.framesOn = true
    dispatchEvent(new Event('bench-frames'))
  })
  const busyMs = async (): Promise<number> => {
    const { metrics } = await session.send('Performance.getMetrics')
    return (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? Number.NaN) * 1000
  }
  const before = await busyMs()
  for (let index = 0; index < pageCount; index++) {
    await page.keyboard.press('PageDown')
    await pause(30)
  }
  const cpuMs = ((await busyMs()) - before) / pageCount
  const { frames, longTasks } = await page.evaluate(() => window.bench)
  await session.detach()
  return { frames, longTasks: longTasks.length, cpuMs }
}

/** Measures from the key press until the last row is painted. */
async function jumpToEnd(page: Page, count: number): Promise<number> {
  const lastRowPaint = page.evaluate(
    lastRowIndex =>
      window.bench.painted(() => {
        const row = document.querySelector(`[data-view-active] [role="row"][aria-rowindex="${lastRowIndex}"]`)
        return (row?.querySelector('[role="gridcell"]')?.textContent ?? '') !== ''
      }),
    count + 1,
  )
  await page.keyboard.press('G')
  const paintedAt = await lastRowPaint
  return paintedAt - (await page.evaluate(() => window.bench.lastInput))
}
