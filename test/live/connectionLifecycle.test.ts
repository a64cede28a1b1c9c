/**
 * Connection status and recovery times during outages, revoked permissions and expired logins.
 * Metric IDs that end in `.said` measure the time to report a failure; `.back` is the time to recover.
 */

import { chmod, cp, mkdir, rm, writeFile } from 'node:fs/promises'
import { connect } from 'node:net'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest'
import type { SessionState, SourcePhase } from '#shared/ipc/index.ts'
import type { OpenStream } from '../client/index.ts'
import { type Cluster, type FaultProxy, startCluster, startProxy } from '../cluster/harness/index.ts'
import { reportBudget } from '../support/budget.ts'
import { isSoak } from '../support/soak.ts'
import { reportFigure } from './figures.ts'
import { type WatchedView, waitUntilEqual, watchView } from './kubectlTable.ts'
import { isLive, type RunningApp, startGatehouse, tableViewParams } from './runningApp.ts'

let cluster: Cluster
let proxy: FaultProxy
let gatehouse: RunningApp
let sessions: OpenStream<'contexts.sessions'>
/** Context IDs by name. */
const contextIds = new Map<string, string>()
const views = new Map<string, WatchedView>()
const configMaps = { group: '', version: 'v1', resource: 'configmaps' }
const extraContextCount = isSoak ? 20 : 3
const watchedResources = ['configmaps', 'secrets', 'services', 'pods', 'serviceaccounts']

beforeAll(async () => {
  cluster = await startCluster()
  proxy = await startProxy(cluster)
  await cluster.load({ kind: 'configmaps', count: 20, namespace: 'lifecycle' })
  await cluster.apply(viewerBinding)
  await writePlugin('admin-token')
  gatehouse = await startGatehouse({ kubeconfig: await writeKubeconfig() })
  for (const { name, id } of gatehouse.contexts) contextIds.set(name, id)
  sessions = gatehouse.client.open('contexts.sessions', {})
  for (const name of ['direct', 'proxied', 'plugin', 'viewer']) {
    await gatehouse.openContext(name)
    const view = watchView(onFrame =>
      gatehouse.client.open('tables.view', tableViewParams(contextIdOf(name), configMaps), onFrame),
    )
    await view.stream.until(isLive)
    views.set(name, view)
  }
})
afterAll(async () => {
  await gatehouse?.stop()
  await proxy?.stop()
  await cluster?.stop()
})
beforeEach(() => proxy.clearFaults())

const contextIdOf = (name: string): string => contextIds.get(name) ?? ''
const getView = (name: string): WatchedView => views.get(name) as WatchedView
const pluginFile = (): string => join(cluster.dir, 'lifecycle', 'plugin')

/** Writes an exec plugin that prints `token`, or simulates an expired login if it is null. */
async function writePlugin(token: string | null): Promise<void> {
  await mkdir(join(cluster.dir, 'lifecycle'), { recursive: true })
  const status = { token, expirationTimestamp: new Date(Date.now() + 3_600_000).toISOString() }
  const credential = { apiVersion: 'client.authentication.k8s.io/v1', kind: 'ExecCredential', status }
  const script =
    token === null
      ? `echo 'login expired; Authorization: Bearer test-secret-value' >&2; exit 1`
      : `echo '${JSON.stringify(credential)}'`
  await writeFile(pluginFile(), `#!/bin/sh\n${script}\n`)
  await chmod(pluginFile(), 0o755)
}

async function writeKubeconfig(): Promise<string> {
  const file = join(cluster.dir, 'lifecycle', 'config')
  const exec = {
    apiVersion: 'client.authentication.k8s.io/v1',
    command: pluginFile(),
    interactiveMode: 'Never',
  }
  const extraNames = Array.from({ length: extraContextCount }, (_, index) => `extra-${index}`)
  const context = (name: string, clusterName: string, user: string) => ({
    name,
    context: { cluster: clusterName, user },
  })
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
        ...extraNames.map(name => context(name, 'proxy', 'token')),
      ],
    }),
  )
  return file
}

async function waitForPhase<P extends SourcePhase['phase']>(
  name: string,
  expected: P,
): Promise<Extract<SourcePhase, { phase: P }>> {
  const frame = await getView(name).stream.until(
    ({ sources }) => sources[0]?.status.phase === expected,
    // A revoked permission can take 40 seconds to notice, even on an idle machine.
    120_000,
  )
  return frame.sources[0]?.status as Extract<SourcePhase, { phase: P }>
}

