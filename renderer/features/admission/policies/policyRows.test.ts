import { expect, it } from 'vitest'
import { buildPolicyCatalog } from '#shared/policy/catalog/catalog.ts'
import { buildNativeCatalog } from '#shared/policy/catalog/native.ts'
import { binding, loadedList, namespace, policy, servedApis } from '#test/support/admission/cluster.ts'
import { buildPolicyRows, filterRows, noFilter } from './policyRows.ts'
import type { PolicyResults } from './violations.ts'

const specMatching = (operation: string, resource: string) => ({
  matchConstraints: {
    resourceRules: [{ operations: [operation], apiGroups: ['*'], apiVersions: ['*'], resources: [resource] }],
  },
})
const namespacesColumn = 5
const violationsColumn = 6
const namespaces = loadedList(namespace('ci'), namespace('shop', { tier: 'prod' }))
const prodSelector = { matchResources: { namespaceSelector: { matchLabels: { tier: 'prod' } } } }
const catalog = buildPolicyCatalog(namespaces, [
  buildNativeCatalog({
    policies: {
      validating: loadedList(
        policy('all', specMatching('CREATE', '*')),
        policy('no-delete', specMatching('DELETE', 'configmaps')),
        policy('unbound'),
      ),
      mutating: loadedList(),
    },
    bindings: {
      validating: loadedList(binding('a', 'all', prodSelector), binding('b', 'no-delete')),
      mutating: loadedList(),
    },
    namespaces,
    servedApis,
    parameters: () => loadedList(),
  }),
])

function createResults(view: object, request: object = {}, counts: readonly object[] = []): PolicyResults {
  const finishedView = { runId: 'a', state: 'done', durationMs: 10, gaps: [], totals: { omitted: 0 } }
  return {
    run: {
      request: { context: 'c', ...request },
      view: { ...finishedView, ...view },
      error: null,
      endedAt: 100,
    },
    summary: { run: 'a', gaps: [], counts },
  } as unknown as PolicyResults
}
const counts = (count: number, rest: object = {}) => [
  { kind: 'ValidatingAdmissionPolicy', policy: 'all', namespace: '', count, reported: 0, ...rest },
]

it('lists problems first and counts namespaces', () => {
  expect(
    buildPolicyRows(catalog, null, false).map(({ name, cells }) => [name, cells[namespacesColumn]]),
  ).toEqual([
    ['unbound', '–'],
    ['all', '1 of 2'],
    ['no-delete', 'All'],
  ])
  expect(buildPolicyRows(catalog, null, true).map(({ status }) => status.tone)).not.toContain('good')
})

it.each([
  [{ text: 'not BOUND' }, ['unbound']],
  [{ namespace: 'ci' }, ['no-delete']],
  [{ resource: 'pods' }, ['unbound', 'all']],
  [{ engine: 'Pod Security' }, []],
])('filters by %o', (filter, names) => {
  const rows = filterRows(
    buildPolicyRows(catalog, null, false),
    { ...noFilter, ...filter },
    catalog.namespaces,
  )
  expect(rows.map(({ name }) => name)).toEqual(names)
})

it.each([
  ['a finished audit', createResults({}), '0'],
  ['an audit with violations', createResults({}, {}, counts(3)), '3'],
  ['a partial result', createResults({}, {}, counts(0, { isPartial: true })), 'Unknown'],
  ['a load error', createResults({ gaps: [{}] }, {}, counts(3)), '3+'],
  ['counts that lag behind the audit', createResults({ runId: 'b' }), 'Not audited'],
  ['reported violations only', createResults({ state: 'cancelled' }, {}, counts(3, { reported: 2 })), '2'],
  ['a canceled audit', createResults({ state: 'cancelled' }), 'Not audited'],
  ['an audit of a draft', createResults({}, { draft: '' }), 'Not audited'],
  ['an audit of another policy', createResults({}, { policies: ['no-delete'] }), 'Not audited'],
  ['an audit older than the policy', createResults({ durationMs: 200 }), 'Not audited'],
])('fills the Violations column for %s', (_, audit, text) => {
  expect(buildPolicyRows(catalog, audit, false).map(({ cells }) => cells[violationsColumn])).toEqual([
    'Not audited',
    text,
    'Not audited',
  ])
})
