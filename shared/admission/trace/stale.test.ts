import { expect, it } from 'vitest'
import { createClusterState } from '#test/support/admission/traceCluster.ts'
import { formatStaleWarning } from './stale.ts'
import { traceRequest } from './traceRequest.ts'

const staleSince = Date.UTC(2026, 2, 1, 17, 3, 22)
const request = {
  operation: 'CREATE',
  verb: 'create',
  resource: { group: '', version: 'v1', resource: 'configmaps' },
  kind: { group: '', version: 'v1', kind: 'ConfigMap' },
  subresource: '',
  namespace: 'shop',
  name: 'x',
  object: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'x', namespace: 'shop' } },
  oldObject: null,
  options: null,
  user: { username: 'u', groups: ['system:masters'] },
  dryRun: false,
  isObjectKnown: true,
} as const

it('reports which kinds are stale and since when', () => {
  const staleList = { state: 'known', items: [], staleSince } as const
  const trace = traceRequest(request, createClusterState({ lists: { ValidatingAdmissionPolicy: staleList } }))
  expect(trace.staleSince).toBe(staleSince)
  expect(trace.assumptions).toContain(
    'Connection lost. Data for ValidatingAdmissionPolicy is from 2026-03-01 17:03:22 UTC and may be out of date.',
  )
})

it('omits the warning for current data', () => {
  const trace = traceRequest(request, createClusterState())
  expect('staleSince' in trace).toBe(false)
  expect(trace.assumptions.join(' ')).not.toMatch(/connection/i)
})

it('lists the first few kinds and the earliest time', () => {
  const staleSinceByKind = new Map(
    ['A', 'B', 'C', 'D', 'E', 'F'].map((kind, index) => [kind, staleSince + index * 1000]),
  )
  expect(formatStaleWarning(staleSinceByKind)).toBe(
    'Connection lost. Data for A, B, C, D and 2 more kinds is from 2026-03-01 17:03:22 UTC and may be out of date.',
  )
})
