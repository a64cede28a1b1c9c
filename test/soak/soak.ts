/** Runs object churn and random faults, then compares the rows with kubectl and checks for leaks. */
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { measurePageHeap, waitForRows } from '../bench/browser.ts'
import { type MeasuredApp, startMeasuredApp } from '../bench/product.ts'
import { type Client, connectClient } from '../client/index.ts'
import { type Cluster, type FaultProxy, startCluster, startProxy } from '../cluster/harness/index.ts'
import { type WatchedView, waitUntilEqual, watchView } from '../live/kubectlTable.ts'
import { countLiveObjects, countOpenFiles, eventually, heapProbeEnv } from '../live/leaks.ts'
import { isLive, tableViewParams } from '../live/runningApp.ts'
import { injectFaults, pause } from './faults.ts'
import { computeSlope, computeTrend, type MemorySample, mebibyte } from './slope.ts'

export interface SoakOptions {
  readonly minutes: number
  readonly seed: number
  /** A page that shows the same context during the run. Omit it to test only the backend. */
  readonly page?: Page
}

export interface SoakResult {
  readonly changes: number
  readonly faults: ReadonlyMap<string, number>
  /** Differences from kubectl's rows, by kind. */
  readonly differences: ReadonlyMap<string, readonly string[]>
  /** Resources and objects that remained after everything was closed. */
  readonly leaks: readonly string[]
  /** The backend's final live memory in MiB. */
  readonly liveMemory: number
  /** The backend's live memory over time, in MiB. */
  readonly trend: readonly number[]
  /** Growth of the backend's live memory in MiB per hour. */
  readonly slope: number
  /** Growth of the page's heap in MiB per hour, if there is a page. */
  readonly pageSlope?: number
}

/** Changes per second, for Pods and ConfigMaps combined. */
const rate = 50
/** Covers a stalled connection followed by a sleep (faults.ts). */
const maxStallMs = 30_000
/** The rows of each kind must fit in one table window. */
const watchedKinds = [
  { group: '', version: 'v1', resource: 'configmaps' },
  { group: '', version: 'v1', resource: 'pods' },
  { group: '', version: 'v1', resource: 'namespaces' },
  { group: '', version: 'v1', resource: 'serviceaccounts' },
  { group: 'coordination.k8s.io', version: 'v1', resource: 'leases' },
] as const

interface SoakEnvironment {
  readonly cluster: Cluster
  readonly proxy: FaultProxy
  readonly app: MeasuredApp
  readonly client: Client
  readonly heapFile: string
}

export async function runSoak(options: SoakOptions): Promise<SoakResult> {
  const cluster = await startCluster()
  const proxy = await startProxy(cluster)
  const heapFile = join(cluster.dir, 'engine.heapsnapshot')
  const app = await startMeasuredApp({ kubeconfig: proxy.kubeconfig, env: heapProbeEnv(heapFile) })
  try {
    const client = await connectClient(app.url)
    const result = await soak({ cluster, proxy, app, client, heapFile }, options)
    client.close()
    return result
  } finally {
    await app.stop()
    await proxy.stop()
    await cluster.stop()
  }
}

