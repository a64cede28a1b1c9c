import { expect, it } from 'vitest'
import type { ApiClient } from '#main/cluster/api/index.ts'
import type { ObjectWatch, Watches } from '#main/cluster/watch/index.ts'
import { Observable, systemClock } from '#shared/async/index.ts'
import type { Discovery, SourcePhase } from '#shared/ipc/index.ts'
import type { KubeObject, ResourceInfo } from '#shared/kube/index.ts'
import { reportBudget } from '#test/support/budget.ts'
import { ClusterStateLoader } from './stateLoader.ts'

const configMapResource: ResourceInfo = {
  group: '',
  version: 'v1',
  resource: 'configmaps',
  kind: 'ConfigMap',
  singular: '',
  shortNames: [],
  categories: [],
  namespaced: true,
  verbs: [],
  preferred: true,
  subresources: [],
}
const firstWorker = 1
const secondWorker = 2
const dependency = {
  type: 'objects',
  query: { group: '', version: 'v1', kind: 'ConfigMap', namespace: '', name: '' },
} as const

/** A map that counts full iterations. */
class CountingMap extends Map<string, KubeObject> {
  iterations = 0
  override values() {
    this.iterations++
    return super.values()
  }
  override entries() {
    this.iterations++
    return super.entries()
  }
  override [Symbol.iterator]() {
    return this.entries()
  }
}

function setUp(count: number) {
  const objects = new CountingMap()
  const changedKeys: string[] = []
  const createConfigMap = (name: string, value: string): KubeObject => ({
    // List items have no `kind`.
    ...({ metadata: { name, namespace: 'shop' }, data: { value } } as unknown as KubeObject),
  })
  const put = (name: string, value: string): void => {
    objects.set(`shop/${name}`, createConfigMap(name, value))
    changedKeys.push(`shop/${name}`)
  }
  for (let i = 0; i < count; i++) put(`c${i}`, '0')
  const phase = new Observable<SourcePhase>({ phase: 'live' })
  const watch: ObjectWatch = {
    phase,
    objects,
    isSynced: true,
    subscribe: () => () => undefined,
    release: () => undefined,
    changes: {
      get version() {
        return changedKeys.length
      },
      since: version => new Set(changedKeys.slice(version)),
    },
  }
  const watches: Pick<Watches, 'objects'> = { objects: () => watch }
  const discovery = new Observable<Discovery>({ resources: [configMapResource], failures: [], readAt: 1 })
  const api = {
    context: 'c',
    discovery,
    session: {},
    findKind: () => configMapResource,
  } as unknown as ApiClient
  const loader = new ClusterStateLoader({
    api,
    watches,
    now: () => 0,
    clock: systemClock,
    wrapSources: sources => sources,
    isSnapshot: false,
    currentUser: null,
    onChange: () => undefined,
  })
  const remove = (name: string): void => {
    objects.delete(`shop/${name}`)
    changedKeys.push(`shop/${name}`)
  }
  return { loader, objects, phase, put, remove }
}

const objectUpdates = (updates: ReturnType<ClusterStateLoader['takeUpdates']>) =>
  updates.flatMap(update => (update.type === 'objects' ? [update] : []))

it('sends only the changed object without iterating over all 20,000', () => {
  const { loader, objects, put, remove } = setUp(20_000)
  loader.load([dependency])
  expect(objectUpdates(loader.takeUpdates(firstWorker))[0]?.upserted.length).toBe(20_000)
  objects.iterations = 0
  const durations: number[] = []
  for (let i = 0; i < 20; i++) {
    put(`c${i}`, 'changed')
    const start = performance.now()
    loader.refresh()
    const updates = objectUpdates(loader.takeUpdates(firstWorker))
    durations.push(performance.now() - start)
    expect(updates.map(({ upserted, removed }) => [upserted.map(([name]) => name), removed])).toEqual([
      [[`shop/c${i}`], []],
    ])
  }
  remove('c7')
  loader.refresh()
  expect(objectUpdates(loader.takeUpdates(firstWorker))).toMatchObject([
    { upserted: [], removed: ['shop/c7'] },
  ])
  loader.refresh()
  expect(objectUpdates(loader.takeUpdates(firstWorker))).toEqual([])
  expect(objects.iterations).toBe(0)
  const median = durations.sort((a, b) => a - b)[10] ?? Number.POSITIVE_INFINITY
  reportBudget('trace.feed-change', median, 'ms', 5)
})

it('resends everything to a new worker, and reports when the data became stale', () => {
  const { loader, phase, put } = setUp(3)
  loader.load([dependency])
  loader.takeUpdates(firstWorker)
  put('c1', 'changed')
  loader.refresh()
  expect(objectUpdates(loader.takeUpdates(secondWorker))[0]?.upserted.length).toBe(3)
  phase.set({
    phase: 'stale',
    since: 77,
    reason: { kind: 'unreachable', message: 'connection lost' },
  } as SourcePhase)
  loader.refresh()
  expect(loader.staleSince).toBe(77)
  expect(objectUpdates(loader.takeUpdates(secondWorker))).toMatchObject([
    { state: { staleSince: 77 }, upserted: [], removed: [] },
  ])
  expect(loader.getObjects(dependency.query)).toMatchObject({ items: [{ kind: 'ConfigMap' }, {}, {}] })
})

it('resends a dependency that is released and loaded again', () => {
  const { loader } = setUp(2)
  loader.load([dependency])
  loader.takeUpdates(firstWorker)
  loader.load([])
  expect(objectUpdates(loader.takeUpdates(firstWorker))).toMatchObject([{ state: { state: 'loading' } }])
  loader.load([dependency])
  expect(objectUpdates(loader.takeUpdates(firstWorker))[0]?.upserted.length).toBe(2)
})
