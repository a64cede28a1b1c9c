import type { Page } from '@playwright/test'
import { startCluster } from '../cluster/harness/index.ts'
import { counterCommand, createPod } from '../live/logsStream.ts'
import { launchBrowser, measurePageHeap, openContext, openPage, pause } from './browser.ts'
import { percentile, report } from './figures.ts'
import { startMeasuredApp } from './product.ts'

const linesPerSecond = 50_000
const seconds = 40
const inputSeconds = 15
const keyIntervalMs = 100

/** Measures input latency in a log growing by 50,000 lines per second, tailing and scrolled back. */
export async function benchLogsPage(): Promise<void> {
  const cluster = await startCluster()
  const app = await startMeasuredApp({ kubeconfig: cluster.kubeconfig })
  const browser = await launchBrowser()
  try {
    await createPod(cluster, 'flood', {
      containers: [{ name: 'app', command: counterCommand(linesPerSecond * seconds, linesPerSecond, 60) }],
    })
    const page = await openPage(browser)
    await page.goto(app.url)
    await openContext(page, cluster.kubeconfig, 'test-cluster')
    await measure(page)
  } finally {
    await browser.close()
    await app.stop()
    await cluster.stop()
  }
}

async function measure(page: Page): Promise<void> {
  await page.evaluate(() => {
    const [, , context] = location.hash.split('/')
    location.hash = `#/c/${context}/logs?kind=/v1/pods&ns=default&name=flood`
  })
  const log = page.getByRole('grid', { name: /^Log of/ })
  await log.getByRole('row').nth(20).waitFor()
  await log.focus()
  await pause(2000)
  await page.evaluate(() => {
    window.bench.longTasks.length = 0
    window.bench.keys.length = 0
  })
  await pressKeys(page)
  const { keys, longTasks } = await page.evaluate(() => window.bench)
  report('logs.page.rate', await readLineRate(page), 'lines/s')
  report('logs.page.input-p50', percentile(keys, 0.5), 'ms')
  report('logs.page.input-p95', percentile(keys, 0.95), 'ms', '50')
  report('logs.page.long-tasks', longTasks.length, 'tasks', '0')
  report('logs.page.longest-task', Math.max(0, ...longTasks), 'ms')
  report('logs.page.heap', (await measurePageHeap(page)) / 2 ** 20, 'MiB')
}

/** Cycles through following, scrolling up, jumping to the end and pausing. */
async function pressKeys(page: Page): Promise<void> {
  const keys = ['Shift', 'Shift', 'Shift', 'k', 'k', 'k', 'PageUp', 'j', 'G', 'Space', 'Space', 'Shift']
  const deadline = Date.now() + inputSeconds * 1000
  for (let index = 0; Date.now() < deadline; index++) {
    await page.keyboard.press(keys[index % keys.length] ?? 'k')
    await pause(keyIntervalMs)
  }
}

/** Reads the line rate from the status bar, to confirm that the lines arrived. */
async function readLineRate(page: Page): Promise<number> {
  const text = await page.getByRole('group', { name: 'Log status' }).textContent()
  return Number((/([\d,]+) lines?\/s/.exec(text ?? '')?.[1] ?? '0').replaceAll(',', ''))
}
