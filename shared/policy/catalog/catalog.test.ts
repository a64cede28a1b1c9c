import { describe, expect, it } from 'vitest'
import { buildWebhookInventory } from '#shared/admission/inventory/webhookInventory.ts'
import type { NamespaceCondition } from '#shared/admission/model/selectors.ts'
import type { KubeObject, ObjectListState } from '#shared/kube/index.ts'
import {
  binding,
  denied,
  known,
  namespace,
  policy,
  served,
  service,
  slice,
  webhooks,
} from '#test/support/admission/cluster.ts'
import { createSources } from '#test/support/findings/builders.ts'
import { actionsOf, buildPolicyCatalog, getPolicyStatus, toCatalogNamespace } from './catalog.ts'
import { computeCoverage, createNamespaceResolver } from './coverage.ts'
import { buildNativeCatalog } from './native.ts'
import { getNamespacePodSecurity } from './podSecurity.ts'
import type { CatalogPolicy } from './types.ts'
import { webhookAsPolicy } from './webhooks.ts'

const level = (mode: string): string => `pod-security.kubernetes.io/${mode}`
const objects = [
  namespace('ci', { tier: 'dev', [level('warn')]: 'baseline' }),
  namespace('kube-system', { [level('enforce')]: 'privileged' }),
  namespace('shop', { tier: 'prod', [level('enforce')]: 'restricted' }),
]
const namespaces = objects.map(toCatalogNamespace)
const tier = (value: string) => ({ matchResources: { namespaceSelector: { matchLabels: { tier: value } } } })

function catalog(
  policies: ObjectListState,
  bindings: ObjectListState,
  parameters: ObjectListState = known(),
) {
  const snapshot = {
    policies: { validating: policies, mutating: known() },
    bindings: { validating: bindings, mutating: known() },
    namespaces: known(...objects),
    served,
    parameters: () => parameters,
  }
  return buildPolicyCatalog(snapshot.namespaces, [buildNativeCatalog(snapshot)])
}

function firstPolicy(
  spec: object,
  bindings: readonly KubeObject[],
  parameters?: ObjectListState,
): CatalogPolicy {
  return catalog(known(policy('p', spec)), known(...bindings), parameters).policies[0] as CatalogPolicy
}

const states = (row: CatalogPolicy): string[] => namespaces.map(item => computeCoverage(row, item).state)
const reasons = (row: CatalogPolicy) => namespaces.map(item => computeCoverage(row, item).results[0]?.reason)

describe('native policies', () => {
  it('reports the strongest action in each namespace, with the selector', () => {
    const row = firstPolicy({}, [
      binding('a', 'p', tier('prod')),
      binding('b', 'p', { ...tier('dev'), validationActions: ['Audit', 'Warn'] }),
    ])
    expect(actionsOf(row)).toEqual(['Deny', 'Warn', 'Audit'])
    expect(getPolicyStatus(row)).toEqual({ tone: 'good', label: 'Active' })
    expect(states(row)).toEqual(['warned', 'exempt', 'enforced'])
    expect(reasons(row).slice(1)).toEqual([
      'The binding’s namespaceSelector requires tier=prod. The namespace has no label tier.',
      'The binding’s namespaceSelector matches: tier=prod.',
    ])
    expect(row.bindings.map(createNamespaceResolver(namespaces))).toEqual([['shop'], ['ci']])
    expect(computeCoverage(row, { name: 'shop', labels: null }).state).toBe('unknown')
  })

  it('distinguishes a policy without bindings from unreadable bindings', () => {
    expect(states(firstPolicy({}, []))).toEqual(['inactive', 'inactive', 'inactive'])
    const [row] = catalog(known(policy('p')), denied).policies
    expect(row && [getPolicyStatus(row).tone, ...states(row)]).toEqual(Array(4).fill('unknown'))
  })

  it.each([
    [known(), 'bad', 'inactive'],
    [denied, 'unknown', 'unknown'],
  ])('lists a binding whose policy is not available', (policies, tone, state) => {
    const row = catalog(policies, known(binding('a', 'missing'))).policies[0] as CatalogPolicy
    expect(row).toMatchObject({ name: 'missing', ref: null, bindings: [{ id: 'validating/a' }] })
    expect([getPolicyStatus(row).tone, states(row)[0]]).toEqual([tone, state])
  })

  const limits = known({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { namespace: 'shop', name: 'limits' },
  })
  it.each([
    ['Allow', 'Fail', limits, ['exempt', 'exempt', 'warned']],
    ['Deny', 'Ignore', limits, ['exempt', 'exempt', 'warned']],
    ['Deny', 'Fail', limits, ['failing', 'failing', 'warned']],
    ['Deny', 'Fail', denied, ['unknown', 'unknown', 'unknown']],
  ])(
    'applies parameterNotFoundAction %s with failurePolicy %s',
    (action, failurePolicy, parameters, expected) => {
      const paramRef = { name: 'limits', parameterNotFoundAction: action }
      const spec = { failurePolicy, paramKind: { apiVersion: 'v1', kind: 'ConfigMap' } }
      expect(
        states(firstPolicy(spec, [binding('a', 'p', { paramRef, validationActions: ['Warn'] })], parameters)),
      ).toEqual(expected)
    },
  )

  it('does not report an invalid selector as exempt', () => {
    const namespaceSelector = { matchExpressions: [{ key: 'tier', operator: 'In', values: [] }] }
    const row = firstPolicy({}, [binding('a', 'p', { matchResources: { namespaceSelector } })])
    expect(states(row)).toEqual(['unknown', 'unknown', 'unknown'])
  })

  it('does not report a policy whose type errors are ignored as enforced', () => {
    const expressionWarnings = [{ fieldRef: 'spec.validations[0].expression', warning: 'undefined field' }]
    const status = { observedGeneration: 1, typeChecking: { expressionWarnings } }
    const policies = known(policy('p', { failurePolicy: 'Ignore' }, { status }))
    const row = catalog(policies, known(binding('a', 'p'))).policies[0] as CatalogPolicy
    expect(states(row)[0]).toBe('unknown')
    expect(row.rules).toMatchObject([{ code: { warnings: [{ text: 'undefined field' }] } }])
  })
})

