import { beforeEach, expect, test } from 'vitest'
import type { ApiClient } from '#main/cluster/api/index.ts'
import { type Clock, Observable } from '#shared/async/index.ts'
import { AppError } from '#shared/errors/index.ts'
import { MetricsFeed } from './metricsFeed.ts'
import { watchUsageColumn } from './usageColumn.ts'

class ManualClock implements Clock {
  time = 1_000_000
  readonly timers = new Set<{ readonly due: number; readonly run: () => void }>()

  now(): number {
    return this.time
  }

  elapsed(): number {
    return this.time
  }

  after(milliseconds: number, run: () => void) {
    const timer = { due: this.time + milliseconds, run }
    this.timers.add(timer)
    return { cancel: () => void this.timers.delete(timer) }
  }

  async advance(milliseconds: number): Promise<void> {
    const end = this.time + milliseconds
    for (;;) {
      const [next] = [...this.timers].filter(({ due }) => due <= end).sort((a, b) => a.due - b.due)
      if (next === undefined) break
      this.timers.delete(next)
      this.time = Math.max(this.time, next.due)
      next.run()
      // Let the asynchronous work that the timer started finish.
      for (let turn = 0; turn < 30; turn++) await new Promise(resolve => setImmediate(resolve))
    }
    this.time = end
  }
}

type Responder = (path: string) => unknown

let clock: ManualClock
let requestedPaths: string[]
let respond: Responder
let hasMetricsApi: boolean
let feed: MetricsFeed
const session = new Observable({ phase: 'ready' })
const discovery = new Observable({ readAt: 1, failures: [], resources: [] })

const podMetrics = (namespace: string, name: string, cpu: string) => ({
  metadata: { namespace, name },
  containers: [{ name: 'main', usage: { cpu, memory: '1Mi' } }],
})

beforeEach(() => {
  clock = new ManualClock()
  requestedPaths = []
  hasMetricsApi = true
  respond = () => ({ items: [podMetrics('shop', 'web', '10m')] })
  const api = {
    session: {
      state: session,
      knownNamespaces: () => ['shop', 'other'],
      request: async ({ path }: { readonly path: string }) => {
        requestedPaths.push(path)
        const value = respond(path)
        return { json: async () => value }
      },
    },
    discovery,
    allowedNamespaces: async () => ['shop'],
    findKind: (group: string, kind: string) =>
      hasMetricsApi
        ? { group, version: 'v1beta1', resource: kind === 'PodMetrics' ? 'pods' : 'nodes' }
        : null,
  } as unknown as ApiClient
  feed = new MetricsFeed(api, clock)
})

const allPods = [{ kind: 'pods', namespace: '' }] as const
const subscribe = (
  scopes: readonly { readonly kind: 'pods' | 'nodes'; readonly namespace: string }[] = allPods,
) => feed.subscribe(scopes, () => undefined)

test('shares one poll among subscribers and stops after the last one closes', async () => {
  await clock.advance(60_000)
  expect(requestedPaths).toHaveLength(0)
  const subscriptions = [subscribe(), subscribe(), subscribe([{ kind: 'pods', namespace: 'shop' }])]
  await clock.advance(60_000)
  expect(new Set(requestedPaths)).toEqual(new Set(['/apis/metrics.k8s.io/v1beta1/pods']))
  expect(requestedPaths.length).toBeGreaterThanOrEqual(4)
  expect(requestedPaths.length).toBeLessThanOrEqual(5)
  for (const subscription of subscriptions) subscription.close()
  const requestCount = requestedPaths.length
  await clock.advance(300_000)
  expect(requestedPaths).toHaveLength(requestCount)
  expect(clock.timers.size).toBe(0)
})

test('keeps the history for later subscribers', async () => {
  const first = subscribe()
  await clock.advance(40_000)
  first.close()
  expect(subscribe().state()).toMatchObject({ state: 'live' })
  const history = feed.pods.histories.get('shop/web')
  expect(history?.latest).toEqual({ cpu: 10, memory: 2 ** 20 })
  expect(feed.timeline.recent().times.length).toBeGreaterThanOrEqual(2)
})

test('refreshes cached sort values when a poll completes', async () => {
  const pods = { group: '', version: 'v1', resource: 'pods' }
  const watch = watchUsageColumn(
    () => feed,
    pods,
    [],
    'CPU',
    () => undefined,
  )
  respond = () => {
    // Reading during the poll caches the old values.
    watch?.values()
    return { items: [podMetrics('shop', 'web', '10m')] }
  }
  await clock.advance(100)
  expect(watch?.values()).toEqual(new Map([['shop/web', 10]]))
})

