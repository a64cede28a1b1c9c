import { describe, expect, it } from 'vitest'
import { buildPolicyInventory, type PolicySnapshot } from '#shared/admission/inventory/policyInventory.ts'
import type { KubeObject, ObjectListState } from '#shared/kube/index.ts'
import type { CatalogPolicy, PolicyCatalog } from '#shared/policy/catalog/types.ts'
import { type ComparedCluster, compareClusters, filterComparisonRows } from './matrix.ts'

interface PolicyOptions {
  readonly name: string
  readonly failurePolicy?: string
  readonly expression?: string
  readonly apiVersion?: string
}

const policy = ({ name, failurePolicy, expression = 'true', apiVersion = 'v1' }: PolicyOptions) =>
  ({
    apiVersion: `admissionregistration.k8s.io/${apiVersion}`,
    kind: 'ValidatingAdmissionPolicy',
    metadata: { name, uid: Math.random().toString(), resourceVersion: '7' },
    spec: { failurePolicy, validations: [{ expression }] },
  }) as unknown as KubeObject

const binding = (policyName: string, actions: readonly string[]) =>
  ({
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingAdmissionPolicyBinding',
    metadata: { name: `${policyName}-binding` },
    spec: { policyName, validationActions: actions },
  }) as unknown as KubeObject

const loadedList = (items: readonly KubeObject[]): ObjectListState => ({
  state: 'known',
  items,
  staleSince: null,
})
const unreadableList: ObjectListState = {
  state: 'unreadable',
  error: { kind: 'denied', message: 'forbidden' },
}

function createCluster(
  context: string,
  policies: readonly KubeObject[] | null,
  bindings: readonly KubeObject[] | null = [],
): ComparedCluster {
  const snapshot: PolicySnapshot = {
    policies: {
      validating: policies === null ? unreadableList : loadedList(policies),
      mutating: loadedList([]),
    },
    bindings: {
      validating: bindings === null ? unreadableList : loadedList(bindings),
      mutating: loadedList([]),
    },
    namespaces: loadedList([]),
    servedApis: { resources: [], assumeComplete: false } as unknown as PolicySnapshot['servedApis'],
    parameters: () => loadedList([]),
  }
  return { context, policies: buildPolicyInventory(snapshot), webhooks: null }
}

const getFirstRowCells = (...clusters: readonly ComparedCluster[]) =>
  compareClusters(clusters)[0]?.cells.map(({ state, differences }) => [state, ...differences])

describe('compareClusters', () => {
  const createBindings = (actions: readonly string[]) => [binding('p', actions)]
  it.each<[string, ComparedCluster, ComparedCluster, readonly (readonly string[])[]]>([
    [
      'ignores server-set fields and explicit defaults',
      createCluster('a', [policy({ name: 'p' })], createBindings(['Deny'])),
      createCluster('b', [policy({ name: 'p', failurePolicy: 'Fail' })], createBindings(['Deny'])),
      [['reference'], ['same']],
    ],
    [
      'reports a different failurePolicy',
      createCluster('a', [policy({ name: 'p' })], createBindings(['Deny'])),
      createCluster('b', [policy({ name: 'p', failurePolicy: 'Ignore' })], createBindings(['Deny'])),
      [['reference'], ['different', 'Ignore (reference: Fail)']],
    ],
    [
      'reports different validation actions',
      createCluster('a', [policy({ name: 'p' })], createBindings(['Deny'])),
      createCluster('b', [policy({ name: 'p' })], createBindings(['Warn'])),
      [['reference'], ['different', 'Warn (reference: Deny)']],
    ],
    [
      'reports an unbound policy',
      createCluster('a', [policy({ name: 'p' })], createBindings(['Deny'])),
      createCluster('b', [policy({ name: 'p' })]),
      [['reference'], ['different', 'not bound', 'none (reference: Deny)']],
    ],
    [
      'reports a different expression and version',
      createCluster('a', [policy({ name: 'p' })], createBindings(['Deny'])),
      createCluster(
        'b',
        [policy({ name: 'p', expression: 'false', apiVersion: 'v1beta1' })],
        createBindings(['Deny']),
      ),
      [['reference'], ['different', 'v1beta1 (reference: v1)', 'different expressions']],
    ],
    [
      'reports a missing policy',
      createCluster('a', [policy({ name: 'p' })]),
      createCluster('b', []),
      [['reference'], ['absent']],
    ],
    [
      'does not report an unreadable policy as missing',
      createCluster('a', [policy({ name: 'p' })]),
      createCluster('b', null),
      [['reference'], ['unreadable']],
    ],
    [
      'uses the first context that has the policy as the reference',
      createCluster('a', []),
      createCluster('b', [policy({ name: 'p' })]),
      [['absent'], ['reference']],
    ],
  ])('%s', (_, first, second, cells) => expect(getFirstRowCells(first, second)).toEqual(cells))

  it('does not report a policy as unbound if its bindings cannot be listed', () => {
    const [, cell] =
      getFirstRowCells(
        createCluster('a', [policy({ name: 'p' })], createBindings(['Deny'])),
        createCluster('b', [policy({ name: 'p' })], null),
      ) ?? []
    expect(cell).toContain('bindings unknown')
    expect(cell?.join()).not.toContain('not bound')
  })
})

