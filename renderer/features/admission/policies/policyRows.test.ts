import { expect, it } from 'vitest'
import { toParameterValues } from '#shared/policy/catalog/parameterValues.ts'
import { createCatalog, inNamespaces, matching } from '#test/support/admission/catalog.ts'
import { binding, namespace, policy } from '#test/support/admission/cluster.ts'
import { buildPolicyListings } from './policyListings.ts'
import { buildPolicyPaths } from './policyPaths.ts'
import { buildPolicyRows, filterRows, noFilter } from './policyRows.ts'
import type { PolicyResults } from './violations.ts'

const catalog = createCatalog([
  namespace('ci'),
  namespace('shop', { tier: 'prod' }),
  policy('all', matching('*')),
  policy('no-delete', matching('configmaps', 'DELETE')),
  policy('unbound'),
  binding('a', 'all', inNamespaces({ tier: 'prod' })),
  binding('b', 'no-delete'),
  binding('c', 'absent'),
])
const listings = buildPolicyListings(catalog)

const checkedIn = (...namespaces: string[]) => ({
  checked: [{ kind: 'ValidatingAdmissionPolicy', policy: 'all', namespaces }],
})

function createResults(
  audit: object | null,
  counts: readonly object[] = [],
  fields: object = {},
): PolicyResults {
  return {
    audit: audit && {
      runId: 'a',
      gaps: [],
      totals: { omitted: 0 },
      ...checkedIn('shop', ...'abcd'),
      ...audit,
    },
    summary: { run: 'a', gaps: [], counts },
    auditedIds: new Set(['validating/all', 'validating/no-delete']),
    isAuditing: false,
    ...fields,
  } as unknown as PolicyResults
}
const count = (byEffect: Record<string, number>, rest: object = {}) => ({
  ...{ kind: 'ValidatingAdmissionPolicy', policy: 'all', namespace: '', reported: 0, byEffect },
  count: Object.values(byEffect).reduce((sum, value) => sum + value, 0),
  ...rest,
})
const namesOf = (rows: readonly { name: string }[]) => rows.map(({ name }) => name)

it('lists broken policies, then those that block objects, then the widest, then unused ones', () => {
  expect(namesOf(buildPolicyRows(listings, createResults({})))).toEqual([
    'absent',
    'no-delete',
    'all',
    'unbound',
  ])
  const rows = buildPolicyRows(listings, createResults({}, [count({ denied: 1 })]))
  expect(rows.map(({ name, tone }) => `${name} ${tone}`)).toEqual([
    'absent bad',
    'all warning',
    'no-delete undefined',
    'unbound undefined',
  ])
})

it.each([
  [{ text: 'not BOUND' }, ['unbound']],
  [{ resource: 'pods' }, ['all', 'unbound']],
  [{ engine: 'Pod Security' }, []],
])('filters by %o', (filter, names) => {
  const rows = buildPolicyRows(listings, createResults(null))
  expect(namesOf(filterRows(rows, { ...noFilter, ...filter }))).toEqual(names)
})

it.each([
  ['an audit of no matching objects', createResults({ checked: [] }), 'Nothing to audit'],
  ['a finished audit', createResults({}), 'None'],
  [
    'an audit with violations',
    createResults({}, [count({ denied: 14, warned: 3 })]),
    '14 blocked · 3 warned',
  ],
  ['a partial result', createResults({}, [count({}, { isPartial: true })]), 'Unknown'],
  ['a load error', createResults({ gaps: [{}] }, [count({ denied: 3 })]), '3+ blocked'],
  ['a snapshot', createResults({}, [], { isSnapshot: true }), 'Unknown'],
  ['skipped Secrets', createResults({ skipsSecrets: true }), 'Unknown'],
  ['reported violations only', createResults(null, [count({ denied: 3 }, { reported: 2 })]), '2 reported'],
  ['an unfinished audit', createResults(null), 'Not audited'],
  ['a running audit', createResults(null, [], { isAuditing: true }), 'Auditing…'],
  ['an audit older than the policy', createResults({}, [], { auditedIds: new Set() }), 'Not audited'],
])('fills the Violations column for %s', (_, results, text) => {
  const resultsByName = Object.fromEntries(
    buildPolicyRows(listings, results).map(row => [row.name, row.result]),
  )
  expect(resultsByName).toEqual({
    absent: 'Policy missing',
    all: text,
    'no-delete': 'Not audited',
    unbound: 'Not bound',
  })
})

