import { expect, it } from 'vitest'
import { defaultAdmissionQuery } from '#renderer/routing/index.ts'
import type { ResourceInfo } from '#shared/kube/index.ts'
import { getGroupIfAmbiguous, getListDetail, getTraceDetail } from './tabTitles.ts'

it.each([
  [[], [], ''],
  [['shop'], [], 'shop'],
  [['shop', 'payments'], [], '2 namespaces'],
  [[], ['prod', 'stage'], '3 contexts'],
  [['shop'], ['prod'], 'shop, 2 contexts'],
])('describes namespaces %j and additional contexts %j as “%s”', (namespaces, merged, detail) => {
  expect(getListDetail({ namespaces, merged })).toBe(detail)
})

const pods = { group: '', version: 'v1', resource: 'pods' }

it.each([
  [{}, ''],
  [{ resource: pods }, 'pods'],
  [{ resource: pods, subresource: 'exec' }, 'pods/exec'],
  [{ resource: pods, name: 'web-0' }, 'web-0'],
])('describes the admission query %j as “%s”', (overrides, detail) => {
  expect(getTraceDetail({ ...defaultAdmissionQuery, ...overrides })).toBe(detail)
})

it('shows the API group only for kinds that share a name', () => {
  const kinds = [
    { kind: 'Cluster', group: 'cluster.x-k8s.io' },
    { kind: 'Cluster', group: 'postgresql.cnpg.io' },
    { kind: 'Job', group: 'batch', version: 'v1' },
    { kind: 'Job', group: 'batch', version: 'v2' },
  ] as ResourceInfo[]
  expect(kinds.map(kind => getGroupIfAmbiguous(kinds, kind))).toEqual([
    'cluster.x-k8s.io',
    'postgresql.cnpg.io',
    '',
    '',
  ])
})
