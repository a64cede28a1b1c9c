import { expect, it } from 'vitest'
import { WatchSet } from './watchSet.ts'

const info = { group: '', version: 'v1', resource: 'pods', kind: 'Pod', namespaced: true }
const error = { kind: 'denied', message: 'pods is forbidden' }

function createRestrictedCluster() {
  const open = new Set<string>()
  const cluster = { phase: { phase: 'denied', error, readableNamespaces: ['shop'] } }
  const objects = (_api: unknown, { namespace }: { namespace: string }) => {
    open.add(namespace)
    return {
      phase: { get: () => (namespace === '' ? cluster.phase : { phase: 'live' }) },
      isSynced: true,
      objects: new Map([[`${namespace}/web`, { metadata: { name: 'web', namespace } }]]),
      subscribe: () => () => undefined,
      release: () => open.delete(namespace),
    }
  }
  return { set: new WatchSet({} as never, { objects } as never, () => undefined), open, cluster }
}

it('reports a forbidden list as unreadable by default', () => {
  const { set, open } = createRestrictedCluster()
  expect(set.read({ info } as never)).toEqual({ state: 'unreadable', error })
  expect([...open]).toEqual([''])
})

it('falls back to readable namespaces, marks the result partial and recovers', () => {
  const { set, open, cluster } = createRestrictedCluster()
  const query = { info, allowPartial: true } as never
  expect(set.read(query)).toMatchObject({
    state: 'known',
    items: [{ kind: 'Pod', metadata: { namespace: 'shop' } }],
    partial: error,
  })
  cluster.phase = { phase: 'live' } as never
  expect(set.read(query)).not.toHaveProperty('partial')
  expect([...open]).toEqual([''])
})

it('releases fallback watches with their query', () => {
  const { set, open } = createRestrictedCluster()
  set.read({ info, allowPartial: true } as never)
  set.releaseUnused()
  expect(open.size).toBe(2)
  set.releaseUnused()
  expect(open.size).toBe(0)
})
