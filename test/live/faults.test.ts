/** Injects faults into a watch, and checks the reported phase and the rows after recovery. */

import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import type { SourcePhase } from '#shared/ipc/index.ts'
import {
  type Cluster,
  type Fault,
  type FaultProxy,
  startCluster,
  startProxy,
} from '../cluster/harness/index.ts'
import { reportBudget } from '../support/budget.ts'
import { reportFigure } from './figures.ts'
import { type WatchedView, waitUntilEqual, watchView } from './kubectlTable.ts'
import { countLiveObjects, countOpenFiles, eventually, heapProbeEnv } from './leaks.ts'
import { isLive, type RunningApp, startGatehouse, tableViewParams } from './runningApp.ts'

let cluster: Cluster
let proxy: FaultProxy
let gatehouse: RunningApp
let context: string
let heapFile: string
/** Heap object counts while a view is open. All must be nonzero, or the leak check is ineffective. */
let countsWhileOpen: ReadonlyMap<string, number>
let baseline: { readonly fileCount: number; readonly objectCounts: ReadonlyMap<string, number> }
const configMapsPath = '/api/v1/configmaps'
const configMaps = { group: '', version: 'v1', resource: 'configmaps' }
const configMapRequests = { path: '^/api/v1/configmaps' }

/** A view and its status history. */
interface RecordedView extends WatchedView {
  readonly history: { readonly status: SourcePhase; readonly at: number; readonly rowCount: number }[]
}
let view: RecordedView

beforeAll(async () => {
  cluster = await startCluster()
  proxy = await startProxy(cluster)
  await cluster.load({ kind: 'configmaps', count: 20, namespace: 'faults' })
  heapFile = join(cluster.dir, 'engine.heapsnapshot')
  gatehouse = await startGatehouse({ kubeconfig: proxy.kubeconfig, env: heapProbeEnv(heapFile) })
  // Warm up first, so that one-time allocations are not counted as leaks.
  context = (await gatehouse.openContext()).id
  view = await openView()
  countsWhileOpen = await countLiveObjects(gatehouse.app.pid, heapFile)
  await closeViewAndContext()
  baseline = {
    fileCount: countOpenFiles(gatehouse.app.pid),
    objectCounts: await countLiveObjects(gatehouse.app.pid, heapFile),
  }
  await gatehouse.openContext()
  view = await openView()
})
afterAll(async () => {
  await gatehouse?.stop()
  await proxy?.stop()
  await cluster?.stop()
})
beforeEach(async () => {
  await clearFaults()
  await view.stream.until(isLive)
  view.history.length = 0
})

async function openView(): Promise<RecordedView> {
  const history: RecordedView['history'] = []
  const watchedView = watchView(onFrame =>
    gatehouse.client.open('tables.view', tableViewParams(context, configMaps), frame => {
      onFrame(frame)
      history.push({ status: frame.sources[0]!.status, at: performance.now(), rowCount: frame.total })
    }),
  )
  await watchedView.stream.until(isLive)
  return { ...watchedView, history }
}

/** Closes the view and the context, and waits until their connections are gone. */
async function closeViewAndContext(): Promise<void> {
  view.close()
  await gatehouse.client.call('contexts.close', { context })
  await eventually(async () => (await proxy.stats()).connections.open === 0)
}

/** Faults injected by the current test. Excludes the stall that spans several tests. */
const activeFaults = new Set<number>()

async function inject(fault: Fault): Promise<number> {
  const id = await proxy.addFault(fault)
  activeFaults.add(id)
  return id
}

async function clearFaults(): Promise<void> {
  for (const id of activeFaults) await proxy.clearFaults(id)
  activeFaults.clear()
}

let createdCount = 0
/** Creates a ConfigMap, bypassing the proxy. */
async function createConfigMap(): Promise<string> {
  const name = `created-${++createdCount}`
  const { code, stderr } = await cluster.kubectl([
    'create',
    'configmap',
    name,
    '-n',
    'faults',
    `--from-literal=a=${createdCount}`,
  ])
  if (code !== 0) throw new Error(stderr)
  return name
}

const phases = (): readonly string[] => view.history.map(({ status }) => status.phase)

