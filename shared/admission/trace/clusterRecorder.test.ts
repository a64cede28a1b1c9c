import { expect, it } from 'vitest'
import { createClusterState } from '#test/support/admission/traceCluster.ts'
import { createClusterRecorder } from './clusterRecorder.ts'

const podQuery = { group: '', version: 'v1', kind: 'Pod', namespace: 'shop', name: '' }
const forbiddenError = { kind: 'denied', message: 'No permission to list pods.' } as const

it('records each loading dependency once', () => {
  const { cluster, pendingDependencies, gaps } = createClusterRecorder(
    createClusterState({ lists: { Pod: { state: 'loading' } }, schema: () => ({ state: 'loading' }) }),
  )
  const kind = { group: '', version: 'v1', kind: 'Pod' }
  for (const _ of [1, 2]) {
    cluster.objects(podQuery)
    cluster.schema(kind)
  }
  expect(pendingDependencies()).toEqual([
    { type: 'objects', query: podQuery },
    { type: 'schema', kind },
  ])
  expect(gaps()).toEqual([])
})

it('records pending authorization checks separately for different user extras', () => {
  const { cluster, pendingDependencies } = createClusterRecorder(
    createClusterState({ authorize: () => undefined }),
  )
  for (const extra of [new Map([['a', ['1']]]), new Map([['a', ['2']]]), new Map([['a', ['2']]])])
    cluster.authorize({
      kind: 'path',
      path: '/x',
      verb: 'get',
      subject: { username: 'ada', groups: [], extra },
    })
  expect(pendingDependencies()).toHaveLength(2)
})

it('records unreadable objects as a gap', () => {
  const { cluster, gaps, pendingDependencies } = createClusterRecorder(
    createClusterState({ lists: { Pod: { state: 'unreadable', error: forbiddenError } } }),
  )
  cluster.objects(podQuery)
  cluster.objects(podQuery)
  expect([gaps(), pendingDependencies()]).toEqual([[forbiddenError], []])
})

it('records a gap for a partial list only if the named object is missing', () => {
  const items = [{ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' } }]
  const { cluster, gaps } = createClusterRecorder(
    createClusterState({
      lists: { Pod: { state: 'known', items, staleSince: null, partialError: forbiddenError } },
    }),
  )
  cluster.objects({ ...podQuery, name: 'a' })
  expect(gaps()).toEqual([])
  cluster.objects({ ...podQuery, name: 'b' })
  expect(gaps()).toEqual([forbiddenError])
})
