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
import { figure } from './figures.ts'
import { aliveIn, countable, eventually, openFiles } from './leftovers.ts'
import { type Followed, follow, untilEqual } from './printed.ts'
import { isLive, type Running, startProduct, viewOf } from './running.ts'

let cluster: Cluster
let proxy: FaultProxy
let product: Running
let context: string
let heap: string
/** Object counts while a view is open. A zero would mean that the leak check misses that class. */
let inUse: ReadonlyMap<string, number>
let before: { readonly files: number; readonly alive: ReadonlyMap<string, number> }
const path = '/api/v1/configmaps'
const configMaps = { group: '', version: 'v1', resource: 'configmaps' }
const ours = { path: '^/api/v1/configmaps' }

/** A view and its status history. */
interface Watched extends Followed {
  readonly seen: { readonly status: SourcePhase; readonly at: number; readonly rows: number }[]
}
let view: Watched

beforeAll(async () => {
  cluster = await startCluster()
  proxy = await startProxy(cluster)
  await cluster.load({ kind: 'configmaps', count: 20, namespace: 'faults' })
  heap = join(cluster.dir, 'engine.heapsnapshot')
  product = await startProduct({ kubeconfig: proxy.kubeconfig, env: countable(heap) })
  // Warm up first, so that one-time allocations are not counted as leaks.
  context = (await product.ready()).id
  view = await watched()
  inUse = await aliveIn(product.app.pid, heap)
  await release()
  before = { files: openFiles(product.app.pid), alive: await aliveIn(product.app.pid, heap) }
  await product.ready()
  view = await watched()
})
afterAll(async () => {
  await product?.stop()
  await proxy?.stop()
  await cluster?.stop()
})
beforeEach(async () => {
  await clear()
  await view.stream.until(isLive)
  view.seen.length = 0
})

async function watched(): Promise<Watched> {
  const seen: Watched['seen'] = []
  const followed = follow(heard =>
    product.client.open('tables.view', viewOf(context, configMaps), frame => {
      heard(frame)
      seen.push({ status: frame.sources[0]!.status, at: performance.now(), rows: frame.total })
    }),
  )
  await followed.stream.until(isLive)
  return { ...followed, seen }
}

/** Closes the view and the context, and waits until their connections are gone. */
async function release(): Promise<void> {
  view.close()
  await product.client.call('contexts.close', { context })
  await eventually(async () => (await proxy.stats()).connections.open === 0)
}

/** Faults injected by the current test. Excludes the stall that spans several tests. */
const inForce = new Set<number>()

async function inject(fault: Fault): Promise<number> {
  const id = await proxy.addFault(fault)
  inForce.add(id)
  return id
}

async function clear(): Promise<void> {
  for (const id of inForce) await proxy.clearFaults(id)
  inForce.clear()
}

let names = 0
/** Creates a ConfigMap, bypassing the proxy. */
async function change(): Promise<string> {
  const name = `made-${++names}`
  const { code, stderr } = await cluster.kubectl([
    'create',
    'configmap',
    name,
    '-n',
    'faults',
    `--from-literal=a=${names}`,
  ])
  if (code !== 0) throw new Error(stderr)
  return name
}

const phases = (): readonly string[] => view.seen.map(({ status }) => status.phase)

async function phase<P extends SourcePhase['phase']>(wanted: P): Promise<Extract<SourcePhase, { phase: P }>> {
  const frame = await view.stream.until(({ sources }) => sources[0]?.status.phase === wanted)
  return frame.sources[0]?.status as Extract<SourcePhase, { phase: P }>
}

const shows = (name: string): boolean => view.receiver.window().some(row => row.name === name)

/**
 * Waits until the view is live and contains `name`, then compares it with kubectl. Returns the milliseconds
 * from `start` to recovery.
 */
async function recovered(name: string, start = performance.now(), milliseconds = 5000): Promise<number> {
  await view.stream.until(frame => isLive(frame) && shows(name))
  const took = Math.round(performance.now() - start)
  reportBudget(`recovery.within-${milliseconds}`, took, 'ms', milliseconds)
  expect(await untilEqual(cluster, 'configmaps', view)).toEqual([])
  return took
}

/** Injects the faults and cuts the open watch, so that the reconnect runs into them. */
async function cutWatchInto(...faults: readonly Fault[]): Promise<void> {
  for (const fault of faults) await inject(fault)
  await inject({ action: 'cut', open: true, count: 1, match: { ...ours, watch: true } })
}

/** Asserts that the rows stayed visible in every phase. */
function expectRowsKept(): void {
  expect(Math.min(...view.seen.map(({ rows }) => rows))).toBeGreaterThanOrEqual(20)
}

