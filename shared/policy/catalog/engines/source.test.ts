import { expect, it } from 'vitest'
import { readEngines } from '#shared/admission/engines/engine.ts'
import { enginePolicyParams } from '#shared/admission/engines/engineIds.ts'
import { buildWebhookInventory } from '#shared/admission/inventory/webhookInventory.ts'
import type { ObjectListState } from '#shared/kube/index.ts'
import { createEngineTestCluster, forbidden } from '#test/support/admission/engines.ts'
import { createSources, parseObjects } from '#test/support/findings/builders.ts'
import {
  clusterPolicy,
  constraint,
  documents,
  engineObject,
  exception,
  gatekeeperWebhook,
  kyvernoWebhook,
  template,
  validatingPolicy,
} from '#test/support/findings/engineExamples.ts'
import { getPolicyStatus, toListEntries } from '../catalog.ts'
import { computeCoverage } from '../coverage.ts'
import { buildNativeCatalog } from '../native.ts'
import type { CatalogPolicy } from '../types.ts'
import { createEngineCluster } from './problems.ts'
import { withEnginePolicies } from './source.ts'

function buildRows(
  manifests: readonly string[],
  overrides: Record<string, ObjectListState> = {},
  mayLackCrds = false,
): readonly CatalogPolicy[] {
  const yaml = documents(...manifests)
  const clusterState = createEngineTestCluster(parseObjects(yaml), overrides)
  const sources = { ...createSources(yaml), servedApis: { ...clusterState.servedApis, mayLackCrds } }
  const cluster = createEngineCluster(
    readEngines(clusterState),
    sources,
    buildWebhookInventory(sources).webhooks,
  )
  return withEnginePolicies(buildNativeCatalog(sources), cluster, []).policies
}

function describeCoverage([policy]: readonly CatalogPolicy[], name: string, labels = {}): string {
  const [result] = policy === undefined ? [] : computeCoverage(policy, { name, labels }).results
  return `${result?.state}: ${result?.reason}`
}

const gatekeeperManifests = [template(), constraint(), gatekeeperWebhook()]
const gatekeeperConfig = engineObject(
  'config.gatekeeper.sh/v1alpha1',
  'Config',
  'config',
  "spec: {match: [{excludedNamespaces: [lab], processes: ['*']}]}",
  'namespace: acme',
)
const kyvernoConfig = engineObject(
  'v1',
  'ConfigMap',
  'kyverno',
  "data: {resourceFilters: '[*/*,lab,*]'}",
  'namespace: acme',
)

it('shows a template as the policy and its constraints as bindings', () => {
  expect(buildRows(gatekeeperManifests)).toMatchObject([
    {
      id: 'ConstraintTemplate/labels',
      bindings: [{ id: 'Labels/owner', caption: 'Constraint', actions: ['Deny'] }],
      rules: [{ path: 'targets[0].rego' }],
      webhooks: ['validating/gatekeeper/0'],
    },
  ])
})

it('explains why a policy is enforced, exempt or failing in a namespace', () => {
  expect(describeCoverage(buildRows([...gatekeeperManifests, gatekeeperConfig]), 'shop')).toBe(
    'enforced: The namespace is not excluded.',
  )
  expect(describeCoverage(buildRows([...gatekeeperManifests, gatekeeperConfig]), 'lab')).toBe(
    'exempt: Excluded by lab in Gatekeeper’s Config.',
  )
  expect(describeCoverage(buildRows([validatingPolicy(), kyvernoWebhook(), kyvernoConfig]), 'lab')).toBe(
    'exempt: Excluded by lab in Kyverno’s resourceFilters.',
  )
  const webhookWithSelector = gatekeeperWebhook('namespaceSelector: {matchLabels: {checked: always}}')
  expect(describeCoverage(buildRows([template(), constraint(), webhookWithSelector]), 'shop')).toMatch(
    /^inactive: The namespaceSelector of webhook/,
  )
  expect(describeCoverage(buildRows([validatingPolicy()]), 'shop')).toMatch(/^failing: No Kyverno webhook/)
})

it.each([
  ['Config', [...gatekeeperManifests, gatekeeperConfig]],
  ['Labels', gatekeeperManifests],
  ['ConfigMap', [validatingPolicy(), kyvernoWebhook(), kyvernoConfig]],
])('reports unknown coverage if %s objects are unreadable', (kind, manifests) => {
  const rows = buildRows(manifests, { [kind]: forbidden })
  expect(describeCoverage(rows, 'shop')).toMatch(/^unknown/)
  expect(rows.map(row => getPolicyStatus(row).label)).toEqual(['Unknown'])
})