async function waitForPhase<P extends SourcePhase['phase']>(
  expected: P,
): Promise<Extract<SourcePhase, { phase: P }>> {
  const frame = await view.stream.until(({ sources }) => sources[0]?.status.phase === expected)
  return frame.sources[0]?.status as Extract<SourcePhase, { phase: P }>
}

const hasRow = (name: string): boolean => view.receiver.window().some(row => row.name === name)

/**
 * Waits until the view is live and contains `name`, then compares it with kubectl. Returns the milliseconds
 * from `start` to recovery.
 */
async function waitForRecovery(name: string, start = performance.now(), budgetMs = 5000): Promise<number> {
  await view.stream.until(frame => isLive(frame) && hasRow(name))
  const elapsedMs = Math.round(performance.now() - start)
  reportBudget(`recovery.within-${budgetMs}`, elapsedMs, 'ms', budgetMs)
  expect(await waitUntilEqual(cluster, 'configmaps', view)).toEqual([])
  return elapsedMs
}

/** Injects the faults and closes ("cuts") the open watch, so that the reconnect runs into them. */
async function reconnectWithFaults(...faults: readonly Fault[]): Promise<void> {
  for (const fault of faults) await inject(fault)
  await inject({ action: 'cut', open: true, count: 1, match: { ...configMapRequests, watch: true } })
}

/** Asserts that the rows stayed visible in every phase. */
function expectRowsKept(): void {
  expect(Math.min(...view.history.map(({ rowCount }) => rowCount))).toBeGreaterThanOrEqual(20)
}

describe('transient faults', () => {
  const onOpenWatch = (fault: Fault): Fault => ({
    ...fault,
    open: true,
    count: 1,
    match: { ...configMapRequests, watch: true },
  })
  it.each<{
    readonly name: string
    readonly fault: Fault
    readonly expectedPhase?: string
    readonly figureId: string
  }>([
    { name: 'a graceful close', fault: { action: 'cut' }, figureId: 'recovery.cut.watch' },
    { name: 'a reset', fault: { action: 'reset' }, figureId: 'recovery.reset' },
    {
      name: 'a truncated response',
      fault: { action: 'truncate' },
      figureId: 'recovery.truncated',
    },
    {
      name: 'malformed JSON',
      fault: { action: 'malformed' },
      expectedPhase: 'relisting',
      figureId: 'recovery.malformed',
    },
    {
      name: '410 in the stream',
      fault: { action: 'gone-event' },
      expectedPhase: 'relisting',
      figureId: 'recovery.gone',
    },
    {
      name: '500 in the stream',
      fault: { action: 'error-event', status: 500 },
      expectedPhase: 'stale',
      figureId: 'recovery.error',
    },
  ])('$name: keeps the rows and recovers within 5 s', async ({ fault, expectedPhase, figureId }) => {
    const start = performance.now()
    const id = await inject(onOpenWatch(fault))
    const elapsedMs = await waitForRecovery(await createConfigMap(), start)
    reportFigure(figureId, elapsedMs, 'ms', '<= 5000')
    expect((await proxy.stats()).faults.find(active => active.id === id)?.hits, 'the fault happened').toBe(1)
    if (expectedPhase !== undefined) expect(phases()).toContain(expectedPhase)
    expectRowsKept()
  })

  it('410 response: relists and keeps the old rows', async () => {
    const start = performance.now()
    await reconnectWithFaults({
      action: 'status',
      status: 410,
      count: 1,
      match: { path: 'configmaps.*resourceVersion=[1-9]', watch: true },
    })
    const elapsedMs = await waitForRecovery(await createConfigMap(), start)
    reportFigure('recovery.gone.answer', elapsedMs, 'ms', '<= 5000')
    expect(phases()).toContain('relisting')
    expectRowsKept()
  })

  it('delayed response: shows as stale and recovers', async () => {
    await reconnectWithFaults({
      action: 'delay',
      delayMs: 2500,
      count: 1,
      match: { ...configMapRequests, watch: true },
    })
    await waitForPhase('stale')
    await waitForRecovery(await createConfigMap())
    expectRowsKept()
  })
})