it('filters rows by name and by whether they differ', () => {
  const rows = compareClusters([
    createCluster('a', [policy({ name: 'shared' }), policy({ name: 'unique' })]),
    createCluster('b', [policy({ name: 'shared' })]),
  ])
  const names = (text: string, onlyDifferences: boolean) =>
    filterComparisonRows(rows, { text, onlyDifferences }).map(({ name }) => name)
  expect(names('', false)).toEqual(['shared', 'unique'])
  expect(names('', true)).toEqual(['unique'])
  expect(names('UN', false)).toEqual(['unique'])
})

it('handles policies named after Object.prototype properties', () => {
  const rows = compareClusters([
    createCluster('a', [policy({ name: '__proto__' }), policy({ name: 'constructor' })]),
  ])
  expect(rows).toHaveLength(2)
})

it('compares Gatekeeper templates, and does not report unreadable ones as missing', () => {
  const ref = {
    resource: { group: 'templates.gatekeeper.sh', version: 'v1', resource: 'constrainttemplates' },
    namespace: '',
    name: 't',
  }
  const template = (constraintsDigest: string): CatalogPolicy => ({
    id: 'ConstraintTemplate/t',
    engine: 'Gatekeeper',
    kind: 'ConstraintTemplate',
    name: 't',
    ref,
    resourceRules: [],
    excludedRules: [],
    rules: [],
    bindings: [],
    fields: [],
    problems: [],
    supportedTools: [],
    digests: { spec: 'a', constraints: constraintsDigest, exceptions: 'none' },
  })
  const clusterWithCatalog = (context: string, catalog: Partial<PolicyCatalog>): ComparedCluster => ({
    ...createCluster(context, []),
    catalog: { sources: [], policies: [], namespaces: [], ...catalog },
  })
  expect(
    getFirstRowCells(
      clusterWithCatalog('a', { policies: [template('x')] }),
      clusterWithCatalog('b', { policies: [template('y')] }),
      clusterWithCatalog('c', {}),
      clusterWithCatalog('d', { sources: [{ kind: 'ConstraintTemplate', state: 'unreadable' }] }),
      clusterWithCatalog('e', { isPartial: true }),
    ),
  ).toEqual([
    ['reference'],
    ['different', 'different constraints'],
    ['absent'],
    ['unreadable'],
    ['notInSnapshot'],
  ])
})

it('sets hasParameters for a policy with a paramKind', () => {
  const withoutParameter = policy({ name: 'a' })
  const withParameter = {
    ...policy({ name: 'b' }),
    spec: { paramKind: { apiVersion: 'v1', kind: 'ConfigMap' } },
  }
  const rows = compareClusters(
    ['one', 'two'].map(context => createCluster(context, [withoutParameter, withParameter])),
  )
  expect(rows.map(({ cells }) => cells[1]?.hasParameters)).toEqual([false, true])
})
