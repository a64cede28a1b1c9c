import { describe, expect, it } from 'vitest'
import type { KubeObject, ObjectListState } from '#shared/kube/index.ts'
import { type Options, toColumn, toMatrix } from '#test/support/driftColumns.ts'
import { applyEdits, create, createFamilies, type Edits } from '#test/support/driftFamilies.ts'
import { formatDrift } from './export.ts'
import { getSides } from './matrix.ts'
import { createUnknownProfile } from './profile.ts'
import { describeCell, summarizeDrift } from './table.ts'

const [native, , kyverno, gatekeeper] = createFamilies('x', '', 'Limit').map(({ objects }) => objects) as [
  Edits,
  Edits,
  Edits,
  Edits,
]
const forbidden: ObjectListState = { state: 'unreadable', error: { kind: 'denied', message: 'Forbidden.' } }
const namespace = (name: string, labels = {}) => create('v1', 'Namespace', name, {}, { labels })

function compare(reference: Edits, edits: Edits, options?: Options): readonly string[] {
  const { items } = toMatrix(
    toColumn('staging', reference),
    toColumn('prod', applyEdits(reference, edits), options),
  )
  return items
    .filter(({ versions }) => !versions)
    .map(({ object, cells }) => `${object.name}: ${cells.map(describeCell)}`)
}

describe('unreadable objects', () => {
  it.each([
    ['ValidatingAdmissionPolicy', native, 'x-native'],
    ['ValidatingAdmissionPolicyBinding', native, 'x-native'],
    ['ConfigMap', native, 'x-native'],
    ['Namespace', native, 'x-native'],
    ['PolicyException', kyverno, 'x-kyverno'],
    ['Deployment', kyverno, 'x-kyverno'],
    ['Limit', gatekeeper, 'x-gatekeeper'],
    ['Config', gatekeeper, 'x-gatekeeper'],
    ['ValidatingWebhookConfiguration', gatekeeper, 'x-gatekeeper'],
  ])('make a policy unknown if %s is forbidden', (kind, objects, name) => {
    expect(compare(objects, {}, { lists: { [kind]: forbidden } })).toEqual([`${name}: Unknown: Forbidden.`])
  })

  it('does not report an engine as missing if its discovery failed', () => {
    const edits = { policy: undefined, exception: undefined }
    expect(compare(kyverno, edits, { failedGroups: ['kyverno.io'] })).toEqual([
      'x-kyverno: Unknown: API discovery failed for kyverno.io.',
    ])
  })

  it('does not trust a stale list', () => {
    const stale: ObjectListState = { state: 'known', items: [native.policy as KubeObject], staleSince: 1 }
    expect(compare(native, {}, { lists: { ValidatingAdmissionPolicy: stale } })[0]).toMatch(
      /Unknown: .* out of date/,
    )
  })

  it('reports a known difference together with what is unknown', () => {
    expect(
      compare(native, { 'binding spec validationActions': ['Warn'] }, { lists: { ConfigMap: forbidden } }),
    ).toEqual(['x-native: Warn here, Audit+Deny in staging; Not fully compared: Forbidden.'])
  })

  it('has no good verdict if neither cluster can be read', () => {
    const column = { ...toColumn('staging', {}), profile: createUnknownProfile('Connection refused.') }
    expect(summarizeDrift(toMatrix(column, column)).tone).toBe('unknown')
  })
})