describe('transient faults', () => {
  const inPlace = (fault: Fault): Fault => ({
    ...fault,
    open: true,
    count: 1,
    match: { ...ours, watch: true },
  })
  it.each<{
    readonly name: string
    readonly fault: Fault
    readonly shown?: string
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
      shown: 'relisting',
      figureId: 'recovery.malformed',
    },
    {
      name: '410 in the stream',
      fault: { action: 'gone-event' },
      shown: 'relisting',
      figureId: 'recovery.gone',
    },
    {
      name: '500 in the stream',
      fault: { action: 'error-event', status: 500 },
      shown: 'stale',
      figureId: 'recovery.error',
    },
  ])('$name: keeps the rows and recovers within 5 s', async ({ fault, shown, figureId }) => {
    const start = performance.now()
    const id = await inject(inPlace(fault))
    const took = await recovered(await change(), start)
    figure(figureId, took, 'ms', '<= 5000')
    expect((await proxy.stats()).faults.find(active => active.id === id)?.hits, 'the fault happened').toBe(1)
    if (shown !== undefined) expect(phases()).toContain(shown)
    expectRowsKept()
  })

  it('410 response: relists and keeps the old rows', async () => {
    const start = performance.now()
    await cutWatchInto({
      action: 'status',
      status: 410,
      count: 1,
      match: { path: 'configmaps.*resourceVersion=[1-9]', watch: true },
    })
    const took = await recovered(await change(), start)
    figure('recovery.gone.answer', took, 'ms', '<= 5000')
    expect(phases()).toContain('relisting')
    expectRowsKept()
  })

  it('delayed response: shows as stale and recovers', async () => {
    await cutWatchInto({ action: 'delay', delayMillis: 2500, count: 1, match: { ...ours, watch: true } })
    await phase('stale')
    await recovered(await change())
    expectRowsKept()
  })
})

/** After a watch has been open for a second, its next error does not count as a repeated failure. */
const untilSound = (): Promise<void> => new Promise(resolve => setTimeout(resolve, 1100))

describe('persistent errors', () => {
  beforeEach(untilSound)

  it('401: requires login for the whole context, and recovers on retry', async () => {
    await cutWatchInto({ action: 'status', status: 401, match: ours })
    const { error } = await phase('loginNeeded')
    expect(error.message).toMatch(/Sign in again/)
    const sessions = product.client.open('contexts.sessions', {})
    await sessions.until(states =>
      states.some(state => state.context === context && state.phase === 'loginNeeded'),
    )
    sessions.close()
    expectRowsKept()
    await clear()
    const name = await change()
    await product.client.call('contexts.retry', { context })
    figure('recovery.login', await recovered(name), 'ms', '<= 5000')
  })

  it('403: denied, with verb, resource and scope', async () => {
    await cutWatchInto({ action: 'status', status: 403, match: ours })
    const { error } = await phase('denied')
    expect(error.resource).toBe('list configmaps in all namespaces')
    expect(error.status).toBe(403)
    await clear()
    const name = await change()
    await product.client.call('contexts.retry', { context })
    await recovered(name)
  })

  it('404: reports the kind as gone and clears the rows', async () => {
    await cutWatchInto({ action: 'status', status: 404, match: ours })
    const { error } = await phase('kindGone')
    expect(error.resource).toMatch(/configmaps in all namespaces/)
    await view.stream.until(({ total }) => total === 0)
    await clear()
    const name = await change()
    await product.client.call('contexts.retry', { context })
    await recovered(name)
  })
})