test('keeps the last sample and its timestamp when the server fails', async () => {
  const subscription = subscribe()
  await clock.advance(100)
  const { sampledAt } = subscription.state()
  respond = () => {
    throw new AppError({ kind: 'serverFault', message: 'service unavailable' })
  }
  await clock.advance(40_000)
  expect(subscription.state()).toMatchObject({
    state: 'failing',
    sampledAt,
    error: { message: 'service unavailable' },
  })
  expect(feed.pods.histories.get('shop/web')?.latest.cpu).toBe(10)
})

test('falls back to allowed namespaces if the cluster-wide list is forbidden', async () => {
  respond = path => {
    if (path.includes('/namespaces/')) return { items: [podMetrics('shop', 'web', '10m')] }
    throw new AppError({ kind: 'denied', message: 'forbidden' })
  }
  const subscription = subscribe()
  await clock.advance(16_000)
  expect(subscription.state()).toMatchObject({
    state: 'live',
    namespaces: ['shop'],
    error: { message: 'forbidden' },
  })
  expect(feed.pods.histories.has('shop/web')).toBe(true)
})

test('tries a forbidden fallback namespace only once per poll', async () => {
  respond = () => {
    throw new AppError({ kind: 'denied', message: 'forbidden' })
  }
  const subscription = subscribe()
  await clock.advance(100)
  expect(requestedPaths).toHaveLength(2)
  expect(subscription.state()).toMatchObject({ state: 'denied', error: { message: 'forbidden' } })
  await clock.advance(30_000)
  expect(requestedPaths).toHaveLength(6)
  respond = path => {
    if (path.includes('/namespaces/')) return { items: [podMetrics('shop', 'web', '10m')] }
    throw new AppError({ kind: 'denied', message: 'forbidden' })
  }
  await clock.advance(15_000)
  expect(subscription.state()).toMatchObject({ state: 'live', namespaces: ['shop'] })
  respond = () => {
    throw new AppError({ kind: 'denied', message: 'access revoked' })
  }
  const requestCount = requestedPaths.length
  await clock.advance(15_000)
  expect(requestedPaths).toHaveLength(requestCount + 2)
  subscription.close()
  await clock.advance(60_000)
  expect(requestedPaths).toHaveLength(requestCount + 2)
})

test('reports and rethrows internal errors, then polls again', async () => {
  const rejections: unknown[] = []
  const onRejection = (error: unknown): void => void rejections.push(error)
  const originalListeners = process.listeners('unhandledRejection')
  process.removeAllListeners('unhandledRejection')
  process.on('unhandledRejection', onRejection)
  try {
    respond = () => {
      throw new TypeError('unexpected error')
    }
    const subscription = subscribe()
    await clock.advance(100)
    expect(subscription.state()).toMatchObject({ state: 'failing', error: { kind: 'internal' } })
    expect(rejections).toEqual([new TypeError('unexpected error')])
    respond = () => ({ items: [podMetrics('shop', 'web', '10m')] })
    await clock.advance(16_000)
    expect(subscription.state()).toMatchObject({ state: 'live', error: null })
  } finally {
    process.off('unhandledRejection', onRejection)
    for (const listener of originalListeners) process.on('unhandledRejection', listener)
  }
})

test('does not poll until the metrics API is discovered', async () => {
  hasMetricsApi = false
  const subscription = subscribe()
  await clock.advance(60_000)
  expect(subscription.state().state).toBe('absent')
  expect(requestedPaths).toHaveLength(0)
  hasMetricsApi = true
  discovery.set({ ...discovery.get() })
  await clock.advance(2000)
  expect(subscription.state().state).toBe('live')
})

test('expires missing Pods and tolerates malformed responses', async () => {
  subscribe()
  await clock.advance(100)
  for (const malformed of [
    null,
    {},
    { items: 'x' },
    { items: [null, 3, {}, { metadata: 7, containers: {} }] },
  ]) {
    respond = () => malformed
    await clock.advance(15_000)
  }
  expect(feed.pods.histories.has('shop/web')).toBe(true)
  await clock.advance(200_000)
  expect(feed.pods.histories.has('shop/web')).toBe(false)
})
