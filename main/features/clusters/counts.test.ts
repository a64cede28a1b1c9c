import { expect, it } from 'vitest'
import type { FindingsView } from '#shared/ipc/index.ts'
import type { ObjectListState } from '#shared/kube/index.ts'
import { buildPolicyCatalog } from '#shared/policy/catalog/catalog.ts'
import { buildNativeCatalog } from '#shared/policy/catalog/native.ts'
import {
  binding,
  forbiddenList,
  loadedList,
  namespace,
  policy,
  servedApis,
} from '#test/support/admission/cluster.ts'
import { countEnforcedPolicies, countFindings } from './counts.ts'

const bind = (spec: object): ObjectListState => loadedList(binding('b', 'p', spec))
const inTier = (tier: string): object => ({
  matchResources: { namespaceSelector: { matchLabels: { tier } } },
})

it.each<[string, ObjectListState, number | null, boolean]>([
  ['a Deny binding', bind(inTier('prod')), 1, false],
  ['a Deny binding that matches no namespace', bind(inTier('dev')), 0, false],
  ['a Warn binding', bind({ validationActions: ['Warn'] }), 0, false],
  ['no binding', loadedList(), 0, false],
  ['unreadable bindings', forbiddenList, 0, true],
  ['loading bindings', { state: 'loading' }, null, false],
])('counts a policy with %s', (_, bindings, count, hasGaps) => {
  const namespaces = loadedList(namespace('shop', { tier: 'prod' }))
  const source = buildNativeCatalog({
    policies: { validating: loadedList(policy('p')), mutating: loadedList() },
    bindings: { validating: bindings, mutating: loadedList() },
    namespaces,
    servedApis,
    parameters: () => loadedList(),
  })
  const result = countEnforcedPolicies(buildPolicyCatalog(namespaces, [source]))
  expect([result.count, result.gaps.length > 0]).toEqual([count, hasGaps])
})

it('reports no findings only after every check has finished without gaps', () => {
  const scan = { findings: [], notes: [], pendingCount: 0 }
  const view = {
    ...scan,
    omitted: 0,
    sources: [],
    sampleRuns: { done: 0, total: 0 },
  } as unknown as FindingsView
  expect(countFindings(view, scan)).toEqual({ count: 0, tone: 'good', gaps: [] })
  expect(countFindings(view, { ...scan, pendingCount: 1 }).count).toBeNull()
  expect(countFindings({ ...view, sampleRuns: { done: 1, total: 2 } }, scan).count).toBeNull()
  expect(countFindings({ ...view, sources: [{ kind: 'Service', state: 'stale' }] }, scan).gaps).toHaveLength(
    1,
  )
})
