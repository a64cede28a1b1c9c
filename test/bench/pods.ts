import { dirname } from 'node:path'
import type { Browser } from '@playwright/test'
import { connectClient } from '../client/index.ts'
import { type Cluster, startCluster } from '../cluster/harness/index.ts'
import { isLive, startGatehouse, tableViewParams } from '../live/runningApp.ts'
import { getLastInputTime, kindLink, launchBrowser, openContext, openPage, waitForRows } from './browser.ts'
import { measureCommand } from './cost.ts'
import { percentile, report } from './figures.ts'
import { startMeasuredApp } from './product.ts'
import { measureRawWatch } from './wire.ts'

const pods = { group: '', version: 'v1', resource: 'pods' }
const runs = 5
const namespaces = ['shop', 'till', 'bank']

interface ListTimings {
  /** Milliseconds until the first rows arrive. */
  readonly first: number
  /** Milliseconds until the list is complete. */
  readonly all: number
}

/** Measures listing 10,000 and 50,000 pods on a real control plane, against kubectl and raw HTTP. */
export async function benchPods(): Promise<void> {
  const cluster = await startCluster()
  const browser = await launchBrowser()
  try {
    await cluster.seed({ count: 10_000, namespaces })
    const small = await measure(cluster, browser, 10_000, 0.5)
    await cluster.seed({ count: 40_000, namespaces, start: 10_000 })
    const large = await measure(cluster, browser, 50_000, 0.2)
    // The large run has five times as many pods, so a ratio of 5 means linear growth.
    report('pods.growth.complete', large.all / small.all, 'times')
    report('pods.growth.first', large.first / small.first, 'times')
  } finally {
    await browser.close()
    await cluster.stop()
  }
}

async function measure(
  cluster: Cluster,
  browser: Browser,
  count: number,
  maxRatio: number,
): Promise<ListTimings> {
  const id = `pods.${count}`
  const runRound = async () => ({
    wire: await measureRawWatch(cluster.tokenKubeconfig),
    kubectl: await timeCommand(count, async args => ({ output: (await cluster.kubectl(args)).stdout })),
    cli: await timeCommand(count, args =>
      measureCommand([...args, '--kubeconfig', cluster.kubeconfig], dirname(cluster.kubeconfig)),
    ),
    protocol: await measureProtocol(cluster.kubeconfig, count),
    painted: await measureBrowser(browser, cluster.kubeconfig, count),
  })
  // The clients take turns, so that a slow minute affects all of them.
  const rounds: Awaited<ReturnType<typeof runRound>>[] = []
  while (rounds.length < runs) rounds.push(await runRound())
  const reportMedian = (
    name: string,
    unit: string,
    limit: number | null,
    read: (result: (typeof rounds)[number]) => number,
  ): number => {
    const value = percentile(rounds.map(read), 0.5)
    report(`${id}.${name}`, value, unit, String(limit ?? 'report'))
    return value
  }
  reportMedian('wire.first', 'ms', null, ({ wire }) => wire.first)
  reportMedian('wire.complete', 'ms', null, ({ wire }) => wire.all)
  reportMedian('kubectl.complete', 'ms', null, ({ kubectl }) => kubectl.all)
  reportMedian('cli.complete', 'ms', null, ({ cli }) => cli.all)
  reportMedian('cli.complete-of-kubectl', 'times', maxRatio, ({ cli, kubectl }) => cli.all / kubectl.all)
  reportMedian('cli.memory', 'MiB', 300, ({ cli }) => (cli.peakMb * 1e6) / 2 ** 20)
  reportMedian('protocol.first', 'ms', 300, ({ protocol }) => protocol.first)
  reportMedian('protocol.complete', 'ms', null, ({ protocol }) => protocol.all)
  reportMedian('protocol.bytes', 'bytes', null, ({ protocol }) => protocol.bytes)
  reportMedian('protocol.largest-message', 'bytes', 256 * 1024, ({ protocol }) => protocol.largest)
  reportMedian('complete-of-kubectl', 'times', maxRatio, ({ painted, kubectl }) => painted.all / kubectl.all)
  reportMedian('complete-of-wire', 'times', null, ({ protocol, wire }) => protocol.all / wire.all)
  return {
    first: reportMedian('browser.first', 'ms', 300, ({ painted }) => painted.first),
    all: reportMedian('browser.complete', 'ms', null, ({ painted }) => painted.all),
  }
}

async function timeCommand<Result extends { readonly output: string }>(
  count: number,
  run: (args: readonly string[]) => Promise<Result>,
): Promise<Omit<Result, 'output'> & { readonly all: number }> {
  const start = performance.now()
  const { output, ...result } = await run(['get', 'pods', '-A', '--no-headers'])
  const all = performance.now() - start
  const printedCount = output.trim().split('\n').length
  if (printedCount !== count) throw new Error(`the command printed ${printedCount} of ${count} Pods`)
  return { ...result, all }
}

async function measureProtocol(
  kubeconfig: string,
  count: number,
): Promise<ListTimings & { readonly bytes: number; readonly largest: number }> {
  const gatehouse = await startGatehouse({ kubeconfig })
  try {
    const { id } = await gatehouse.openContext()
    const { traffic } = gatehouse.client
    const bytesBefore = traffic.bytes
    const start = performance.now()
    // The same initial window that the UI requests.
    const view = gatehouse.client.open('tables.view', tableViewParams(id, pods, { count: 120 }))
    await view.until(({ keys }) => keys.length > 0, 60_000)
    const first = performance.now() - start
    await view.until(frame => isLive(frame) && frame.total === count, 120_000)
    const all = performance.now() - start
    return { first, all, bytes: traffic.bytes - bytesBefore, largest: traffic.largestFrame }
  } finally {
    await gatehouse.stop()
  }
}

/** Measures from the click on Pods in the sidebar. */
async function measureBrowser(browser: Browser, kubeconfig: string, count: number): Promise<ListTimings> {
  const app = await startMeasuredApp({ kubeconfig })
  const page = await openPage(browser)
  try {
    await page.goto(app.url)
    await openContext(page, kubeconfig, await readCurrentContext(kubeconfig))
    const firstRows = waitForRows(page, 'Pods', null)
    const allRows = waitForRows(page, 'Pods', count)
    await kindLink(page, 'Pods').click()
    const [first, all] = await Promise.all([firstRows, allRows])
    const clickedAt = await getLastInputTime(page)
    return { first: first - clickedAt, all: all - clickedAt }
  } finally {
    await page.context().close()
    await app.stop()
  }
}

async function readCurrentContext(kubeconfig: string): Promise<string> {
  const app = await startMeasuredApp({ kubeconfig })
  const client = await connectClient(app.url)
  const { contexts } = await client.open('contexts.list', {}).until(list => list.contexts.length > 0)
  client.close()
  await app.stop()
  const current = contexts.find(({ isCurrent, origin }) => isCurrent && origin === 'kubeconfig')
  if (current === undefined) throw new Error(`${kubeconfig} has no current context`)
  return current.name
}
