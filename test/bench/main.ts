import { existsSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { type Client, connectClient } from '../client/index.ts'
import { isLive, mapOptions, tableViewParams } from '../live/runningApp.ts'
import { pause } from './browser.ts'
import { largeCrdPath } from './corpus.ts'
import { report, reportSpread } from './figures.ts'
import { timeChanges } from './map.ts'
import { rootDeploymentRef } from './objects.ts'
import {
  type FakeCluster,
  type FakeClusterOptions,
  type Folder,
  type MeasuredApp,
  startFakeCluster,
  startMeasuredApp,
  withFolder,
} from './product.ts'

const pods = { group: '', version: 'v1', resource: 'pods' }
const crds = { group: 'apiextensions.k8s.io', version: 'v1', resource: 'customresourcedefinitions' }
const maxTaskMs = 20

/** Measures how long the main process blocks its event loop under the heaviest workloads. */
export function benchMain(): Promise<void> {
  return withFolder(async folder => {
    await measureList(folder)
    await measureLargeTable(folder)
    await measureKinds(folder)
    await measureContexts(folder)
    await measureObjects(folder)
  })
}

interface BenchSession {
  readonly cluster: FakeCluster
  readonly app: MeasuredApp
  readonly client: Client
  readonly context: string
}

async function measureList(folder: Folder): Promise<void> {
  await withFakeCluster(folder, 50_000, {}, async ({ app, client, context }) => {
    await measureBlocking('list-50000', app, () =>
      client
        .open('tables.view', tableViewParams(context, pods, { count: 120 }))
        .until(frame => isLive(frame) && frame.total === 50_000, 120_000),
    )
  })
}

async function measureLargeTable(folder: Folder): Promise<void> {
  const count = 100_000
  await withFakeCluster(folder, count, {}, async ({ app, client, context }) => {
    const params = tableViewParams(context, pods, { count: 120 })
    const view = client.open('tables.view', params)
    const firstFrame = await view.until(frame => isLive(frame) && frame.total === count, 120_000)
    await measureBlocking('sort-100000', app, async () => {
      view.update({ sort: { column: 'Restarts', descending: true } })
      view.update({ sort: { column: 'IP', descending: true } })
      await view.until(frame => frame.keys[0] !== firstFrame.keys[0], 60_000)
    })
    await measureBlocking('filter-100000', app, async () => {
      for (const filter of ['w', 'we', 'web', 'web-1', 'web-19', 'web-199']) {
        view.update({ filter })
        await pause(80)
      }
      await view.until(frame => frame.matchCount < count / 10, 60_000)
    })
    const overview = client.open('overview.view', { context })
    await measureBlocking('overview-100000', app, () =>
      overview.until(({ workloads }) => workloads.some(({ total }) => total === count), 120_000),
    )
    const { window: _window, ...copyParams } = params
    for (const format of ['names', 'csv'] as const)
      await measureBlocking(`copy-100000-${format}`, app, () =>
        client.call('tables.copy', { ...copyParams, format, keys: [] }),
      )
  })
}

async function measureKinds(folder: Folder): Promise<void> {
  const count = 2000
  const cluster = await startFakeCluster(10, 0, { kinds: count })
  try {
    await withApp(folder, cluster, async ({ app, client, context }) => {
      await measureBlocking('discovery-2000', app, async () => {
        await client.call('contexts.open', { context })
        await client
          .open('resources.discovery', { context })
          .until(discovery => discovery.resources.length > count, 30_000)
      })
    })
  } finally {
    await cluster.stop()
  }
}

async function measureContexts(folder: Folder): Promise<void> {
  const initialContexts = [{ name: 'first', server: 'https://127.0.0.1:1' }]
  const file = await folder.kubeconfig('reloaded', initialContexts)
  const largeFile = await folder.kubeconfig(
    'many',
    Array.from({ length: 500 }, (_, index) => ({
      name: `context-${index}`,
      server: `https://127.0.0.1:1/${index}`,
    })),
  )
  const app = await startMeasuredApp({ kubeconfig: file })
  const client = await connectClient(app.url)
  try {
    const list = client.open('contexts.list', {})
    await list.until(({ contexts }) => contexts.length > 0)
    const { readFile } = await import('node:fs/promises')
    const text = await readFile(largeFile)
    await measureBlocking('kubeconfig-500', app, async () => {
      await writeFile(file, text)
      await list.until(({ contexts }) => contexts.length > 499, 30_000)
    })
  } finally {
    client.close()
    await app.stop()
  }
}

async function measureObjects(folder: Folder): Promise<void> {
  const crdPath = largeCrdPath()
  const options = { owned: 2000, ...(existsSync(crdPath) && { definition: crdPath }) }
  await withFakeCluster(folder, 10, options, async ({ app, client, context, cluster }) => {
    if (options.definition !== undefined)
      await measureBlocking('definition', app, async () => {
        const ref = { resource: crds, namespace: '', name: 'applicationsets.argoproj.io' }
        const watch = client.open('objects.watch', { context, ref })
        await watch.until(({ object }) => object !== null, 30_000)
      })
    await measureBlocking('tree-2000', app, async () => {
      const start = performance.now()
      const map = client.open('graph.map', {
        context,
        scope: { type: 'object', ref: rootDeploymentRef },
        options: mapOptions,
      })
      await map.until(({ complete, objectCount }) => complete && objectCount >= 2000, 30_000)
      report('tree.2000.complete', performance.now() - start, 'ms', '1000')
      reportSpread('tree.2000.change', await timeChanges(cluster, map), '16')
    })
  })
}

export async function withFakeCluster(
  folder: Folder,
  count: number,
  options: FakeClusterOptions,
  run: (session: BenchSession) => Promise<void>,
): Promise<void> {
  const cluster = await startFakeCluster(count, 0, options)
  try {
    await withApp(folder, cluster, async session => {
      const { client, context } = session
      await client.call('contexts.open', { context })
      await client
        .open('contexts.sessions', {})
        .until(sessions => sessions.some(state => state.context === context && state.phase === 'ready'))
      await run(session)
    })
  } finally {
    await cluster.stop()
  }
}

async function withApp(
  folder: Folder,
  cluster: FakeCluster,
  run: (session: BenchSession) => Promise<void>,
): Promise<void> {
  const kubeconfig = await folder.kubeconfig('main', [{ name: 'crowd', server: cluster.server }])
  const app = await startMeasuredApp({ kubeconfig })
  const client = await connectClient(app.url)
  try {
    const list = await client.open('contexts.list', {}).until(({ contexts }) => contexts.length > 1)
    const entry = list.contexts.find(({ name }) => name === 'crowd')
    if (entry === undefined) throw new Error('the context is not listed')
    await run({ app, client, context: entry.id, cluster })
  } finally {
    client.close()
    await app.stop()
  }
}

/** Reports the main process's longest event loop task during `run`. */
async function measureBlocking(name: string, app: MeasuredApp, run: () => Promise<unknown>): Promise<void> {
  await pause(300)
  await app.monitorEventLoop()
  const start = performance.now()
  await run()
  const elapsedMs = performance.now() - start
  const loop = await app.loopStats()
  report(`main.${name}.longest-task`, loop.longestTask, 'ms', String(maxTaskMs))
  report(`main.${name}.tasks-over-20`, loop.tasks, 'tasks', '0')
  report(`main.${name}.time`, elapsedMs, 'ms')
}
