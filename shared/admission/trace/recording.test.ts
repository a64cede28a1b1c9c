import { expect, it } from 'vitest'
import { worldOf } from '#test/support/admission/traceCluster.ts'
import { recordingWorld } from './recording.ts'

const pods = { group: '', version: 'v1', kind: 'Pod', namespace: 'shop', name: '' }
const error = { kind: 'denied', message: 'No permission to list pods.' } as const

it('records each loading dependency once', () => {
  const { world, wishes, gaps } = recordingWorld(
    worldOf({ known: { Pod: { state: 'loading' } }, schema: () => ({ state: 'loading' }) }),
  )
  const kind = { group: '', version: 'v1', kind: 'Pod' }
  for (const _ of [1, 2]) {
    world.objects(pods)
    world.schema(kind)
  }
  expect(wishes()).toEqual([
    { type: 'objects', wanted: pods },
    { type: 'schema', kind },
  ])
  expect(gaps()).toEqual([])
})

it('records pending authorization checks separately for different user extras', () => {
  const { world, wishes } = recordingWorld(worldOf({ authorize: () => undefined }))
  for (const extra of [new Map([['a', ['1']]]), new Map([['a', ['2']]]), new Map([['a', ['2']]])])
    world.authorize({
      kind: 'path',
      path: '/x',
      verb: 'get',
      subject: { username: 'ada', groups: [], extra },
    })
  expect(wishes()).toHaveLength(2)
})

it('records unreadable objects as a gap', () => {
  const { world, gaps, wishes } = recordingWorld(worldOf({ known: { Pod: { state: 'unreadable', error } } }))
  world.objects(pods)
  world.objects(pods)
  expect([gaps(), wishes()]).toEqual([[error], []])
})

it('records a gap for a partial list only if the named object is missing', () => {
  const items = [{ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' } }]
  const { world, gaps } = recordingWorld(
    worldOf({ known: { Pod: { state: 'known', items, staleSince: null, partial: error } } }),
  )
  world.objects({ ...pods, name: 'a' })
  expect(gaps()).toEqual([])
  world.objects({ ...pods, name: 'b' })
  expect(gaps()).toEqual([error])
})