async function waitForSession(
  name: string,
  predicate: (state: SessionState) => boolean,
): Promise<SessionState> {
  const matches = (state: SessionState): boolean => state.context === contextIdOf(name) && predicate(state)
  const states = await sessions.until(list => list.some(matches))
  return states.find(matches) as SessionState
}

let createdCount = 0
async function createConfigMap(): Promise<string> {
  const name = `lifecycle-${++createdCount}`
  const { code, stderr } = await cluster.kubectl(['create', 'configmap', name, '-n', 'lifecycle'])
  if (code !== 0) throw new Error(stderr)
  return name
}

const hasRow = (contextName: string, rowName: string): boolean =>
  getView(contextName)
    .receiver.window()
    .some(item => item.name === rowName)

const elapsedSince = (start: number): number => Math.round(performance.now() - start)

/** Waits for the row, then compares with kubectl. Returns the milliseconds from `start` to recovery. */
async function waitForRecovery(
  contextName: string,
  rowName: string,
  start = performance.now(),
): Promise<number> {
  const view = getView(contextName)
  await view.stream.until(frame => isLive(frame) && hasRow(contextName, rowName))
  const elapsedMs = elapsedSince(start)
  expect(await waitUntilEqual(cluster, 'configmaps', view)).toEqual([])
  return elapsedMs
}

it('marks the list stale and the server unresponsive when connections stall', async () => {
  const start = performance.now()
  await proxy.stall()
  const stale = await waitForPhase('proxied', 'stale')
  reportBudget('life.blackhole.stale', elapsedSince(start), 'ms', 12_000)
  expect(stale.reason.message).toMatch(/has not responded for 3 seconds/)
  const state = await waitForSession('proxied', ({ phase }) => phase !== 'ready')
  reportBudget('life.blackhole.session', elapsedSince(start), 'ms', 12_000)
  expect(state.reason?.message).toMatch(/has not responded/)
  expect(stale.since).toBeLessThanOrEqual(Date.now())
  const rowName = await createConfigMap()
  const resumedAt = performance.now()
  await proxy.resume()
  reportBudget('life.blackhole.back', await waitForRecovery('proxied', rowName, resumedAt), 'ms', 5000)
  await waitForSession('proxied', ({ phase }) => phase === 'ready')
})

it('reports server errors, keeps the rows and recovers', async () => {
  const start = performance.now()
  await proxy.addFault({ action: 'status', status: 503, match: { path: '^/(api|apis)/' } })
  await proxy.cut()
  const { degradation } = await waitForSession('proxied', state => state.degradation !== undefined)
  reportBudget('life.faults.said', elapsedSince(start), 'ms', 5000)
  expect(degradation?.reason.status).toBe(503)
  expect(getView('proxied').receiver.frame?.total).toBeGreaterThanOrEqual(20)
  // In soak runs, let the retry backoff grow first.
  if (isSoak) await new Promise(resolve => setTimeout(resolve, 4000))
  const rowName = await createConfigMap()
  const resumedAt = performance.now()
  await proxy.clearFaults()
  reportBudget('life.faults.back', await waitForRecovery('proxied', rowName, resumedAt), 'ms', 6000)
})

it('detects a revoked permission even though the server keeps the watch open', async () => {
  const start = performance.now()
  await cluster.kubectl(['delete', 'clusterrolebinding', 'lifecycle-viewer'])
  const { error, since: staleSince } = await waitForPhase('viewer', 'denied')
  reportBudget('life.revoked.said', elapsedSince(start), 'ms', 40_000)
  expect(error.resource).toBe('list configmaps in all namespaces')
  expect(error.message).toMatch(/viewer.*configmaps/)
  expect(staleSince, 'the time since which the rows are stale').toBeLessThanOrEqual(Date.now())
  await cluster.apply(viewerBinding)
  const grantedAt = performance.now()
  reportBudget(
    'life.revoked.back',
    await waitForRecovery('viewer', await createConfigMap(), grantedAt),
    'ms',
    15_000,
  )
})

