import { expect, it } from 'vitest'
import type { ClusterProblem, ClusterProblems, MapGroup } from '#shared/ipc/index.ts'
import { isCurrentReport, toCards } from './cards.ts'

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

it.each([
  ['risk', 'warning'],
  ['unlisted', 'bad'],
])('colors a degraded workload with the cause %s as %s', (causeId, tone) => {
  const members = [{ object, state: 'degraded', causeId }]
  const degraded = {
    state: 'degraded',
    summary: { workloads: members, unhealthy: members },
  } as unknown as MapGroup
  const risk = {
    id: 'risk',
    state: 'degraded',
    harm: 'atRisk',
    chain: [],
    affected: [object],
  } as unknown as ClusterProblem
  expect(toCards([degraded], [risk], true)).toMatchObject([{ tone, reason: '', marks: [{ tone }] }])
})

it('names the object that makes a card worse than its marks', () => {
  const unhealthy = [{ object: { ...object, kind: 'Ingress' }, state: 'degraded' }]
  const degraded = { state: 'degraded', summary: { ...group.summary, unhealthy } } as unknown as MapGroup
  expect(toCards([degraded], [], true)).toMatchObject([{ tone: 'bad', reason: 'Ingress web: degraded' }])
})

it.each([
  [{}, true],
  [{ complete: false }, false],
  [{ staleSince: 1 }, false],
  [{ unreadable: [{ kind: 'Cluster' }] }, false],
])('counts a report with %j as current: %s', (fields, expected) => {
  expect(
    isCurrentReport({
      complete: true,
      staleSince: null,
      unreadable: [],
      ...fields,
    } as unknown as ClusterProblems),
  ).toBe(expected)
})