/** After a watch has been open for a second, its next error does not count as a repeated failure. */
const waitUntilStable = (): Promise<void> => new Promise(resolve => setTimeout(resolve, 1100))

describe('persistent errors', () => {
  beforeEach(waitUntilStable)

  it('401: requires login for the whole context, and recovers on retry', async () => {
    await reconnectWithFaults({ action: 'status', status: 401, match: configMapRequests })
    const { error } = await waitForPhase('loginNeeded')
    expect(error.message).toMatch(/Sign in again/)
    const sessions = gatehouse.client.open('contexts.sessions', {})
    await sessions.until(states =>
      states.some(state => state.context === context && state.phase === 'loginNeeded'),
    )
    sessions.close()
    expectRowsKept()
    await clearFaults()
    const name = await createConfigMap()
    await gatehouse.client.call('contexts.retry', { context })
    reportFigure('recovery.login', await waitForRecovery(name), 'ms', '<= 5000')
  })

  it('403: reports the denied action and its scope', async () => {
    await reconnectWithFaults({ action: 'status', status: 403, match: configMapRequests })
    const { error } = await waitForPhase('denied')
    expect(error.resource).toBe('list configmaps in all namespaces')
    expect(error.status).toBe(403)
    await clearFaults()
    const name = await createConfigMap()
    await gatehouse.client.call('contexts.retry', { context })
    await waitForRecovery(name)
  })

  it('404: reports the kind as not found and clears the rows', async () => {
    await reconnectWithFaults({ action: 'status', status: 404, match: configMapRequests })
    const { error } = await waitForPhase('kindNotFound')
    expect(error.resource).toMatch(/configmaps in all namespaces/)
    await view.stream.until(({ total }) => total === 0)
    await clearFaults()
    const name = await createConfigMap()
    await gatehouse.client.call('contexts.retry', { context })
    await waitForRecovery(name)
  })
})

describe('while one watch is stalled', () => {
  let secretsView: WatchedView
  let recoveryMs: Promise<number>
  const timeoutMs = 120_000

  beforeAll(async () => {
    await clearFaults()
    const secrets = { group: '', version: 'v1', resource: 'secrets' }
    secretsView = watchView(onFrame =>
      gatehouse.client.open('tables.view', tableViewParams(context, secrets), onFrame),
    )
    await secretsView.stream.until(isLive)
    await proxy.addFault({
      action: 'stall',
      open: true,
      count: 1,
      match: { path: '^/api/v1/secrets', watch: true },
    })
    await cluster.kubectl(['create', 'secret', 'generic', 'missed', '-n', 'faults'])
    const start = performance.now()
    recoveryMs = secretsView.stream
      .until(() => secretsView.receiver.window().some(({ name }) => name === 'missed'), timeoutMs)
      .then(() => Math.round(performance.now() - start))
    // Avoid an unhandled rejection before a later test awaits it.
    recoveryMs.catch(() => undefined)
  })
  beforeEach(waitUntilStable)

  it('429: shows as stale and honors Retry-After', async () => {
    const start = Date.now()
    await reconnectWithFaults({
      action: 'status',
      status: 429,
      retryAfterSeconds: 2,
      match: configMapRequests,
    })
    // If reconnecting is slow, the list is first stale because its watch was closed.
    await expect.poll(() => waitForPhase('stale')).toMatchObject({ reason: { kind: 'throttled' } })
    const { retryAt } = await waitForPhase('stale')
    expect(retryAt).toBeGreaterThan(start + 1500)
    const [requestsBefore, countStartedAt] = [
      (await proxy.stats()).requests[configMapsPath] ?? 0,
      performance.now(),
    ]
    await new Promise(resolve => setTimeout(resolve, 4000))
    const requests = ((await proxy.stats()).requests[configMapsPath] ?? 0) - requestsBefore
    // One request every two seconds, plus one for the renewal of idle watches.
    const maxRequests = Math.floor((performance.now() - countStartedAt) / 2000) + 1
    reportFigure('throttled.requests', requests, 'in 4 s', `<= ${maxRequests}`)
    expect(requests).toBeLessThanOrEqual(maxRequests)
    expectRowsKept()
    await clearFaults()
    reportFigure('recovery.throttled', await waitForRecovery(await createConfigMap()), 'ms', '<= 5000')
  })

  it.each([500, 503])('%i: shows as stale with the reason and retries with backoff', async status => {
    await reconnectWithFaults({ action: 'status', status, match: configMapRequests })
    await view.stream.until(
      ({ sources: [source] }) =>
        source?.status.phase === 'stale' &&
        source.status.reason.kind === 'serverFault' &&
        source.status.reason.status === status,
    )
    const requestsBefore = (await proxy.stats()).requests[configMapsPath] ?? 0
    await new Promise(resolve => setTimeout(resolve, 1500))
    const requests = ((await proxy.stats()).requests[configMapsPath] ?? 0) - requestsBefore
    expect(requests).toBeLessThanOrEqual(6)
    expectRowsKept()
    await clearFaults()
    reportFigure(`recovery.${status}`, await waitForRecovery(await createConfigMap()), 'ms', '<= 5000')
  })

  it(
    'detects the stalled watch and delivers the missed events',
    async () => {
      reportFigure('recovery.silent', await recoveryMs, 'ms', `<= ${timeoutMs}`)
      expect(await waitUntilEqual(cluster, 'secrets', secretsView)).toEqual([])
      secretsView.close()
      await proxy.clearFaults()
    },
    timeoutMs,
  )
})

