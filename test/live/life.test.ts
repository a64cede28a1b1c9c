/** Connection status and recovery times during outages, revoked permissions and expired logins. */

import { chmod, cp, mkdir, rm, writeFile } from 'node:fs/promises'
import { connect } from 'node:net'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest'
import type { SessionState, SourcePhase } from '#shared/ipc/index.ts'
import type { OpenStream } from '../client/index.ts'
import { type Cluster, type FaultProxy, startCluster, startProxy } from '../cluster/harness/index.ts'
import { reportBudget } from '../support/budget.ts'
import { isSoak } from '../support/soak.ts'
import { figure } from './figures.ts'
import { type Followed, follow, untilEqual } from './printed.ts'
import { isLive, type Running, startProduct, viewOf } from './running.ts'

let cluster: Cluster
let proxy: FaultProxy
let product: Running
let sessions: OpenStream<'contexts.sessions'>
/** Context IDs by name. */
const ids = new Map<string, string>()
const views = new Map<string, Followed>()
const configMaps = { group: '', version: 'v1', resource: 'configmaps' }
const herd = isSoak ? 20 : 3
const herdKinds = ['configmaps', 'secrets', 'services', 'pods', 'serviceaccounts']

beforeAll(async () => {
  cluster = await startCluster()
  proxy = await startProxy(cluster)
  await cluster.load({ kind: 'configmaps', count: 20, namespace: 'life' })
  await cluster.apply(rights)
  await writePlugin('admin-token')
  product = await startProduct({ kubeconfig: await writeContexts() })
  for (const { name, id } of product.contexts) ids.set(name, id)
  sessions = product.client.open('contexts.sessions', {})
  for (const name of ['direct', 'proxied', 'plugin', 'viewer']) {
    await product.ready(name)
    const followed = follow(heard =>
      product.client.open('tables.view', viewOf(idOf(name), configMaps), heard),
    )
    await followed.stream.until(isLive)
    views.set(name, followed)
  }
})
afterAll(async () => {
  await product?.stop()
  await proxy?.stop()
  await cluster?.stop()
})
beforeEach(() => proxy.clearFaults())

const idOf = (name: string): string => ids.get(name) ?? ''
const viewNamed = (name: string): Followed => views.get(name) as Followed
const pluginFile = (): string => join(cluster.dir, 'life', 'plugin')

/** Writes an exec plugin that prints `token`, or simulates an expired login if it is null. */
async function writePlugin(token: string | null): Promise<void> {
  await mkdir(join(cluster.dir, 'life'), { recursive: true })
  const status = { token, expirationTimestamp: new Date(Date.now() + 3_600_000).toISOString() }
  const credential = { apiVersion: 'client.authentication.k8s.io/v1', kind: 'ExecCredential', status }
  const says =
    token === null
      ? `echo 'the login has ended; Authorization: Bearer planted-secret-value' >&2; exit 1`
      : `echo '${JSON.stringify(credential)}'`
  await writeFile(pluginFile(), `#!/bin/sh\n${says}\n`)
  await chmod(pluginFile(), 0o755)
}

async function writeContexts(): Promise<string> {
  const file = join(cluster.dir, 'life', 'config')
  const exec = {
    apiVersion: 'client.authentication.k8s.io/v1',
    command: pluginFile(),
    interactiveMode: 'Never',
  }
  const many = Array.from({ length: herd }, (_, index) => `herd-${index}`)
  const context = (name: string, to: string, user: string) => ({ name, context: { cluster: to, user } })
  const certificate = { 'certificate-authority-data': Buffer.from(cluster.caPem).toString('base64') }
  await writeFile(
    file,
    JSON.stringify({
      apiVersion: 'v1',
      kind: 'Config',
      clusters: [
        { name: 'direct', cluster: { server: cluster.server, ...certificate } },
        { name: 'proxy', cluster: { server: proxy.server, ...certificate } },
      ],
      users: [
        { name: 'token', user: { token: 'admin-token' } },
        { name: 'viewer', user: { token: 'viewer-token' } },
        { name: 'plugin', user: { exec } },
      ],
      contexts: [
        context('direct', 'direct', 'token'),
        context('proxied', 'proxy', 'token'),
        context('plugin', 'proxy', 'plugin'),
        context('viewer', 'proxy', 'viewer'),
        ...many.map(name => context(name, 'proxy', 'token')),
      ],
    }),
  )
  return file
}