describe('while one watch is stalled', () => {
  let other: Followed
  let missed: Promise<number>
  const allowed = 120_000

  beforeAll(async () => {
    await clear()
    const secrets = { group: '', version: 'v1', resource: 'secrets' }
    other = follow(heard => product.client.open('tables.view', viewOf(context, secrets), heard))
    await other.stream.until(isLive)
    await proxy.addFault({
      action: 'stall',
      open: true,
      count: 1,
      match: { path: '^/api/v1/secrets', watch: true },
    })
    await cluster.kubectl(['create', 'secret', 'generic', 'missed', '-n', 'faults'])
    const start = performance.now()
    missed = other.stream
      .until(() => other.receiver.window().some(({ name }) => name === 'missed'), allowed)
      .then(() => Math.round(performance.now() - start))
    // Avoid an unhandled rejection before a later test awaits it.
    missed.catch(() => undefined)
  })
  beforeEach(untilSound)

  it('429: shows as stale and honors Retry-After', async () => {
    const start = Date.now()
    await cutWatchInto({ action: 'status', status: 429, retryAfterSeconds: 2, match: ours })
    // If reconnecting is slow, the list is first stale because of the cut.
    await expect.poll(() => phase('stale')).toMatchObject({ reason: { kind: 'throttled' } })
    const { retryAt } = await phase('stale')
    expect(retryAt).toBeGreaterThan(start + 1500)
    const [asked, since] = [(await proxy.stats()).requests[path] ?? 0, performance.now()]
    await new Promise(resolve => setTimeout(resolve, 4000))
    const requests = ((await proxy.stats()).requests[path] ?? 0) - asked
    // One request every two seconds, plus one for the renewal of idle watches.
    const allowed = Math.floor((performance.now() - since) / 2000) + 1
    figure('throttled.requests', requests, 'in 4 s', `<= ${allowed}`)
    expect(requests).toBeLessThanOrEqual(allowed)
    expectRowsKept()
    await clear()
    figure('recovery.throttled', await recovered(await change()), 'ms', '<= 5000')
  })

  it.each([500, 503])('%i: shows as stale with the reason and retries with backoff', async status => {
    await cutWatchInto({ action: 'status', status, match: ours })
    await view.stream.until(
      ({ sources: [source] }) =>
        source?.status.phase === 'stale' &&
        source.status.reason.kind === 'serverFault' &&
        source.status.reason.status === status,
    )
    const asked = (await proxy.stats()).requests[path] ?? 0
    await new Promise(resolve => setTimeout(resolve, 1500))
    const requests = ((await proxy.stats()).requests[path] ?? 0) - asked
    expect(requests).toBeLessThanOrEqual(6)
    expectRowsKept()
    await clear()
    figure(`recovery.${status}`, await recovered(await change()), 'ms', '<= 5000')
  })

  it(
    'detects the stalled watch and delivers the missed events',
    async () => {
      figure('recovery.silent', await missed, 'ms', `<= ${allowed}`)
      expect(await untilEqual(cluster, 'secrets', other)).toEqual([])
      other.close()
      await proxy.clearFaults()
    },
    allowed,
  )
})

describe('lost connections', () => {
  beforeEach(untilSound)

  it('a full disconnect shows as stale and recovers', async () => {
    await inject({ action: 'reset' })
    const cut = performance.now()
    await proxy.cut()
    const { reason } = await phase('stale')
    const stale = Math.round(performance.now() - cut)
    reportBudget('stale.cut', stale, 'ms', 2000)
    expect(reason.kind).toBe('unreachable')
    const name = await change()
    await clear()
    figure('recovery.cut', await recovered(name), 'ms', '<= 5000')
    expectRowsKept()
  })

  it('a silent stall shows as stale and recovers', async () => {
    const stalled = performance.now()
    await proxy.stall()
    await phase('stale')
    const stale = Math.round(performance.now() - stalled)
    reportBudget('stale.stall', stale, 'ms', 12_000)
    const name = await change()
    await proxy.resume()
    figure('recovery.stall', await recovered(name), 'ms', '<= 5000')
    expectRowsKept()
  })

  it('recovers within 5 s of resuming from sleep', async () => {
    process.kill(product.app.pid, 'SIGSTOP')
    await new Promise(resolve => setTimeout(resolve, 12_000))
    await proxy.cut()
    const name = await change()
    process.kill(product.app.pid, 'SIGCONT')
    figure('recovery.resume', await recovered(name), 'ms', '<= 5000')
    expectRowsKept()
  })
})

it('leaks no sockets, files, timers or listeners', async () => {
  await release()
  const stats = await proxy.stats()
  figure('left.watches', stats.openWatches, 'watches', '0')
  figure('left.connections', stats.connections.open, 'connections', '0')
  expect([stats.openWatches, stats.connections.open]).toEqual([0, 0])
  await eventually(() => openFiles(product.app.pid) <= before.files)
  figure('left.files', openFiles(product.app.pid) - before.files, 'files', '<= 0')
  const leaked = async () =>
    [...(await aliveIn(product.app.pid, heap))].flatMap(([name, count]) => {
      const more = count - (before.alive.get(name) ?? 0)
      return more > 0 ? [`${more} ${name}`] : []
    })
  // A closed context can take a moment to be collected, so retry.
  const deadline = Date.now() + 120_000
  let left = await leaked()
  while (left.length > 0 && Date.now() < deadline) left = await leaked()
  figure('left.objects', left.length, 'classes with more objects than before', '0')
  expect(left).toEqual([])
  expect([...inUse].filter(([, count]) => count === 0)).toEqual([])
})
