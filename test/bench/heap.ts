import { computeSlope } from '../soak/slope.ts'
import { launchBrowser, openPage, pageHeap, pause, showPods } from './browser.ts'
import { report } from './figures.ts'
import { type Folder, startFakeCluster, startMeasured, withFolder } from './product.ts'

const pods = 2000
const changesPerSecond = 1000
/** The soak run sets GATEHOUSE_BENCH_HEAP to one hour. */
const seconds = Number(process.env.GATEHOUSE_BENCH_HEAP ?? 120)
const sampleIntervalSeconds = 5

/** Tracks the live heap of main and the renderer while a list gets 1,000 changes per second. */
export function benchHeap(): Promise<void> {
  return withFolder(folder => measure(folder))
}

async function measure(folder: Folder): Promise<void> {
  const cluster = await startFakeCluster(pods, changesPerSecond)
  const kubeconfig = await folder.kubeconfig('heap', [{ name: 'crowd', server: cluster.server }])
  const app = await startMeasured({ kubeconfig })
  const browser = await launchBrowser()
  try {
    const page = await openPage(browser)
    await showPods(page, app.url, kubeconfig, pods)
    const main: { at: number; bytes: number }[] = []
    const renderer: { at: number; bytes: number }[] = []
    const end = Date.now() + seconds * 1000
    while (Date.now() < end) {
      main.push({ at: Date.now(), bytes: (await app.memory()).live })
      renderer.push({ at: Date.now(), bytes: await pageHeap(page) })
      await pause(sampleIntervalSeconds * 1000)
    }
    // The slope is noisy over a few minutes, so only the soak run enforces a limit on it.
    report('heap.slope.main', computeSlope(main), 'MiB/hour')
    report('heap.slope.page', computeSlope(renderer), 'MiB/hour')
    report('heap.main.growth', growthOf(main), 'MiB', '4')
    report('heap.page.growth', growthOf(renderer), 'MiB', '4')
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
