import { Buffer } from 'node:buffer'
import { describe, expect, it } from 'vitest'
import type { ApiClient, Contexts } from '#main/cluster/api/index.ts'
import type { ApiRequest } from '#main/cluster/session/index.ts'
import { type Clock, Observable, systemClock } from '#shared/async/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { SearchResults, SessionState } from '#shared/ipc/index.ts'
import type { ResourceInfo } from '#shared/kube/index.ts'
import { maxIndexedObjects } from './contextIndex.ts'
import { createSearch, parseQuery } from './index.ts'
import { idleTimeoutMs } from './indexCache.ts'
import { decodeMetadataList } from './protobuf.ts'

const createResource = (kind: string, group = '', shortNames: string[] = []): ResourceInfo => ({
  group,
  version: 'v1',
  resource: `${kind.toLowerCase()}s`,
  kind,
  singular: '',
  shortNames,
  categories: [],
  namespaced: true,
  verbs: ['list'],
  preferred: true,
  subresources: [],
})
const object = (name: string, labels = {}, namespace = 'shop') => ({ metadata: { name, namespace, labels } })
const builtInResources = [
  createResource('Pod'),
  createResource('ReplicaSet', 'apps'),
  createResource('Deployment', 'apps', ['deploy']),
  createResource('Secret'),
]

type ListResponse = readonly object[] | Error | Promise<readonly object[]>

function setup(
  lists: Record<string, ListResponse>,
  resources = [...builtInResources, createResource('Event')],
) {
  const state = new Observable<SessionState>({ context: 'a', phase: 'ready', since: 0 })
  const sessions = new Observable([state.get()])
  const requests: ApiRequest[] = []
  const concurrency = { running: 0, peak: 0 }
  const request = async (apiRequest: ApiRequest) => {
    requests.push(apiRequest)
    concurrency.peak = Math.max(concurrency.peak, ++concurrency.running)
    const items = await (lists[apiRequest.path.split('/').at(-1) ?? ''] ?? [])
    concurrency.running--
    if (items instanceof Error) throw items
    return { body: [Buffer.from(JSON.stringify({ items }))] }
  }
  const discovery = new Observable({ resources, failures: [], readAt: 1 })
  const api = { context: 'a', discovery, session: { state, request, knownNamespaces: () => [] } }
  const contexts = { sessions, get: () => api as unknown as ApiClient } as unknown as Contexts
  const idleTimers = new Set<() => void>()
  const clock: Clock = {
    ...systemClock,
    after: (ms, run) => {
      if (ms !== idleTimeoutMs) return systemClock.after(0, run)
      idleTimers.add(run)
      return { cancel: () => void idleTimers.delete(run) }
    },
  }
  const handlers = createSearch({ contexts, clock })
  const open = (text: string, limit = 50) => {
    const values: SearchResults[] = []
    const params = { text, limit, context: 'a', namespaces: [], kind: null }
    const stream = handlers['search.objects'](params, () => values.push(stream.nextValue() as SearchResults))
    const waitForPending = async (pending: number): Promise<SearchResults> => {
      await expect.poll(() => values.at(-1)?.pending, { interval: 5, timeout: 20_000 }).toBe(pending)
      return values.at(-1) as SearchResults
    }
    return { stream, values, waitForPending }
  }
  return { open, requests, concurrency, state, idleTimers }
}

const hitNames = ({ hits }: SearchResults) => hits.map(({ kind, name }) => `${kind} ${name}`)
const neverResolves = new Promise<readonly object[]>(() => undefined)
const shopLists = {
  pods: [object('web-1-a', { app: 'web' }), object('web'), object('my-web', { app: 'other' }, 'lab')],
  replicasets: [object('web-1', { app: 'web' })],
  deployments: [object('web-admin'), object('web', { app: 'web', tier: 'front' })],
  secrets: [1, 2].map(revision =>
    object(`sh.helm.release.v1.site.v${revision}`, { owner: 'helm', name: 'site' }),
  ),
  events: [object('web.123')],
}

describe('matching', () => {
  it.each([
    [
      'WEB',
      ['Deployment web', 'Pod web', 'Deployment web-admin', 'Pod web-1-a', 'ReplicaSet web-1', 'Pod my-web'],
    ],
    ['deploy web', ['Deployment web', 'Deployment web-admin']],
    ['deployments.apps/admin', ['Deployment web-admin']],
    ['web lab', ['Pod my-web']],
    ['shop', []],
    ['app=web', ['Deployment web', 'Pod web-1-a', 'ReplicaSet web-1']],
    ['app = web, tier', ['Deployment web']],
    ['pods app in (web, other)', ['Pod my-web', 'Pod web-1-a']],
    ['deploy !app', ['Deployment web-admin']],
    ['app!=web lab', ['Pod my-web']],
    ['site', ['Helm release site', 'Secret sh.helm.release.v1.site.v1', 'Secret sh.helm.release.v1.site.v2']],
  ])('returns the ranked matches for %j', async (text, expected) => {
    expect(hitNames(await setup(shopLists).open(text).waitForPending(0))).toEqual(expected)
  })

  it.each(['app in (a', '=web', 'a=b=c', 'a b c d e f g h i'])('rejects the query %j', text => {
    expect(parseQuery(text).error).not.toBe('')
  })

  it('keeps the best matches when there are more than the limit', async () => {
    const pods = Array.from({ length: 500 }, (_, index) => object(`web-${499 - index}`))
    const results = await setup({ pods }).open('web', 2).waitForPending(0)
    expect([results.total, ...hitNames(results)]).toEqual([500, 'Pod web-0', 'Pod web-1'])
  })
})