async function phase<P extends SourcePhase['phase']>(
  name: string,
  wanted: P,
): Promise<Extract<SourcePhase, { phase: P }>> {
  const frame = await viewNamed(name).stream.until(
    ({ sources }) => sources[0]?.status.phase === wanted,
    // A revoked permission can take 40 seconds to notice, even on an idle machine.
    120_000,
  )
  return frame.sources[0]?.status as Extract<SourcePhase, { phase: P }>
}

async function session(name: string, claim: (state: SessionState) => boolean): Promise<SessionState> {
  const isIt = (state: SessionState): boolean => state.context === idOf(name) && claim(state)
  const states = await sessions.until(all => all.some(isIt))
  return states.find(isIt) as SessionState
}

let made = 0
async function change(): Promise<string> {
  const name = `life-${++made}`
  const { code, stderr } = await cluster.kubectl(['create', 'configmap', name, '-n', 'life'])
  if (code !== 0) throw new Error(stderr)
  return name
}

const shows = (name: string, row: string): boolean =>
  viewNamed(name)
    .receiver.window()
    .some(one => one.name === row)

const since = (start: number): number => Math.round(performance.now() - start)

/** Waits for the row, then compares with kubectl. Returns the milliseconds from `start` to recovery. */
async function recovered(name: string, row: string, start = performance.now()): Promise<number> {
  const view = viewNamed(name)
  await view.stream.until(frame => isLive(frame) && shows(name, row))
  const took = since(start)
  expect(await untilEqual(cluster, 'configmaps', view)).toEqual([])
  return took
}

it('marks the list stale and the server unresponsive when connections stall', async () => {
  const start = performance.now()
  await proxy.stall()
  const stale = await phase('proxied', 'stale')
  reportBudget('life.blackhole.stale', since(start), 'ms', 12_000)
  expect(stale.reason.message).toMatch(/has not responded for 3 seconds/)
  const state = await session('proxied', ({ phase: now }) => now !== 'ready')
  reportBudget('life.blackhole.session', since(start), 'ms', 12_000)
  expect(state.reason?.message).toMatch(/has not responded/)
  expect(stale.since).toBeLessThanOrEqual(Date.now())
  const row = await change()
  const back = performance.now()
  await proxy.resume()
  reportBudget('life.blackhole.back', await recovered('proxied', row, back), 'ms', 5000)
  await session('proxied', ({ phase: now }) => now === 'ready')
})

it('reports server errors, keeps the rows and recovers', async () => {
  const start = performance.now()
  await proxy.addFault({ action: 'status', status: 503, match: { path: '^/(api|apis)/' } })
  await proxy.cut()
  const { trouble } = await session('proxied', state => state.trouble !== undefined)
  reportBudget('life.faults.said', since(start), 'ms', 5000)
  expect(trouble?.reason.status).toBe(503)
  expect(viewNamed('proxied').receiver.frame?.total).toBeGreaterThanOrEqual(20)
  // In soak runs, let the retry backoff grow first.
  if (isSoak) await new Promise(resolve => setTimeout(resolve, 4000))
  const row = await change()
  const back = performance.now()
  await proxy.clearFaults()
  reportBudget('life.faults.back', await recovered('proxied', row, back), 'ms', 6000)
})

it('notices a revoked permission although the server keeps the watch', async () => {
  const start = performance.now()
  await cluster.kubectl(['delete', 'clusterrolebinding', 'life-viewer'])
  const { error, since: kept } = await phase('viewer', 'denied')
  reportBudget('life.revoked.said', since(start), 'ms', 40_000)
  expect(error.resource).toBe('list configmaps in all namespaces')
  expect(error.message).toMatch(/viewer.*configmaps/)
  expect(kept, 'the age of the rows that are kept').toBeLessThanOrEqual(Date.now())
  await cluster.apply(rights)
  const again = performance.now()
  reportBudget('life.revoked.back', await recovered('viewer', await change(), again), 'ms', 15_000)
})