it("shows the plugin's redacted error when the login expires, and keeps the rows", async () => {
  await writePlugin(null)
  // The fault has no `count`, because other proxied contexts could consume it before this one.
  await proxy.addFault({ action: 'status', status: 401, match: { path: '^/api' } })
  await proxy.cut()
  const { error, since: staleSince } = await waitForPhase('plugin', 'loginNeeded')
  const errorText = [error.message, ...(error.causes ?? [])].join('\n')
  expect(errorText).toMatch(/login expired/)
  expect(errorText).not.toMatch(/test-secret-value/)
  expect(staleSince).toBeLessThanOrEqual(Date.now())
  expect(getView('plugin').receiver.frame?.total).toBeGreaterThanOrEqual(20)
  await proxy.clearFaults()
  await writePlugin('admin-token')
  const rowName = await createConfigMap()
  const start = performance.now()
  await gatehouse.client.call('contexts.retry', { context: contextIdOf('plugin') })
  reportBudget('life.login.back', await waitForRecovery('plugin', rowName, start), 'ms', 5000)
  // The other proxied contexts also received a 401, so they need a manual retry.
  for (const name of ['proxied', 'viewer'])
    await gatehouse.client.call('contexts.retry', { context: contextIdOf(name) })
  await getView('proxied').stream.until(isLive)
})

it('reports an unavailable aggregated API with its APIService status, and keeps other lists live', async () => {
  const discovery = gatehouse.client.open('resources.discovery', { context: contextIdOf('direct') })
  await discovery.until(({ readAt }) => readAt > 0)
  const start = performance.now()
  await cluster.apply(unavailableApiService)
  const { failures } = await discovery.until(value =>
    value.failures.some(({ error }) => error.message.includes('is unavailable')),
  )
  reportFigure('life.aggregated.said', elapsedSince(start), 'ms', 'report')
  const failure = failures.find(({ groupVersion }) => groupVersion === 'down.example.com/v1')
  expect(failure?.error.message).toMatch(/Service default\/missing-backend.*missing-backend/)
  expect(getView('direct').stream.value).toSatisfy(isLive)
  await cluster.kubectl(['delete', 'apiservice', 'v1.down.example.com'])
  await discovery.until(value => value.failures.length === 0)
  discovery.close()
})

it('updates discovery and open lists when a CRD is changed, deleted and recreated', async () => {
  const discovery = gatehouse.client.open('resources.discovery', { context: contextIdOf('direct') })
  const waitForPreferred = (version: string) =>
    discovery.until(({ resources }) =>
      resources.some(item => item.resource === 'widgets' && item.version === version && item.preferred),
    )
  await cluster.kubectl([
    'delete',
    'crd',
    'widgets.lifecycle.example.com',
    '--ignore-not-found',
    '--timeout=30s',
  ])
  await cluster.apply(crd({ v1beta1: true }, 'v1beta1'))
  await waitForPreferred('v1beta1')
  const widgets = { group: 'lifecycle.example.com', version: 'v1beta1', resource: 'widgets' }
  const view = watchView(onFrame =>
    gatehouse.client.open('tables.view', tableViewParams(contextIdOf('direct'), widgets), onFrame),
  )
  await view.stream.until(isLive)
  await cluster.apply(crd({ v1beta1: true, v1: true }, 'v1'))
  await waitForPreferred('v1')
  // The API server ends the watches of a CRD that changed, so the list may be reconnecting.
  await view.stream.until(isLive)
  const start = performance.now()
  await cluster.kubectl(['delete', 'crd', 'widgets.lifecycle.example.com'])
  await view.stream.until(({ sources }) => sources[0]?.status.phase === 'kindNotFound')
  reportBudget('life.kind.gone', elapsedSince(start), 'ms', 12_000)
  await cluster.apply(crd({ v1beta1: true }, 'v1beta1'))
  await view.stream.until(isLive)
  view.close()
  discovery.close()
})

