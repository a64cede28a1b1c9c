import { expect, it } from 'vitest'
import type { ClusterProblem, MapGroup } from '#shared/ipc/index.ts'
import { toCards } from './cards.ts'

const object = { kind: 'Deployment', namespace: 'shop', name: 'web', ref: null }
const group = {
  state: 'healthy',
  summary: { workloads: [{ object, state: 'healthy' }] },
} as unknown as MapGroup

it.each([
  ['checked', {}, true, 'good'],
  ['loading or stale', {}, false, 'unknown'],
  ['in the chain of a problem', { chain: [object] }, true, 'bad'],
  ['at risk', { affected: [object], when: 'later' }, true, 'warning'],
  ['only named like a failing one', { affected: [{ ...object, namespace: 'blog' }] }, true, 'good'],
])('colors a healthy application that is %s', (_, fields, isChecked, tone) => {
  const problem = {
    state: 'degraded',
    harm: 'down',
    chain: [],
    affected: [],
    ...fields,
  } as unknown as ClusterProblem
  expect(toCards([group], [problem], isChecked)).toMatchObject([{ tone, marks: [{ tone }] }])
})
