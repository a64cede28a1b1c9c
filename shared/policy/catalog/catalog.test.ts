import { describe, expect, it } from 'vitest'
import { buildWebhookInventory } from '#shared/admission/inventory/webhookInventory.ts'
import type { NamespaceCondition } from '#shared/admission/model/selectors.ts'
import type { KubeObject, ObjectListState } from '#shared/kube/index.ts'
import {
  binding,
  endpointSlice,
  forbiddenList,
  loadedList,
  namespace,
  policy,
  servedApis,
  service,
  webhooks,
} from '#test/support/admission/cluster.ts'
import { createSources } from '#test/support/findings/builders.ts'
import { actionsOf, buildPolicyCatalog, getPolicyStatus, toCatalogNamespace } from './catalog.ts'
import { computeCoverage, createNamespaceResolver } from './coverage.ts'
import { buildNativeCatalog } from './native.ts'
import { getNamespacePodSecurity } from './podSecurity.ts'
import type { CatalogPolicy } from './types.ts'
import { webhookAsPolicy } from './webhooks.ts'

const modeLabel = (mode: string): string => `pod-security.kubernetes.io/${mode}`
const namespaceObjects = [
  namespace('ci', { tier: 'dev', [modeLabel('warn')]: 'baseline' }),
  namespace('kube-system', { [modeLabel('enforce')]: 'privileged' }),
  namespace('shop', { tier: 'prod', [modeLabel('enforce')]: 'restricted' }),
]
const namespaces = namespaceObjects.map(toCatalogNamespace)
const matchTier = (value: string) => ({
  matchResources: { namespaceSelector: { matchLabels: { tier: value } } },
})

function buildCatalog(
  policies: ObjectListState,
  bindings: ObjectListState,
  parameters: ObjectListState = loadedList(),
) {
  const snapshot = {
    policies: { validating: policies, mutating: loadedList() },
    bindings: { validating: bindings, mutating: loadedList() },
    namespaces: loadedList(...namespaceObjects),
    servedApis,
    parameters: () => parameters,
  }
  return buildPolicyCatalog(snapshot.namespaces, [buildNativeCatalog(snapshot)])
}

function buildPolicyRow(
  spec: object,
  bindings: readonly KubeObject[],
  parameters?: ObjectListState,
): CatalogPolicy {
  return buildCatalog(loadedList(policy('p', spec)), loadedList(...bindings), parameters)
    .policies[0] as CatalogPolicy
}

const coverageStates = (row: CatalogPolicy): string[] =>
  namespaces.map(item => computeCoverage(row, item).state)
const coverageReasons = (row: CatalogPolicy) =>
  namespaces.map(item => computeCoverage(row, item).results[0]?.reason)