describe('effect', () => {
  it('ignores the coverage of namespaces that only one cluster has', () => {
    expect(compare(native, { other: namespace('other', { team: 'x-native' }) })).toEqual([])
  })

  it('compares a parameter in each namespace that the binding covers', () => {
    const parameter = (name: string) =>
      create('v1', 'ConfigMap', 'x-native', { data: { max: '1' } }, { namespace: name })
    const objects = applyEdits(native, {
      'binding spec paramRef namespace': undefined,
      parameter: parameter('x-native'),
    })
    expect(compare(objects, { other: parameter('uncovered') })).toEqual([])
    expect(compare(objects, { parameter: undefined })).toEqual([
      'x-native: lacks parameter x-native/x-native',
    ])
  })

  it('compares the labels of a parameter if the policy reads them', () => {
    const objects = applyEdits(native, {
      'policy spec validations 0 expression': 'has(params.metadata.labels.on)',
    })
    expect(compare(objects, { 'parameter metadata labels': { on: 'yes' } })).toHaveLength(1)
  })

  it('keeps the order of Kyverno mutations', () => {
    const rules = ['a', 'b'].map(name => ({ name, mutate: { patchStrategicMerge: { name } } }))
    const objects = applyEdits(kyverno, { 'policy spec rules': rules })
    expect(compare(objects, { 'policy spec rules': rules.toReversed() })).toEqual([
      'x-kyverno: different order of rules',
    ])
  })

  it('reports an exception that Kyverno’s flags disable', () => {
    const containers = [{ name: 'kyverno', args: ['--enablePolicyException=true'] }]
    const deployment = create(
      'apps/v1',
      'Deployment',
      'kyverno',
      { spec: { template: { spec: { containers } } } },
      { namespace: 'kyverno' },
    )
    expect(
      compare({ ...kyverno, deployment }, { 'deployment spec template spec containers 0 args': [] }),
    ).toEqual(['x-kyverno: lacks exception default/x-kyverno'])
  })

  it('names Gatekeeper’s Config if it exempts a namespace', () => {
    const config = create(
      'config.gatekeeper.sh/v1alpha1',
      'Config',
      'config',
      { spec: {} },
      { namespace: 'gatekeeper-system' },
    )
    const objects = { ...gatekeeper, config, shop: namespace('shop') }
    const changed = applyEdits(objects, {
      'config spec match': [{ excludedNamespaces: ['shop'], processes: ['*'] }],
    })
    const columns = [toColumn('staging', objects), toColumn('prod', changed)] as const
    const row = toMatrix(...columns).items.find(({ object }) => object.kind === 'ConstraintTemplate')
    expect(row?.cells.map(describeCell)).toEqual(['namespace shop: exempt here, Deny in staging'])
    expect(getSides(row?.id ?? '', ...columns)).toMatchObject([
      { reference: { kind: 'Config', spec: {} }, object: { spec: { match: [{}] } } },
    ])
  })

  it('reports a policy that no webhook runs', () => {
    const webhooks = [{ name: 'validation.gatekeeper.sh' }]
    const configuration = create(
      'admissionregistration.k8s.io/v1',
      'ValidatingWebhookConfiguration',
      'gatekeeper',
      { webhooks },
    )
    const objects = applyEdits(
      { ...gatekeeper, configuration },
      { 'template metadata creationTimestamp': '2026-01-01T00:00:00Z' },
    )
    expect(compare(objects, { configuration: undefined })).toEqual([
      'x-gatekeeper: no webhook runs it here',
      'gatekeeper: Missing',
    ])
  })

  it('says what an extra role or binding grants', () => {
    const rbac = 'rbac.authorization.k8s.io/v1'
    const view = create(rbac, 'ClusterRole', 'view', {
      aggregationRule: { clusterRoleSelectors: [{ matchLabels: { view: 'true' } }] },
    })
    const role = create(rbac, 'ClusterRole', 'all', {}, { labels: { view: 'true' } })
    const binding = create(rbac, 'ClusterRoleBinding', 'ops', {
      roleRef: { name: 'cluster-admin' },
      subjects: [{ kind: 'Group', name: 'ops' }],
    })
    expect(compare({ view }, { role, binding })).toEqual([
      'all: Not in staging (aggregated into view)',
      'ops: Not in staging (binds Group ops to cluster-admin)',
    ])
  })

  it('compares default roles within a release, and cannot judge them across releases without managedFields', () => {
    const labels = { 'kubernetes.io/bootstrapping': 'rbac-defaults' }
    const rules = [{ apiGroups: [''], resources: ['pods'], verbs: ['get'] }]
    const objects = {
      role: create('rbac.authorization.k8s.io/v1', 'ClusterRole', 'system:node', { rules }, { labels }),
    }
    const edits = { 'role rules 0 verbs': ['get', 'delete'] }
    expect(compare(objects, edits)).toEqual(['system:node: also allows delete pods'])
    expect(compare(objects, edits, { serverVersion: 'dump' })[0]).toMatch(/Unknown: .*--show-managed-fields/)
  })
})

describe('expected differences', () => {
  const withMax = (max: string, edits: Edits = {}) =>
    applyEdits(native, { 'parameter data max': max, ...edits })
  const fingerprint = toMatrix(toColumn('staging', withMax('1')), toColumn('prod', withMax('2'))).items[0]
    ?.cells[0]?.fingerprint
  const getTone = (reference: Edits, other: Edits) =>
    summarizeDrift(
      toMatrix(toColumn('staging', reference), toColumn('prod', other, { expected: [fingerprint ?? ''] })),
    ).tone

  it('stay expected after the same update to both clusters', () => {
    const update = { 'parameter data min': '0', 'policy spec failurePolicy': 'Ignore' }
    expect(getTone(withMax('1', update), withMax('2', update))).toBe('good')
  })

  it('are drift again once the difference changes', () => {
    expect(getTone(withMax('1'), withMax('3'))).toBe('warning')
    expect(getTone(withMax('1'), withMax('2', { 'binding spec validationActions': ['Warn'] }))).toBe(
      'warning',
    )
  })
})