it("shows the plugin's redacted error when the login expires, and keeps the rows", async () => {
  await writePlugin(null)
  // No count: the other contexts behind the proxy could use it up before this one reconnects.
  await proxy.addFault({ action: 'status', status: 401, match: { path: '^/api' } })
  await proxy.cut()
  const { error, since: kept } = await phase('plugin', 'loginNeeded')
  const said = [error.message, ...(error.causes ?? [])].join('\n')
  expect(said).toMatch(/the login has ended/)
  expect(said).not.toMatch(/planted-secret-value/)
  expect(kept).toBeLessThanOrEqual(Date.now())
  expect(viewNamed('plugin').receiver.frame?.total).toBeGreaterThanOrEqual(20)
  await proxy.clearFaults()
  await writePlugin('admin-token')
  const row = await change()
  const start = performance.now()
  await product.client.call('contexts.retry', { context: idOf('plugin') })
  reportBudget('life.login.back', await recovered('plugin', row, start), 'ms', 5000)
  // The other proxied contexts also received a 401, so they need a manual retry.
  for (const name of ['proxied', 'viewer'])
    await product.client.call('contexts.retry', { context: idOf(name) })
  await viewNamed('proxied').stream.until(isLive)
})

it('reports an unavailable aggregated API with its APIService status, and keeps other lists live', async () => {
  const discovery = product.client.open('resources.discovery', { context: idOf('direct') })
  await discovery.until(({ readAt }) => readAt > 0)
  const start = performance.now()
  await cluster.apply(downService)
  const { failures } = await discovery.until(found =>
    found.failures.some(({ error }) => error.message.includes('is unavailable')),
  )
  figure('life.aggregated.said', since(start), 'ms', 'report')
  const failure = failures.find(({ groupVersion }) => groupVersion === 'down.example.com/v1')
  expect(failure?.error.message).toMatch(/Service default\/nobody.*nobody/)
  expect(viewNamed('direct').stream.value).toSatisfy(isLive)
  await cluster.kubectl(['delete', 'apiservice', 'v1.down.example.com'])
  await discovery.until(found => found.failures.length === 0)
  discovery.close()
})

it('updates discovery and open lists when a CRD is changed, deleted and recreated', async () => {
  const discovery = product.client.open('resources.discovery', { context: idOf('direct') })
  const preferred = (version: string) =>
    discovery.until(({ resources }) =>
      resources.some(one => one.resource === 'wicks' && one.version === version && one.preferred),
    )
  await cluster.kubectl(['delete', 'crd', 'wicks.life.example.com', '--ignore-not-found', '--timeout=30s'])
  await cluster.apply(crd({ v1beta1: true }, 'v1beta1'))
  await preferred('v1beta1')
  const wicks = { group: 'life.example.com', version: 'v1beta1', resource: 'wicks' }
  const view = follow(heard => product.client.open('tables.view', viewOf(idOf('direct'), wicks), heard))
  await view.stream.until(isLive)
  await cluster.apply(crd({ v1beta1: true, v1: true }, 'v1'))
  await preferred('v1')
  // The API server ends the watches of a CRD that changed, so the list may be reconnecting.
  await view.stream.until(isLive)
  const start = performance.now()
  await cluster.kubectl(['delete', 'crd', 'wicks.life.example.com'])
  await view.stream.until(({ sources }) => sources[0]?.status.phase === 'kindGone')
  reportBudget('life.kind.gone', since(start), 'ms', 12_000)
  await cluster.apply(crd({ v1beta1: true }, 'v1beta1'))
  await view.stream.until(isLive)
  view.close()
  discovery.close()
})