it('evaluates name patterns, exclusions and alternatives', () => {
  const row = firstPolicy({}, [binding('a', 'p')])
  const scoped = (...conditions: NamespaceCondition[]) =>
    states({ ...row, bindings: row.bindings.map(item => ({ ...item, namespaces: conditions })) })
  const names = (...list: string[]) => ({ type: 'names', field: 'namespaces', names: list }) as const
  expect(scoped({ ...names('k*-*m'), excludes: true })).toEqual(['enforced', 'exempt', 'enforced'])
  expect(
    scoped({ type: 'any', field: 'match', alternatives: [[names('c?')], [names('sho', 'kube-*')]] }),
  ).toEqual(['enforced', 'enforced', 'exempt'])
})

it('lists the Pod Security levels in use, and treats an unlabeled namespace as unknown', () => {
  expect(catalog(known(), known()).policies.map(row => [row.name, actionsOf(row), states(row)])).toEqual([
    ['baseline:latest', ['Warn'], ['warned', 'exempt', 'exempt']],
    ['restricted:latest', ['Deny', 'Warn'], ['exempt', 'exempt', 'enforced']],
  ])
  const allNamespaces = [...namespaces, toCatalogNamespace(namespace('unlabeled'))]
  expect(allNamespaces.map(item => computeCoverage(getNamespacePodSecurity(item), item).state)).toEqual([
    'warned',
    'exempt',
    'enforced',
    'unknown',
  ])
})

it.each([
  [true, 'Fail', 'called'],
  [false, 'Fail', 'failing'],
  [false, 'Ignore', 'failing'],
])('computes coverage for a webhook with ready=%s and failurePolicy %s', (isReady, failurePolicy, state) => {
  const clientConfig = { service: { namespace: 'acme', name: 'hook', port: 443 }, caBundle: 'good' }
  const hook = { name: 'a.example.com', failurePolicy, clientConfig, ...tier('prod').matchResources }
  const inventory = buildWebhookInventory({
    configurations: { mutating: known(), validating: known(webhooks('Validating', 'acme', hook)) },
    namespaces: known(...objects),
    served,
    services: () => known(service('acme', 'hook')),
    slices: () => known(slice('acme', 'hook', [isReady])),
    decode: createSources('').decode,
    now: createSources('').now,
  })
  expect(inventory.webhooks.map(item => states(webhookAsPolicy(item)))).toEqual([['exempt', 'exempt', state]])
  const failing = inventory.webhooks.map(item =>
    webhookAsPolicy(item, { status: 'failing', reason: 'EOF' } as never),
  )
  expect(failing.map(states)).toEqual([['exempt', 'exempt', 'failing']])
})