describe('lost connections', () => {
  beforeEach(waitUntilStable)

  it('a full disconnect shows as stale and recovers', async () => {
    await inject({ action: 'reset' })
    const cutAt = performance.now()
    await proxy.cut()
    const { reason } = await waitForPhase('stale')
    const elapsedMs = Math.round(performance.now() - cutAt)
    reportBudget('stale.cut', elapsedMs, 'ms', 2000)
    expect(reason.kind).toBe('unreachable')
    const name = await createConfigMap()
    await clearFaults()
    reportFigure('recovery.cut', await waitForRecovery(name), 'ms', '<= 5000')
    expectRowsKept()
  })

  it('a silent stall shows as stale and recovers', async () => {
    const stalledAt = performance.now()
    await proxy.stall()
    await waitForPhase('stale')
    const elapsedMs = Math.round(performance.now() - stalledAt)
    reportBudget('stale.stall', elapsedMs, 'ms', 12_000)
    const name = await createConfigMap()
    await proxy.resume()
    reportFigure('recovery.stall', await waitForRecovery(name), 'ms', '<= 5000')
    expectRowsKept()
  })

  it('recovers within 5 s of resuming from sleep', async () => {
    process.kill(gatehouse.app.pid, 'SIGSTOP')
    await new Promise(resolve => setTimeout(resolve, 12_000))
    await proxy.cut()
    const name = await createConfigMap()
    process.kill(gatehouse.app.pid, 'SIGCONT')
    reportFigure('recovery.resume', await waitForRecovery(name), 'ms', '<= 5000')
    expectRowsKept()
  })
})

it('leaks no sockets, files, timers or listeners', async () => {
  await closeViewAndContext()
  const stats = await proxy.stats()
  reportFigure('left.watches', stats.openWatches, 'watches', '0')
  reportFigure('left.connections', stats.connections.open, 'connections', '0')
  expect([stats.openWatches, stats.connections.open]).toEqual([0, 0])
  await eventually(() => countOpenFiles(gatehouse.app.pid) <= baseline.fileCount)
  reportFigure('left.files', countOpenFiles(gatehouse.app.pid) - baseline.fileCount, 'files', '<= 0')
  const findLeaks = async () =>
    [...(await countLiveObjects(gatehouse.app.pid, heapFile))].flatMap(([name, count]) => {
      const excess = count - (baseline.objectCounts.get(name) ?? 0)
      return excess > 0 ? [`${excess} ${name}`] : []
    })
  // A closed context can take a moment to be collected, so retry.
  const deadline = Date.now() + 120_000
  let leaks = await findLeaks()
  while (leaks.length > 0 && Date.now() < deadline) leaks = await findLeaks()
  reportFigure('left.objects', leaks.length, 'classes with more objects than before', '0')
  expect(leaks).toEqual([])
  expect([...countsWhileOpen].filter(([, count]) => count === 0)).toEqual([])
})