it('reconnects many contexts after the process is suspended, with a bounded number of requests', async () => {
  const openViews: { readonly view: WatchedView; readonly kind: string }[] = []
  for (let index = 0; index < extraContextCount; index++) {
    const { id } = await gatehouse.openContext(`extra-${index}`)
    for (const kind of watchedResources) {
      const resource = { group: '', version: 'v1', resource: kind }
      openViews.push({
        view: watchView(onFrame =>
          gatehouse.client.open('tables.view', tableViewParams(id, resource), onFrame),
        ),
        kind,
      })
    }
  }
  for (const { view } of openViews) await view.stream.until(isLive)
  const sumRequests = (requests: Readonly<Record<string, number>>): number =>
    Object.values(requests).reduce((sum, count) => sum + count, 0)
  process.kill(gatehouse.app.pid, 'SIGSTOP')
  await new Promise(resolve => setTimeout(resolve, 6000))
  await proxy.cut()
  const rowName = await createConfigMap()
  const requestsBefore = sumRequests((await proxy.stats()).requests)
  const start = performance.now()
  process.kill(gatehouse.app.pid, 'SIGCONT')
  for (const { view, kind } of openViews) {
    // Receiving the missed change proves that the watch has reconnected.
    const hasNewRow = (): boolean =>
      kind !== 'configmaps' || view.receiver.window().some(({ name }) => name === rowName)
    await view.stream.until(frame => isLive(frame) && hasNewRow())
  }
  await waitForRecovery('proxied', rowName, start)
  reportBudget('life.herd.back', elapsedSince(start), 'ms', 5000)
  // For kinds without a new row, the wait above can match a stale frame, so check them again.
  await expect
    .poll(() => openViews.filter(({ view }) => view.stream.value === null || !isLive(view.stream.value)))
    .toEqual([])
  const requests = sumRequests((await proxy.stats()).requests) - requestsBefore
  // Each view needs a watch and a resourceVersion check, and each session a few requests. Allow for a retry.
  // The timeline watches 12 kinds in each context, including the one that was already open.
  const recordedWatchCount = 12 * (extraContextCount + 1)
  const maxRequests = (openViews.length + recordedWatchCount + 4 * extraContextCount) * 4
  reportFigure('life.herd.requests', requests, 'requests', `<= ${maxRequests}`)
  expect(requests).toBeLessThanOrEqual(maxRequests)
  for (const { view } of openViews) view.close()
  for (let index = 0; index < extraContextCount; index++) {
    await gatehouse.client.call('contexts.close', { context: contextIdOf(`extra-${index}`) })
  }
})

it('recovers from an API server restart and from an etcd restore', async () => {
  const view = getView('direct')
  const shutdown = cluster.takeDown()
  const refusedAt = await waitForPortClosed(cluster.server)
  // During a graceful shutdown, open watches keep working, and their bookmarks postpone the heartbeat.
  await waitForPhase('direct', 'stale')
  const state = await waitForSession('direct', ({ phase }) => phase === 'unreachable')
  // This has no time budget, because the data stays current while the watches are still open.
  reportFigure('life.restart.said', elapsedSince(refusedAt), 'ms', 'report')
  await shutdown
  expect(state.reason?.message).toMatch(/refused\. Check that the server is running/)
  const [etcd, backup] = [join(cluster.dir, 'etcd'), join(cluster.dir, 'lifecycle', 'backup')]
  await cp(etcd, backup, { recursive: true })
  await cluster.bringUp()
  const restartedAt = performance.now()
  const rowName = await createConfigMap()
  reportBudget('life.restart.back', await waitForRecovery('direct', rowName, restartedAt), 'ms', 5000)

  // A restore rolls back the resourceVersion. The rollback is detectable only if more writes are lost than
  // the server makes during startup.
  await cluster.load({ kind: 'configmaps', count: 1000, namespace: 'lifecycle-lost' })
  expect(await waitUntilEqual(cluster, 'configmaps', view)).toEqual([])
  await cluster.crash()
  await rm(etcd, { recursive: true })
  await cp(backup, etcd, { recursive: true })
  await cluster.bringUp()
  const restoredAt = performance.now()
  expect(await waitUntilEqual(cluster, 'configmaps', view)).toEqual([])
  expect(hasRow('direct', rowName)).toBe(false)
  reportBudget('life.restored.equal', elapsedSince(restoredAt), 'ms', 15_000)
})

/** Waits until the port refuses connections and returns the time. */
async function waitForPortClosed(server: string): Promise<number> {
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

const viewerBinding = `
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: lifecycle-viewer}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: viewer}]
`
const unavailableApiService = `
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1.down.example.com}
spec:
  group: down.example.com
  version: v1
  groupPriorityMinimum: 100
  versionPriority: 10
  insecureSkipTLSVerify: true
  service: {namespace: default, name: missing-backend}
`

function crd(versions: Readonly<Record<string, boolean>>, storageVersion: string): string {
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
  return JSON.stringify({
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'widgets.lifecycle.example.com' },
    spec: {
      group: 'lifecycle.example.com',
      scope: 'Namespaced',
      names: { plural: 'widgets', singular: 'widget', kind: 'Widget' },
      versions: Object.entries(versions).map(([name, served]) => ({
        name,
        served,
        storage: name === storageVersion,
        schema,
      })),
    },
  })
}