describe('native policies', () => {
  it('reports the strongest action in each namespace, with the selector', () => {
    const row = buildPolicyRow({}, [
      binding('a', 'p', matchTier('prod')),
      binding('b', 'p', { ...matchTier('dev'), validationActions: ['Audit', 'Warn'] }),
    ])
    expect(actionsOf(row)).toEqual(['Deny', 'Warn', 'Audit'])
    expect(getPolicyStatus(row)).toEqual({ tone: 'good', label: 'Active' })
    expect(coverageStates(row)).toEqual(['warned', 'inactive', 'enforced'])
    expect(coverageReasons(row).slice(1)).toEqual([
      'The binding’s namespaceSelector requires tier=prod. The namespace has no label tier.',
      'The binding’s namespaceSelector matches: tier=prod.',
    ])
    expect(row.bindings.map(createNamespaceResolver(namespaces))).toEqual([['shop'], ['ci']])
    expect(computeCoverage(row, { name: 'shop', labels: null }).state).toBe('unknown')
  })

  it('distinguishes a policy without bindings from unreadable bindings', () => {
    expect(coverageStates(buildPolicyRow({}, []))).toEqual(['inactive', 'inactive', 'inactive'])
    const [row] = buildCatalog(loadedList(policy('p')), forbiddenList).policies
    expect(row && [getPolicyStatus(row).tone, ...coverageStates(row)]).toEqual(Array(4).fill('unknown'))
  })

  it.each([
    ['missing', loadedList(), 'bad', 'inactive'],
    ['unreadable', forbiddenList, 'unknown', 'unknown'],
  ])('lists a binding whose policy is %s', (_, policies, tone, state) => {
    const row = buildCatalog(policies, loadedList(binding('a', 'missing'))).policies[0] as CatalogPolicy
    expect(row).toMatchObject({ name: 'missing', ref: null, bindings: [{ id: 'validating/a' }] })
    expect([getPolicyStatus(row).tone, coverageStates(row)[0]]).toEqual([tone, state])
  })

  const limitsParameter = loadedList({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { namespace: 'shop', name: 'limits' },
  })
  it.each([
    ['Allow', 'Fail', limitsParameter, ['exempt', 'exempt', 'warned']],
    ['Deny', 'Ignore', limitsParameter, ['exempt', 'exempt', 'warned']],
    ['Deny', 'Fail', limitsParameter, ['failing', 'failing', 'warned']],
    ['Deny', 'Fail', forbiddenList, ['unknown', 'unknown', 'unknown']],
  ])(
    'applies parameterNotFoundAction %s with failurePolicy %s',
    (action, failurePolicy, parameters, expected) => {
      const paramRef = { name: 'limits', parameterNotFoundAction: action }
      const spec = { failurePolicy, paramKind: { apiVersion: 'v1', kind: 'ConfigMap' } }
      expect(
        coverageStates(
          buildPolicyRow(spec, [binding('a', 'p', { paramRef, validationActions: ['Warn'] })], parameters),
        ),
      ).toEqual(expected)
    },
  )

  it('does not report an invalid selector as exempt', () => {
    const namespaceSelector = { matchExpressions: [{ key: 'tier', operator: 'In', values: [] }] }
    const row = buildPolicyRow({}, [binding('a', 'p', { matchResources: { namespaceSelector } })])
    expect(coverageStates(row)).toEqual(['unknown', 'unknown', 'unknown'])
  })

  it('does not report a policy whose type errors are ignored as enforced', () => {
    const expressionWarnings = [{ fieldRef: 'spec.validations[0].expression', warning: 'undefined field' }]
    const status = { observedGeneration: 1, typeChecking: { expressionWarnings } }
    const policies = loadedList(policy('p', { failurePolicy: 'Ignore' }, { status }))
    const row = buildCatalog(policies, loadedList(binding('a', 'p'))).policies[0] as CatalogPolicy
    expect(coverageStates(row)[0]).toBe('unknown')
    expect(row.rules).toMatchObject([{ code: { warnings: [{ text: 'undefined field' }] } }])
  })
})

it('evaluates name patterns, exclusions and alternatives', () => {
  const row = buildPolicyRow({}, [binding('a', 'p')])
  const statesWithConditions = (...conditions: NamespaceCondition[]) =>
    coverageStates({ ...row, bindings: row.bindings.map(item => ({ ...item, namespaces: conditions })) })
  const namesCondition = (...list: string[]) => ({ type: 'names', field: 'namespaces', names: list }) as const
  expect(statesWithConditions({ ...namesCondition('k*-*m'), excludes: true })).toEqual([
    'enforced',
    'exempt',
    'enforced',
  ])
  expect(
    statesWithConditions({
      type: 'any',
      field: 'match',
      alternatives: [[namesCondition('c?')], [namesCondition('sho', 'kube-*')]],
    }),
  ).toEqual(['enforced', 'enforced', 'inactive'])
})

it('lists the Pod Security levels in use, and treats an unlabeled namespace as unknown', () => {
  expect(
    buildCatalog(loadedList(), loadedList()).policies.map(row => [
      row.name,
      actionsOf(row),
      coverageStates(row),
    ]),
  ).toEqual([
    ['baseline:latest', ['Warn'], ['warned', 'inactive', 'inactive']],
    ['restricted:latest', ['Deny', 'Warn'], ['inactive', 'inactive', 'enforced']],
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
  const hook = { name: 'a.example.com', failurePolicy, clientConfig, ...matchTier('prod').matchResources }
  const inventory = buildWebhookInventory({
    configurations: { mutating: loadedList(), validating: loadedList(webhooks('Validating', 'acme', hook)) },
    namespaces: loadedList(...namespaceObjects),
    servedApis,
    services: () => loadedList(service('acme', 'hook')),
    slices: () => loadedList(endpointSlice('acme', 'hook', [isReady])),
    decodeCaBundle: createSources('').decodeCaBundle,
    now: createSources('').now,
  })
  expect(inventory.webhooks.map(item => coverageStates(webhookAsPolicy(item)))).toEqual([
    ['inactive', 'inactive', state],
  ])
  const failing = inventory.webhooks.map(item =>
    webhookAsPolicy(item, { status: 'failing', reason: 'EOF' } as never),
  )
  expect(failing.map(coverageStates)).toEqual([['inactive', 'inactive', 'failing']])
})
