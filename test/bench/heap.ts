import { computeSlope } from '../soak/slope.ts'
import { launchBrowser, measurePageHeap, openPage, pause, showPods } from './browser.ts'
import { report } from './figures.ts'
import { type Folder, startFakeCluster, startMeasuredApp, withFolder } from './product.ts'

const podCount = 2000
const changesPerSecond = 1000
/** The soak run sets GATEHOUSE_BENCH_HEAP to one hour. */
const durationSeconds = Number(process.env.GATEHOUSE_BENCH_HEAP ?? 120)
const sampleIntervalSeconds = 5

/** Tracks the live heap of main and the renderer while a list gets 1,000 changes per second. */
export function benchHeap(): Promise<void> {
  return withFolder(folder => measure(folder))
}

async function measure(folder: Folder): Promise<void> {
  const cluster = await startFakeCluster(podCount, changesPerSecond)
  const kubeconfig = await folder.kubeconfig('heap', [{ name: 'crowd', server: cluster.server }])
  const app = await startMeasuredApp({ kubeconfig })
  const browser = await launchBrowser()
  try {
    const page = await openPage(browser)
    await showPods(page, app.url, kubeconfig, podCount)
    const mainSamples: { at: number; bytes: number }[] = []
    const rendererSamples: { at: number; bytes: number }[] = []
    const deadline = Date.now() + durationSeconds * 1000
    while (Date.now() < deadline) {
      mainSamples.push({ at: Date.now(), bytes: (await app.memory()).live })
      rendererSamples.push({ at: Date.now(), bytes: await measurePageHeap(page) })
      await pause(sampleIntervalSeconds * 1000)
    }
    // The slope is noisy over a few minutes, so only the soak run enforces a limit on it.
    report('heap.slope.main', computeSlope(mainSamples), 'MiB/hour')
    report('heap.slope.page', computeSlope(rendererSamples), 'MiB/hour')
    report('heap.main.growth', growthOf(mainSamples), 'MiB', '4')
    report('heap.page.growth', growthOf(rendererSamples), 'MiB', '4')
  } finally {
    await browser.close()
    await app.stop()
    await cluster.stop()
  }
}

/** Compares the minimum of the last quarter of samples with that of the second, in MiB. */
function growthOf(samples: readonly { readonly bytes: number }[]): number {
  const quarter = Math.max(1, Math.floor(samples.length / 4))
  const minBytes = (range: typeof samples) => Math.min(...range.map(({ bytes }) => bytes))
  return (minBytes(samples.slice(-quarter)) - minBytes(samples.slice(quarter, 2 * quarter))) / 1024 / 1024
}
