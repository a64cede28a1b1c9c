import { expect, it } from 'vitest'
import { WatchSet } from './watchSet.ts'

const info = { group: '', version: 'v1', resource: 'pods', kind: 'Pod', namespaced: true }
const error = { kind: 'denied', message: 'pods is forbidden' }

function createRestrictedCluster() {
  const watchedNamespaces = new Set<string>()
  const loadingNamespaces = new Set<string>()
  const cluster = { phase: { phase: 'denied', error, readableNamespaces: ['shop'] } }
  const watchObjects = (_api: unknown, { namespace }: { namespace: string }) => {
    watchedNamespaces.add(namespace)
    const getPhase = () => ({ phase: loadingNamespaces.has(namespace) ? 'loading' : 'live' })
    return {
      phase: { get: () => (namespace === '' ? cluster.phase : getPhase()) },
      get isSynced() {
        return !loadingNamespaces.has(namespace)
      },
      objects: new Map([[`${namespace}/web`, { metadata: { name: 'web', namespace } }]]),
      subscribe: () => () => undefined,
      release: () => watchedNamespaces.delete(namespace),
    }
  }
  return {
    watchSet: new WatchSet({} as never, { objects: watchObjects } as never, () => undefined),
    watchedNamespaces,
    loadingNamespaces,
    cluster,
  }
}

it('reports a forbidden list as unreadable by default', () => {
  const { watchSet, watchedNamespaces } = createRestrictedCluster()
  expect(watchSet.read({ info } as never)).toEqual({ state: 'unreadable', error })
  expect([...watchedNamespaces]).toEqual([''])
})

it('falls back to readable namespaces, marks the result partial and recovers', () => {
  const { watchSet, watchedNamespaces, cluster } = createRestrictedCluster()
  const query = { info, allowPartial: true } as never
  expect(watchSet.read(query)).toMatchObject({
    state: 'known',
    items: [{ kind: 'Pod', metadata: { namespace: 'shop' } }],
    partialError: error,
  })
  cluster.phase = { phase: 'live' } as never
  expect(watchSet.read(query)).not.toHaveProperty('partialError')
  expect([...watchedNamespaces]).toEqual([''])
})

it('releases the fallback watches when their query is no longer read', () => {
  const { watchSet, watchedNamespaces } = createRestrictedCluster()
  watchSet.read({ info, allowPartial: true } as never)
  // Each call keeps the watches that were read since the previous call.
  watchSet.releaseUnused()
  expect(watchedNamespaces.size).toBe(2)
  watchSet.releaseUnused()
  expect(watchedNamespaces.size).toBe(0)
})

it.each([[['shop']], [['shop', 'labs']]])('stays loading until all of %j are listed', readableNamespaces => {
  const { watchSet, loadingNamespaces, cluster } = createRestrictedCluster()
  const query = { info, allowPartial: true } as never
  cluster.phase = { ...cluster.phase, readableNamespaces }
  loadingNamespaces.add('shop')
  expect(watchSet.read(query)).toEqual({ state: 'loading' })
  loadingNamespaces.clear()
  expect(watchSet.read(query)).toMatchObject({
    items: readableNamespaces.map(namespace => ({ metadata: { namespace } })),
    partialError: error,
  })
})
