import { expect, it } from 'vitest'
import { ChangeLog } from './changeLog.ts'
import { ObjectStore } from './objectStore.ts'

it('returns the keys changed since a version, or null after too many changes', () => {
  const log = new ChangeLog()
  log.record('a')
  const { version } = log
  expect([...(log.since(version) ?? [])]).toEqual([])
  log.record('b')
  log.record('b')
  log.record('c')
  expect([...(log.since(version) ?? [])].sort()).toEqual(['b', 'c'])
  for (let index = 0; index < 10_000; index++) log.record(`many-${index}`)
  expect(log.since(version)).toBeNull()
  expect(log.since(log.version - 1)?.size).toBe(1)
  log.invalidateAll()
  expect(log.since(log.version - 1)).toBeNull()
  expect(log.since(log.version)?.size).toBe(0)
})

it('ObjectStore records puts, removals and objects missing from a relist', () => {
  const store = new ObjectStore()
  const put = (name: string): void =>
    store.put({
      namespace: 'n',
      name,
      uid: name,
      version: '1',
      created: 0,
      deleting: false,
      cells: [],
      object: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } },
    })
  const changedKeysSince = (version: number): readonly string[] =>
    [...(store.changes.since(version) ?? ['all'])].sort()
  put('a')
  put('b')
  let { version } = store.changes
  store.remove('n', 'a')
  store.remove('n', 'missing')
  expect(changedKeysSince(version)).toEqual(['n/a'])
  version = store.changes.version
  store.begin()
  put('c')
  store.commit()
  expect(changedKeysSince(version)).toEqual(['n/b', 'n/c'])
  version = store.changes.version
  store.clear()
  expect(changedKeysSince(version)).toEqual(['all'])
})
