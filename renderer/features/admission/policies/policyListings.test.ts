import { expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import { createCatalog, inNamespaces, matching } from '#test/support/admission/catalog.ts'
import { binding, forbiddenList, namespace, policy } from '#test/support/admission/cluster.ts'
import { describeEnforcement } from '../detail/EnforcementBar.tsx'
import { buildPolicyListings } from './policyListings.ts'

const namespaces = [
  namespace('a', { mode: 'deny' }),
  namespace('b', { mode: 'warn' }),
  namespace('c', { mode: 'warn' }),
  namespace('d'),
]
const list = (objects: readonly KubeObject[], overrides = {}) =>
  buildPolicyListings(createCatalog([...namespaces, ...objects], overrides))
const bind = (mode: string, spec: object = {}) =>
  binding(`p-${mode}`, 'p', { ...inNamespaces({ mode }), ...spec })
const warn = { validationActions: ['Warn', 'Audit'] }
const withParameter = { paramKind: { apiVersion: 'v1', kind: 'ConfigMap' } }
const paramRef = (action: string) => ({ paramRef: { name: 'limits', parameterNotFoundAction: action } })

it.each([
  [
    'opt-in bindings',
    [policy('p'), bind('deny'), bind('warn', warn)],
    'Deny in 1, Warn in 2',
    false,
    undefined,
  ],
  [
    'overlapping bindings',
    [policy('p'), bind('deny'), binding('all', 'p', warn)],
    'Deny in 1, Warn in 3',
    false,
    undefined,
  ],
  ['a rule for Namespaces', [policy('p', matching('namespaces')), bind('other')], 'Off', true, undefined],
  [
    'groups and resources that combine to unserved ones',
    [policy('p', matching('pods deployments', 'CREATE', ['', 'apps'])), bind('deny')],
    'Deny in 1',
    false,
    undefined,
  ],
  ['a binding that selects nothing', [policy('p'), bind('other')], 'Off', true, undefined],
  ['no binding', [policy('p')], 'Off', true, undefined],
  ['a missing policy', [bind('deny')], 'Off', false, 'bad'],
  [
    'cluster-scoped resources',
    [policy('p', matching('clusterroles')), bind('other')],
    'Deny (cluster-scoped)',
    false,
    undefined,
  ],
  [
    'resources of both scopes',
    [policy('p', matching('clusterroles pods')), bind('other')],
    'Deny (cluster-scoped)',
    false,
    undefined,
  ],
  [
    'a missing required parameter',
    [policy('p', withParameter), bind('warn', { ...warn, ...paramRef('Deny') })],
    'Broken in 2',
    false,
    'bad',
  ],
  [
    'a missing optional parameter',
    [policy('p', withParameter), bind('deny', paramRef('Allow'))],
    'Off',
    false,
    'warning',
  ],
  [
    'a parameter that nothing needs',
    [policy('p', withParameter), bind('other', paramRef('Deny'))],
    'Off',
    true,
    undefined,
  ],
])('describes a policy with %s', (_, objects, text, isUnused, tone) => {
  expect(
    list(objects).map(item => [describeEnforcement(item.enforcement), item.isUnused, item.problem?.tone]),
  ).toEqual([[text, isUnused, tone]])
})

it.each(['Namespace', 'ValidatingAdmissionPolicyBinding'])(
  'never folds a policy if %s is forbidden',
  kind => {
    const [listing] = list([policy('p'), bind('other')], { [kind]: forbiddenList })
    expect(listing).toMatchObject({ isUnused: false })
    expect(listing && describeEnforcement(listing.enforcement)).toMatch(/^Unknown/)
  },
)

const typeError = (kind: string) => `v1, Kind=${kind}: ERROR: <input>:1:8: undefined field 'x'`

it.each([
  ["object.kind != 'Pod' || object.spec.hostPID", ['ConfigMap'], undefined],
  ["object.kind != 'Pod' || object.spec.hostPDI", ['ConfigMap', 'Pod'], 'warning'],
  ['object.spec.hostPID', ['ConfigMap'], 'warning'],
  ["object.spec.hostPID || object.metadata.ownerReferences[0].kind == 'Job'", ['ConfigMap'], 'warning'],
])('is amber only for a type warning that no check of the kind explains: %s', (expression, kinds, tone) => {
  const expressionWarnings = [
    { fieldRef: 'spec.validations[0].expression', warning: kinds.map(typeError).join('\n') },
  ]
  const status = { observedGeneration: 1, typeChecking: { expressionWarnings } }
  const spec = { ...matching('pods configmaps', 'CREATE', ['']), validations: [{ expression }] }
  expect(list([policy('p', spec, { status }), bind('deny')]).map(({ problem }) => problem?.tone)).toEqual([
    tone,
  ])
})

const description = { 'kubernetes.io/description': 'Keeps Pods, e.g. Jobs, small. Ask the platform team.' }

it.each([
  [[{ message: 'No\n  root' }, { message: 'No root' }], description, 'No root'],
  [[{ message: 'No root' }, { message: 'No hostPID' }], description, 'Keeps Pods, e.g. Jobs, small.'],
  [[{ message: 'No root' }, { message: 'No hostPID' }], {}, 'No root (+1 more)'],
  [
    [{ messageExpression: `object.kind + "/" + object.metadata.name + ' needs ' + params.x.join(", ")` }],
    {},
    '… needs …',
  ],
  [[{ messageExpression: 'variables.message' }], {}, ''],
])('summarizes %j in its author’s words', (validations, annotations, summary) => {
  const spec = { validations: validations.map(item => ({ expression: 'true', ...item })) }
  expect(list([policy('p', spec, { metadata: { name: 'p', annotations } })])).toMatchObject([{ summary }])
})

it('shortens a name only where it does not differ', () => {
  const names = ['a.lib.io', 'b.lib.io', 'c.lib.io', 'c.own.io', 'd.other.io']
  expect(list(names.map(name => policy(name))).map(({ shortName }) => shortName)).toEqual([
    'a',
    'b',
    ...names.slice(2),
  ])
})

it.each([
  [['a'], 'Deny in 1', false, undefined],
  [['b'], 'Broken in 1', false, 'bad'],
  [['d'], 'Off', true, undefined],
  [['absent'], 'Unknown in 1', false, undefined],
])('considers only the selected namespaces %j', (selected, text, isUnused, tone) => {
  const parameter = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'limits', namespace: 'a' } }
  const objects = [
    policy('p', withParameter),
    bind('deny', paramRef('Deny')),
    bind('warn', paramRef('Deny')),
    parameter,
  ]
  const listings = buildPolicyListings(createCatalog([...namespaces, ...objects]), selected)
  expect(
    listings.map(item => [describeEnforcement(item.enforcement), item.isUnused, item.problem?.tone]),
  ).toEqual([[text, isUnused, tone]])
})