const gatekeeperOnNamespaces = (match: string): readonly string[] => [
  template(),
  constraint('warn').replace('[ConfigMap]}]', `[Namespace]}], ${match}`),
  gatekeeperWebhook(),
]
const kyvernoOnNamespaces = (resources: string, exclude = '{}'): readonly string[] => [
  clusterPolicy('failureAction: Enforce').replace(
    '[ConfigMap]}}]}',
    `[Namespace], ${resources}}}]}, exclude: ${exclude}`,
  ),
  kyvernoWebhook('/validate/fail'),
]

it.each([
  ['warned', 'warned', gatekeeperOnNamespaces('')],
  ['warned', 'warned', gatekeeperOnNamespaces('scope: Cluster')],
  ['inactive', 'inactive', gatekeeperOnNamespaces('scope: Namespaced')],
  ['warned', 'exempt', gatekeeperOnNamespaces('excludedNamespaces: [lab]')],
  ['warned', 'inactive', gatekeeperOnNamespaces('name: sh*')],
  ['warned', 'inactive', gatekeeperOnNamespaces('labelSelector: {matchLabels: {team: shop}}')],
  ['enforced', 'enforced', kyvernoOnNamespaces('')],
  ['enforced', 'inactive', kyvernoOnNamespaces('selector: {matchLabels: {team: shop}}')],
  ['enforced', 'exempt', kyvernoOnNamespaces('', '{any: [{resources: {names: [lab]}}]}')],
  ['inactive', 'inactive', kyvernoOnNamespaces('namespaceSelector: {matchLabels: {team: shop}}')],
])('reports the Namespace shop as %s and lab as %s (case %#)', (shopState, labState, manifests) => {
  const rows = buildRows(manifests.map(manifest => manifest.replaceAll('configmaps', 'namespaces')))
  const states = ['shop', 'lab'].map(name => describeCoverage(rows, name, { team: name }).split(':')[0])
  expect(states).toEqual([shopState, labState])
})

it('lists each constraint with its own action and resources', () => {
  const second = constraint('warn').replace('owner', 'team').replace('ConfigMap', 'Pod')
  expect(buildRows([...gatekeeperManifests, second]).flatMap(toListEntries)).toMatchObject([
    {
      name: 'owner (labels)',
      policy: { bindings: [{ actions: ['Deny'] }], resourceRules: [{ resources: ['configmaps'] }] },
    },
    {
      name: 'team (labels)',
      policy: { bindings: [{ actions: ['Warn'] }], resourceRules: [{ resources: ['pods'] }] },
    },
  ])
})

it('applies failureActionOverrides', () => {
  const policy = clusterPolicy(
    'failureAction: Enforce, failureActionOverrides: [{action: Audit, namespaces: [lab]}]',
  )
  const rows = buildRows([policy, kyvernoWebhook('/validate/fail')])
  expect(describeCoverage(rows, 'shop')).toMatch(/^enforced/)
  expect(describeCoverage(rows, 'lab')).toMatch(/^audited/)
})

it('counts a generated policy once, and lists exceptions', () => {
  const nativePolicy = (metadata: string) =>
    engineObject(
      'admissionregistration.k8s.io/v1',
      'ValidatingAdmissionPolicy',
      'vpol-v',
      'spec: {}',
      metadata,
    )
  const rows = buildRows([
    validatingPolicy(),
    exception(),
    nativePolicy('ownerReferences: [{kind: ValidatingPolicy, name: v}]'),
  ])
  expect(rows).toMatchObject([
    { aliases: ['validating/vpol-v'], related: [{ role: 'Exception' }, { role: 'Generated policy' }] },
  ])
  expect(buildRows([validatingPolicy(), nativePolicy('')])).toHaveLength(2)
})

it('links an expression to its rule', () => {
  const [row] = buildRows([validatingPolicy()])
  const params =
    row?.ref && enginePolicyParams({ kind: row.kind, ref: row.ref }, null, 'spec.validations[0].expression')
  expect(params).toEqual({ policy: row?.id, rule: row?.rules[0]?.path })
})

it.each([
  ['{clusterRoles: [cluster-admin]}', true],
  ['{subjects: [{kind: Group, name: ops}]}', true],
  ['{resources: {names: [roles]}}', false],
])('knows whether a Kyverno rule that excludes %s selects users', (filter, selectsUsers) => {
  const rule = `{name: a, match: {any: [{resources: {kinds: [Pod]}}]}, exclude: {any: [${filter}]}, validate: {deny: {}}}`
  const policy = engineObject('kyverno.io/v1', 'ClusterPolicy', 'a', `spec: {rules: [${rule}]}`)
  expect(buildRows([policy, kyvernoWebhook()])).toMatchObject([{ bindings: [{ selectsUsers }] }])
})