describe('the index', () => {
  it('sends no requests until the query is valid, then reuses the index', async () => {
    const { open, requests } = setup(shopLists)
    const { stream, waitForPending, values } = open(' ')
    await waitForPending(0)
    stream.update('app in (')
    await expect.poll(() => values.at(-1)?.error).toMatch(/^Invalid label selector/)
    expect(requests).toEqual([])
    for (const [text, total] of [
      ['web', 6],
      ['admin', 1],
    ] as const) {
      stream.update(text)
      await expect.poll(() => values.at(-1)).toMatchObject({ text, total, pending: 0 })
    }
    expect(requests.map(({ accept }) => accept?.includes('PartialObjectMetadataList'))).toEqual([
      true,
      true,
      true,
      true,
    ])
  })

  it('limits concurrency and cancels its requests when the search closes', async () => {
    const kinds = Array.from({ length: 40 }, (_, index) => createResource(`Kind${index}`))
    const { open, concurrency, requests } = setup(
      Object.fromEntries(kinds.map(kind => [kind.resource, neverResolves])),
      kinds,
    )
    const { stream, waitForPending } = open('web')
    await waitForPending(40)
    stream.close()
    expect(concurrency.peak).toBe(6)
    expect(requests.every(({ signal }) => signal?.aborted)).toBe(true)
  })

  it('reports the best match as final only when no loading kind can outrank it', async () => {
    expect(
      await setup({ ...shopLists, pods: neverResolves })
        .open('web')
        .waitForPending(1),
    ).toMatchObject({ isTopHitFinal: true })
    expect(
      await setup({ ...shopLists, deployments: neverResolves })
        .open('web')
        .waitForPending(1),
    ).toMatchObject({ isTopHitFinal: false })
    expect(
      await setup({ ...shopLists, pods: neverResolves })
        .open('we')
        .waitForPending(1),
    ).toMatchObject({ isTopHitFinal: false })
  })

  it.each([
    ['nothing happens', 1],
    ['the idle timeout expires', 0],
    ['the context closes', 0],
  ])('when %s between searches, the cached object count is %i', async (event, cachedCount) => {
    const lists: Record<string, ListResponse> = { pods: [object('web')] }
    const { open, state, idleTimers } = setup(lists)
    const first = open('web')
    await first.waitForPending(0)
    first.stream.close()
    if (event === 'the idle timeout expires') for (const run of idleTimers) run()
    if (event === 'the context closes')
      for (const phase of ['closed', 'ready'] as const) state.set({ ...state.get(), phase })
    lists.pods = neverResolves
    expect(await open('web').waitForPending(1)).toMatchObject({ total: cachedCount, isTopHitFinal: false })
  })

  it('reports the kinds that failed or exceed the size limit', async () => {
    const { open } = setup({
      deployments: new AppError({ kind: 'serverFault', message: 'conversion failed' }),
      replicasets: [object('web-1')],
      pods: new Promise(resolve =>
        setTimeout(resolve, 50, new Array(maxIndexedObjects).fill({ metadata: { name: 'p' } })),
      ),
    })
    const { skipped, total } = await open('web').waitForPending(0)
    expect(total).toBe(1)
    expect(skipped).toMatchObject([
      { resource: 'deployments.apps', code: 'failed', reason: 'conversion failed' },
      { resource: 'pods', code: 'limit' },
    ])
  }, 30_000)
})

describe('protobuf', () => {
  const encodeField = (fieldNumber: number, ...parts: (string | Buffer)[]): Buffer => {
    const body = Buffer.concat(parts.map(part => Buffer.from(part)))
    return Buffer.concat([Buffer.from([fieldNumber * 8 + 2, body.length]), body])
  }
  const mapEntry = (fieldNumber: number, key: string, value: string) =>
    encodeField(fieldNumber, encodeField(1, key), encodeField(2, value))
  const generation = Buffer.from([7 * 8, 0x80, 0x01])
  // ObjectMeta field numbers: 1 name, 3 namespace, 7 generation, 11 labels, 12 annotations.
  const items = [
    encodeField(
      2,
      encodeField(
        1,
        encodeField(1, 'a'),
        encodeField(3, 'shop'),
        generation,
        mapEntry(11, 'app', 'web'),
        mapEntry(12, 'note', 'secret'),
      ),
    ),
    encodeField(2, encodeField(1, encodeField(1, 'b'), encodeField(3, 'shop'), mapEntry(11, 'app', 'db'))),
    encodeField(2, encodeField(1, encodeField(1, 'c'))),
  ]
  const body = Buffer.concat([
    Buffer.from('k8s\0'),
    encodeField(1),
    encodeField(2, encodeField(1, encodeField(3, 'next')), ...items),
  ])

  it('reads names and labels, and skips annotations', () => {
    const page = decodeMetadataList(body)
    expect(page.continue).toBe('next')
    expect([...page.entries]).toEqual([
      { name: 'a', namespace: 'shop', labels: { app: 'web' } },
      { name: 'b', namespace: 'shop', labels: { app: 'db' } },
      { name: 'c', namespace: '', labels: {} },
    ])
  })

  it('rejects a truncated list', () => {
    for (let length = 7; length < body.length; length++)
      expect(() => [...decodeMetadataList(body.subarray(0, length)).entries]).toThrow('not valid protobuf')
  })
})
