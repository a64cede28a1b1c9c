import { expect, it } from 'vitest'
import { createClusterState } from '#test/support/admission/traceCluster.ts'
import { createClusterRecorder } from './clusterRecorder.ts'

const pods = { group: '', version: 'v1', kind: 'Pod', namespace: 'shop', name: '' }
const error = { kind: 'denied', message: 'No permission to list pods.' } as const

it('records each loading dependency once', () => {
  const { cluster, dependencies, gaps } = createClusterRecorder(
    createClusterState({ lists: { Pod: { state: 'loading' } }, schema: () => ({ state: 'loading' }) }),
  )
  const kind = { group: '', version: 'v1', kind: 'Pod' }
  for (const _ of [1, 2]) {
    cluster.objects(pods)
    cluster.schema(kind)
  }
  expect(dependencies()).toEqual([
    { type: 'objects', query: pods },
    { type: 'schema', kind },
  ])
  expect(gaps()).toEqual([])
})

it('records pending authorization checks separately for different user extras', () => {
  const { cluster, dependencies } = createClusterRecorder(createClusterState({ authorize: () => undefined }))
  for (const extra of [new Map([['a', ['1']]]), new Map([['a', ['2']]]), new Map([['a', ['2']]])])
    cluster.authorize({
      kind: 'path',
      path: '/x',
      verb: 'get',
      subject: { username: 'ada', groups: [], extra },
    })
  expect(dependencies()).toHaveLength(2)
})

it('records unreadable objects as a gap', () => {
  const { cluster, gaps, dependencies } = createClusterRecorder(
    createClusterState({ lists: { Pod: { state: 'unreadable', error } } }),
  )
  cluster.objects(pods)
  cluster.objects(pods)
  expect([gaps(), dependencies()]).toEqual([[error], []])
})

it('records a gap for a partial list only if the named object is missing', () => {
  const items = [{ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' } }]
  const { cluster, gaps } = createClusterRecorder(
    createClusterState({ lists: { Pod: { state: 'known', items, staleSince: null, partial: error } } }),
  )
  cluster.objects({ ...pods, name: 'a' })
  expect(gaps()).toEqual([])
  cluster.objects({ ...pods, name: 'b' })
  expect(gaps()).toEqual([error])
})