it('keeps cluster content as text in exports, and lists what could not be read', () => {
  const role = create('rbac.authorization.k8s.io/v1', 'ClusterRole', '=1+1|<img>[a](b)')
  const matrix = toMatrix(
    toColumn('staging', { role }),
    toColumn('prod', {}, { lists: { Namespace: forbidden } }),
  )
  const names = new Map(['staging', 'prod'].map(name => [name, name]))
  expect(formatDrift(matrix, names, 'csv', 0).split('\r\n')).toEqual([
    'Category,Kind,Namespace,Name,prod',
    `Cluster RBAC,ClusterRole,,"'=1+1|<img>[a](b)",Missing`,
    'Incomplete,,,prod: Forbidden.,Unknown',
    '',
  ])
  const markdown = formatDrift(matrix, names, 'markdown', 0)
  expect(markdown).toContain('- prod: Forbidden.')
  expect(markdown).not.toMatch(/<img>|\[a\]|1\|/)
})

it('names the cluster and the kind that did not finish loading', () => {
  const stalled = toColumn('prod', native, { lists: { ClusterRole: { state: 'loading' } } })
  const markdown = formatDrift(toMatrix(toColumn('staging', native), stalled), new Map(), 'markdown', 0)
  expect(markdown).toContain('Incomplete: timed out loading ClusterRole from prod.')
  expect(markdown).toContain('- prod: Timed out loading ClusterRole.')
})

describe('webhook order', () => {
  const webhooks = ['a', 'b'].map(name => ({ name, admissionReviewVersions: ['v1', 'v1beta1', 'v9'] }))
  const configuration = (phase: string): Edits => ({
    hooks: create('admissionregistration.k8s.io/v1', `${phase}WebhookConfiguration`, 'hooks', { webhooks }),
  })

  it.each([
    ['Mutating', ['hooks: different order of webhooks']],
    ['Validating', []],
  ])('of %s webhooks gives %j', (phase, expected) => {
    expect(compare(configuration(phase), { 'hooks webhooks': webhooks.toReversed() })).toEqual(expected)
  })

  it.each([
    [['v1beta1', 'v1', 'v9'], ['hooks: a: AdmissionReview v1beta1 here, v1 in staging']],
    [['v9', 'v1', 'v1beta1'], []],
  ])('with the review versions %j gives %j', (versions, expected) => {
    expect(
      compare(configuration('Validating'), { 'hooks webhooks 0 admissionReviewVersions': versions }),
    ).toEqual(expected)
  })
})

describe('data that policies read', () => {
  it('includes SyncSets', () => {
    const gvks = ['Pod', 'Service'].map(kind => ({ version: 'v1', kind }))
    const objects = {
      ...gatekeeper,
      sync: create('syncset.gatekeeper.sh/v1alpha1', 'SyncSet', 'core', { spec: { gvks } }),
    }
    expect(compare(objects, { sync: undefined })).toEqual(['core: Missing'])
    expect(compare(objects, { 'sync spec gvks': gvks.toReversed() })).toEqual([])
    expect(compare(objects, {}, { lists: { SyncSet: forbidden } })).toEqual(['core: Unknown: Forbidden.'])
  })

  const context = [
    { name: 'cfg', configMap: { name: 'release', namespace: 'default' } },
    { name: 'alias', variable: { jmesPath: 'cfg' } },
  ]
  const classicPolicy = (key: string): object =>
    create('kyverno.io/v1', 'ClusterPolicy', 'freeze', {
      spec: { rules: [{ name: 'freeze', context, validate: { deny: { conditions: [{ key }] } } }] },
    })
  const lookup = `resource.get('v1', "configmaps", 'default', 'release')`
  const celPolicy = (expression: string): object =>
    create('policies.kyverno.io/v1', 'ValidatingPolicy', 'freeze', {
      spec: { variables: [{ name: 'cfg', expression: lookup }], validations: [{ expression }] },
    })

  it.each([
    ['{{ cfg.metadata.labels.state }}', true, classicPolicy],
    ['{{ alias.metadata.labels.state }}', true, classicPolicy],
    ['{{ cfg.data.state }} {{ request.object.metadata.name }}', false, classicPolicy],
    [`has(${lookup}.metadata.labels.state)`, true, celPolicy],
    ['has(variables.cfg.metadata.labels.state)', true, celPolicy],
    ['variables.cfg.data.state == object.metadata.name', false, celPolicy],
  ])('for %s includes the labels of the ConfigMap: %s', (expression, isCompared, toPolicy) => {
    const release = create(
      'v1',
      'ConfigMap',
      'release',
      {},
      { namespace: 'default', labels: { state: 'open' } },
    )
    expect(
      compare({ policy: toPolicy(expression), release }, { 'release metadata labels state': 'closed' }),
    ).toEqual(isCompared ? ['freeze: parameter default/release: state closed here, open in staging'] : [])
  })
})
