import type { Page } from '@playwright/test'
import type { ResourceMap } from '#shared/ipc/index.ts'
import { mapOptions, startGatehouse } from '../live/runningApp.ts'
import {
  getLastInputTime,
  kindLink,
  launchBrowser,
  measurePageHeap,
  openContext,
  openPage,
  pause,
} from './browser.ts'
import { report, reportSpread } from './figures.ts'
import { type FakeCluster, startFakeCluster, startMeasuredApp, withFolder } from './product.ts'

const phases = Array.from({ length: 20 }, (_, index) => (index % 2 === 0 ? 'Failed' : 'Running'))
const megabyte = 1_000_000

/** Benchmarks the resource map of a cluster with 2,000 and with 20,000 objects. */
export function benchMap(): Promise<void> {
  return withFolder(async folder => {
    for (const [count, maxPaintMs] of [
      [2000, 1000],
      [20_000, 3000],
    ] as const) {
      const cluster = await startFakeCluster(0, 0, { applications: count })
      try {
        const kubeconfig = await folder.kubeconfig('map', [{ name: 'crowd', server: cluster.server }])
        await measureWindow(kubeconfig, cluster, count, maxPaintMs)
        await measureEngine(kubeconfig, cluster, count)
      } finally {
        await cluster.stop()
      }
    }
  })
}

/** Milliseconds from each change of one Pod on the API server until the client has the new map. */
export async function timeChanges(
  cluster: FakeCluster,
  map: { until(predicate: (value: ResourceMap) => boolean, timeout: number): Promise<unknown> },
): Promise<readonly number[]> {
  const hasFailedPod = ({ groups }: ResourceMap): boolean =>
    groups.some(({ nodes }) => nodes.some(({ health }) => health.reason === 'Failed'))
  const times: number[] = []
  for (const phase of phases) {
    await pause(300)
    const start = performance.now()
    cluster.setPodPhase(phase)
    await map.until(value => hasFailedPod(value) === (phase === 'Failed'), 10_000)
    times.push(performance.now() - start)
  }
  return times
}

async function measureWindow(
  kubeconfig: string,
  cluster: FakeCluster,
  count: number,
  maxPaintMs: number,
): Promise<void> {
  const app = await startMeasuredApp({ kubeconfig })
  const browser = await launchBrowser()
  try {
    const page = await openPage(browser)
    await page.goto(app.url)
    await openContext(page, kubeconfig, 'crowd')
    const measureHeap = async (): Promise<number> => (await app.memory()).live + (await measurePageHeap(page))
    const before = await measureHeap()
    await app.monitorEventLoop()
    const painted = page.evaluate(() =>
      window.bench.painted(
        () =>
          location.hash.endsWith('/map') &&
          document.querySelector('[data-view-active] .scroll-page [aria-busy="false"]') !== null,
      ),
    )
    await kindLink(page, 'Map').click()
    report(
      `map.${count}.applications`,
      (await painted) - (await getLastInputTime(page)),
      'ms',
      String(maxPaintMs),
    )
    const graphPainted = page.evaluate(() =>
      window.bench.painted(() => document.querySelector('[data-map-complete="true"]') !== null),
    )
    await page.getByRole('button', { name: 'Show all objects' }).click()
    report(
      `map.${count}.first-paint`,
      (await graphPainted) - (await getLastInputTime(page)),
      'ms',
      String(maxPaintMs),
    )
    await pause(5000)
    reportSpread(`map.${count}.update.browser`, await timeRendering(page, cluster), '16')
    report(`map.${count}.longest-task`, (await app.loopStats()).longestTask, 'ms', '20')
    report(`map.${count}.memory`, ((await measureHeap()) - before) / megabyte, 'MB', '150')
  } finally {
    await browser.close()
    await app.stop()
  }
}

async function measureEngine(kubeconfig: string, cluster: FakeCluster, count: number): Promise<void> {
  const gatehouse = await startGatehouse({ kubeconfig })
  try {
    const { id: context } = await gatehouse.openContext()
    const scope = { type: 'namespace', namespace: '' } as const
    const map = gatehouse.client.open('graph.map', { context, scope, options: mapOptions })
    await map.until(({ complete, objectCount }) => complete && objectCount >= count * 0.95, 60_000)
    await pause(3000)
    reportSpread(`map.${count}.update.engine`, await timeChanges(cluster, map), '16')
  } finally {
    await gatehouse.stop()
  }
}

/** CPU time of the page's main thread for each change of one drawn Pod, which adds or removes a node. */
async function timeRendering(page: Page, cluster: FakeCluster): Promise<readonly number[]> {
  const session = await page.context().newCDPSession(page)
  await session.send('Performance.enable', { timeDomain: 'threadTicks' })
  const busyMs = async (): Promise<number> =>
    1000 *
    ((await session.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration')
      ?.value ?? Number.NaN)
  const times: number[] = []
  for (const phase of phases) {
    const before = await busyMs()
    cluster.setPodPhase(phase)
    await pause(300)
    times.push((await busyMs()) - before)
    const isDrawn = (await page.locator('[data-map-complete]').textContent())?.includes('Failed')
    if (isDrawn !== (phase === 'Failed')) throw new Error(`the map does not show that the Pod is ${phase}`)
  }
  return times
}