it('groups the namespaces that have the same parameter values and result', () => {
  const limits = { a: '3', b: '3', c: '3', d: '9' }
  const configMaps = Object.keys(limits).map(name => ({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'limits', namespace: name },
  }))
  const { policies, namespaces } = createCatalog([
    ...[...'abcde'].map(name => namespace(name)),
    ...configMaps,
    policy('all', { paramKind: { apiVersion: 'v1', kind: 'ConfigMap' } }),
    binding('a', 'all', { paramRef: { name: 'limits', parameterNotFoundAction: 'Deny' } }),
  ])
  const resource = { group: '', version: 'v1', resource: 'configmaps' }
  const parameters = Object.entries(limits).map(([name, max]) => ({
    ref: { resource, namespace: name, name: 'limits' },
    values: toParameterValues({ data: { max } }),
  }))
  const describePaths = (results: PolicyResults) =>
    policies
      .flatMap(item => buildPolicyPaths({ policy: item, namespaces, parameters, results }))
      .flatMap(({ paths }) => paths)
      .map(({ namespaces, parameter, result }) => [
        namespaces?.join(),
        parameter?.values[0]?.fields[0]?.text,
        result.text,
        result.tone,
      ])
  expect(
    describePaths(createResults({}, [count({ denied: 2 }, { binding: 'a', objectNamespace: 'b' })])),
  ).toEqual([
    ['e', undefined, 'Denies all pods', 'bad'],
    ['b', '3', '2 blocked', 'warning'],
    ['a,c', '3', 'No violations', 'good'],
    ['d', '9', 'No violations', 'good'],
  ])
  expect(describePaths(createResults(checkedIn('a', 'd'))).slice(1)).toEqual([
    ['b,c', '3', 'Nothing to audit', undefined],
    ['a', '3', 'No violations', 'good'],
    ['d', '9', 'No violations', 'good'],
  ])
  for (const results of [createResults(null), createResults({ gaps: [{}] })])
    expect(describePaths(results).map(path => path[3])).not.toContain('good')
})

const rulesOf = (...specs: readonly object[]) =>
  specs.flatMap(spec => Object(spec).matchConstraints.resourceRules)

it.each([
  [
    'exempts administrators',
    { matchConditions: [{ name: 'a', expression: "!('system:masters' in request.userInfo.groups)" }] },
    {},
  ],
  [
    'matches only updates of one resource',
    { matchConstraints: { resourceRules: rulesOf(matching('pods'), matching('configmaps', 'UPDATE')) } },
    {},
  ],
  ...["request.operation != 'UPDATE'", 'oldObject == null'].map((guard): [string, object, object] => [
    `passes if ${guard}`,
    {
      matchConstraints: {
        resourceRules: [{ ...rulesOf(matching('pods'))[0], operations: ['CREATE', 'UPDATE'] }],
      },
      validations: [{ expression: `${guard} || has(object.metadata.labels)` }],
    },
    {},
  ]),
  [
    'is bound only to updates',
    matching('pods', '*'),
    { matchResources: { resourceRules: rulesOf(matching('pods', 'UPDATE')) } },
  ],
])('does not trust a clean audit of a policy that %s', (_, spec, bindingSpec) => {
  const objects = [namespace('shop'), policy('all', spec), binding('a', 'all', bindingSpec)]
  expect(buildPolicyRows(buildPolicyListings(createCatalog(objects)), createResults({}))).toMatchObject([
    { result: 'Unknown' },
  ])
})

it('draws a namespace only under the strictest mode of a Pod Security level', () => {
  const level = (mode: string) => ({ [`pod-security.kubernetes.io/${mode}`]: 'restricted' })
  const { policies, namespaces } = createCatalog([
    namespace('a', { ...level('enforce'), ...level('audit') }),
    namespace('b', level('warn')),
  ])
  const branches = policies.flatMap(item =>
    buildPolicyPaths({ policy: item, namespaces, parameters: [], results: createResults({}) }),
  )
  expect(
    branches.map(({ binding, paths }) => `${binding.actions} ${paths.map(path => path.namespaces)}`),
  ).toEqual(['Deny a', 'Warn b'])
})

it.each([
  [{ resourceRules: rulesOf(matching('pods')) }, 'No violations'],
  [{ resourceRules: rulesOf(matching('pods', 'DELETE')) }, 'Not audited'],
  [{ resourceRules: rulesOf(matching('pods/exec', '*')) }, 'Not audited'],
  [{ selectsUsers: true }, 'Unknown'],
])('after a clean audit, draws an engine’s rule with %j as %s', (fields, text) => {
  const { policies, namespaces } = createCatalog([namespace('shop'), policy('all'), binding('a', 'all')])
  const branches = policies
    .map(item => ({ ...item, webhooks: [], bindings: item.bindings.map(rule => ({ ...rule, ...fields })) }))
    .flatMap(item =>
      buildPolicyPaths({ policy: item, namespaces, parameters: [], results: createResults({}) }),
    )
  expect(branches).toMatchObject([{ paths: [{ result: { text } }] }])
})