async function soak(environment: SoakEnvironment, { minutes, seed, page }: SoakOptions): Promise<SoakResult> {
  const { cluster, proxy, app, client } = environment
  // Warm up first, so that one-time allocations are not counted as leaks.
  await (await openViews(environment)).close()
  const before = await countResources(environment)
  const views = await openViews(environment)
  if (page !== undefined) {
    // The URL's one-time token is already used, so authenticate with the session key.
    await page.addInitScript(key => sessionStorage.setItem('gatehouse.session', key), client.session)
    await page.goto(
      `${new URL(app.url).origin}/#/c/${encodeURIComponent(views.context)}/l/core/v1/configmaps`,
    )
    await waitForRows(page, '', null)
  }
  const deadline = Date.now() + minutes * 60_000
  const [engineSamples, pageSamples]: [MemorySample[], MemorySample[]] = [[], []]
  const [changes, faults] = await Promise.all([
    churn(cluster, seed, deadline),
    injectFaults({ proxy, pid: app.pid }, seed, deadline),
    sampleMemory(deadline, engineSamples, async () => (await app.memory()).live),
    page === undefined ? null : sampleMemory(deadline, pageSamples, () => measurePageHeap(page)),
  ])
  await proxy.resume()
  await proxy.clearFaults()
  const differences = new Map<string, readonly string[]>()
  for (const [kind, view] of views.byKind)
    differences.set(kind, await waitUntilEqual(cluster, kind, view, 130_000, maxStallMs))
  if (page !== undefined) await page.close()
  await views.close()
  // Timers and sockets are released asynchronously, so retry.
  let leaks = findIncreases(before, await countResources(environment))
  for (let tries = 0; leaks.length > 0 && tries < 10; tries++) {
    await pause(2000)
    leaks = findIncreases(before, await countResources(environment))
  }
  return {
    changes,
    faults,
    differences,
    leaks,
    liveMemory: (engineSamples.at(-1)?.bytes ?? 0) / mebibyte,
    trend: computeTrend(engineSamples, 12),
    slope: computeSlope(engineSamples),
    ...(page === undefined ? {} : { pageSlope: computeSlope(pageSamples) }),
  }

  async function openViews(target: SoakEnvironment): Promise<OpenViews> {
    const list = client.open('contexts.list', {})
    const { contexts } = await list.until(value => value.contexts.some(isFromFile))
    list.close()
    const context = contexts.find(isFromFile)
    if (context === undefined) throw new Error('the kubeconfig has no context')
    await client.call('contexts.open', { context: context.id })
    const byKind = new Map<string, WatchedView>()
    for (const kind of watchedKinds)
      byKind.set(
        kind.resource,
        watchView(onFrame => client.open('tables.view', tableViewParams(context.id, kind), onFrame)),
      )
    await Promise.all([...byKind.values()].map(({ stream }) => stream.until(isLive, 30_000)))
    return {
      context: context.id,
      byKind,
      close: async () => {
        for (const view of byKind.values()) view.close()
        await client.call('contexts.close', { context: context.id })
        await eventually(async () => (await target.proxy.stats()).connections.open === 0)
      },
    }
  }
}

interface OpenViews {
  readonly context: string
  readonly byKind: ReadonlyMap<string, WatchedView>
  close(): Promise<void>
}

const isFromFile = ({ origin }: { readonly origin: string }): boolean => origin === 'kubeconfig'

/** Churns objects until `deadline`, rotating through four namespaces. Returns the number of changes. */
async function churn(cluster: Cluster, seed: number, deadline: number): Promise<number> {
  let changes = 0
  for (let round = 0; Date.now() < deadline; round++) {
    const seconds = Math.max(1, Math.min(30, (deadline - Date.now()) / 1000))
    const results = await Promise.all(
      (['configmaps', 'pods'] as const).map(kind =>
        cluster.churn({ kind, rate: rate / 2, seconds, seed: seed + round, namespace: `soak-${round % 4}` }),
      ),
    )
    for (const { created, updated, deleted } of results) changes += created + updated + deleted
  }
  return changes
}

async function sampleMemory(
  deadline: number,
  samples: MemorySample[],
  read: () => Promise<number>,
): Promise<void> {
  const intervalMs = Math.min(15_000, (deadline - Date.now()) / 24)
  while (Date.now() < deadline) {
    await pause(intervalMs)
    samples.push({ at: Date.now(), bytes: await read() })
  }
}

/** Counts the backend's live objects, connections, watches and files. */
async function countResources({
  proxy,
  app,
  heapFile,
}: SoakEnvironment): Promise<ReadonlyMap<string, number>> {
  const { connections, openWatches } = await proxy.stats()
  return new Map([
    ...(await countLiveObjects(app.pid, heapFile)),
    ['connections', connections.open],
    ['watches', openWatches],
    ['files', countOpenFiles(app.pid)],
  ])
}

function findIncreases(
  before: ReadonlyMap<string, number>,
  after: ReadonlyMap<string, number>,
): readonly string[] {
  return [...after]
    .filter(([name, count]) => count > (before.get(name) ?? 0))
    .map(([name, count]) => `${name}: ${count}, before ${before.get(name) ?? 0}`)
}