it('reconnects many contexts after a sleep with a bounded number of requests', async () => {
  const opened: { readonly view: Followed; readonly kind: string }[] = []
  for (let index = 0; index < herd; index++) {
    const { id } = await product.ready(`herd-${index}`)
    for (const kind of herdKinds) {
      const resource = { group: '', version: 'v1', resource: kind }
      opened.push({
        view: follow(heard => product.client.open('tables.view', viewOf(id, resource), heard)),
        kind,
      })
    }
  }
  for (const { view } of opened) await view.stream.until(isLive)
  const total = (requests: Readonly<Record<string, number>>): number =>
    Object.values(requests).reduce((sum, count) => sum + count, 0)
  process.kill(product.app.pid, 'SIGSTOP')
  await new Promise(resolve => setTimeout(resolve, 6000))
  await proxy.cut()
  const row = await change()
  const before = total((await proxy.stats()).requests)
  const start = performance.now()
  process.kill(product.app.pid, 'SIGCONT')
  for (const { view, kind } of opened) {
    // Receiving the missed change proves that the watch has reconnected.
    const hasCome = (): boolean =>
      kind !== 'configmaps' || view.receiver.window().some(({ name }) => name === row)
    await view.stream.until(frame => isLive(frame) && hasCome())
  }
  await recovered('proxied', row, start)
  reportBudget('life.herd.back', since(start), 'ms', 5000)
  // The wait above accepts a frame from before the sleep for kinds without a new row.
  await expect
    .poll(() => opened.filter(({ view }) => view.stream.value === null || !isLive(view.stream.value)))
    .toEqual([])
  const requests = total((await proxy.stats()).requests) - before
  // Each view needs a watch and a resourceVersion check, and each session a few requests. Allow for a retry.
  const most = (opened.length + 4 * herd) * 4
  figure('life.herd.requests', requests, 'requests', `<= ${most}`)
  expect(requests).toBeLessThanOrEqual(most)
  for (const { view } of opened) view.close()
  for (let index = 0; index < herd; index++) {
    await product.client.call('contexts.close', { context: idOf(`herd-${index}`) })
  }
})

it('recovers from an API server restart and from an etcd restore', async () => {
  const view = viewNamed('direct')
  const gone = cluster.takeDown()
  const refused = await untilRefused(cluster.server)
  // During a graceful shutdown, open watches keep working, and their bookmarks postpone the heartbeat.
  await phase('direct', 'stale')
  const state = await session('direct', ({ phase: now }) => now === 'unreachable')
  // No limit applies, because the data stays current for as long as the watches deliver it.
  figure('life.restart.said', since(refused), 'ms', 'report')
  await gone
  expect(state.reason?.message).toMatch(/refused\. Check that the server is running/)
  const [etcd, backup] = [join(cluster.dir, 'etcd'), join(cluster.dir, 'life', 'backup')]
  await cp(etcd, backup, { recursive: true })
  await cluster.bringUp()
  const up = performance.now()
  const row = await change()
  reportBudget('life.restart.back', await recovered('direct', row, up), 'ms', 5000)

  // A restore rolls back the resourceVersion. The rollback is detectable only if more writes are lost than
  // the server makes during startup.
  await cluster.load({ kind: 'configmaps', count: 1000, namespace: 'life-lost' })
  expect(await untilEqual(cluster, 'configmaps', view)).toEqual([])
  await cluster.crash()
  await rm(etcd, { recursive: true })
  await cp(backup, etcd, { recursive: true })
  await cluster.bringUp()
  const restored = performance.now()
  expect(await untilEqual(cluster, 'configmaps', view)).toEqual([])
  expect(shows('direct', row)).toBe(false)
  reportBudget('life.restored.equal', since(restored), 'ms', 15_000)
})

/** Waits until the port refuses connections and returns the time. */
async function untilRefused(server: string): Promise<number> {
  const { hostname, port } = new URL(server)
  for (;;) {
    const isRefused = await new Promise<boolean>(resolve => {
      const socket = connect(Number(port), hostname, () => resolve(false))
      socket.once('error', () => resolve(true)).once('connect', () => socket.destroy())
    })
    if (isRefused) return performance.now()
    await new Promise(resolve => setTimeout(resolve, 20))
  }
}

const rights = `
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: life-viewer}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: viewer}]
`
const downService = `
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1.down.example.com}
spec:
  group: down.example.com
  version: v1
  groupPriorityMinimum: 100
  versionPriority: 10
  insecureSkipTLSVerify: true
  service: {namespace: default, name: nobody}
`

function crd(versions: Readonly<Record<string, boolean>>, storage: string): string {
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
  return JSON.stringify({
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'wicks.life.example.com' },
    spec: {
      group: 'life.example.com',
      scope: 'Namespaced',
      names: { plural: 'wicks', singular: 'wick', kind: 'Wick' },
      versions: Object.entries(versions).map(([name, served]) => ({
        name,
        served,
        storage: name === storage,
        schema,
      })),
    },
  })
}
