import { expect, it } from 'vitest'
import { readEngines } from '#shared/admission/engines/engine.ts'
import { enginePolicyAddress } from '#shared/admission/engines/engineIds.ts'
import { webhookInventory } from '#shared/admission/inventory/webhookInventory.ts'
import type { Known } from '#shared/kube/index.ts'
import { clusterOf, forbidden } from '#test/support/admission/engines.ts'
import { objectsOf, sourcesOf } from '#test/support/findings/builders.ts'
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
import { listingsOf, statusOf } from '../catalog.ts'
import { coverageOf } from '../coverage.ts'
import { nativePolicies } from '../native.ts'
import type { CatalogPolicy } from '../types.ts'
import { engineCluster } from './problems.ts'
import { withEnginePolicies } from './source.ts'

function rowsOf(
  parts: readonly string[],
  known: Record<string, Known> = {},
  isPartial = false,
): readonly CatalogPolicy[] {
  const yaml = documents(...parts)
  const world = clusterOf(objectsOf(yaml), known)
  const sources = { ...sourcesOf(yaml), served: { ...world.served, isPartial } }
  const cluster = engineCluster(readEngines(world), sources, webhookInventory(sources).webhooks)
  return withEnginePolicies(nativePolicies(sources), cluster, []).policies
}

function coverage([policy]: readonly CatalogPolicy[], name: string, labels = {}): string {
  const [result] = policy === undefined ? [] : coverageOf(policy, { name, labels }).results
  return `${result?.state}: ${result?.reason}`
}

const gatekeeper = [template(), constraint(), gatekeeperWebhook()]
const config = engineObject(
  'config.gatekeeper.sh/v1alpha1',
  'Config',
  'config',
  "spec: {match: [{excludedNamespaces: [lab], processes: ['*']}]}",
  'namespace: acme',
)
const filters = engineObject(
  'v1',
  'ConfigMap',
  'kyverno',
  "data: {resourceFilters: '[*/*,lab,*]'}",
  'namespace: acme',
)

it('shows a template as the policy and its constraints as bindings', () => {
  expect(rowsOf(gatekeeper)).toMatchObject([
    {
      id: 'ConstraintTemplate/labels',
      bindings: [{ id: 'Labels/owner', role: 'Constraint', actions: ['Deny'] }],
      rules: [{ path: 'targets[0].rego' }],
      webhooks: ['validating/gatekeeper/0'],
    },
  ])
})

it('gives the reason for each exemption', () => {
  expect(coverage(rowsOf([...gatekeeper, config]), 'shop')).toBe('enforced: The namespace is not excluded.')
  expect(coverage(rowsOf([...gatekeeper, config]), 'lab')).toBe(
    'exempt: Excluded by lab in Gatekeeper’s Config.',
  )
  expect(coverage(rowsOf([validatingPolicy(), kyvernoWebhook(), filters]), 'lab')).toBe(
    'exempt: Excluded by lab in Kyverno’s resourceFilters.',
  )
  const selective = gatekeeperWebhook('namespaceSelector: {matchLabels: {checked: always}}')
  expect(coverage(rowsOf([template(), constraint(), selective]), 'shop')).toMatch(
    /^exempt: The namespaceSelector of webhook/,
  )
  expect(coverage(rowsOf([validatingPolicy()]), 'shop')).toMatch(/^failing: No Kyverno webhook/)
})

it.each([
  ['Config', [...gatekeeper, config]],
  ['Labels', gatekeeper],
  ['ConfigMap', [validatingPolicy(), kyvernoWebhook(), filters]],
])('is unknown if %s objects are unreadable', (kind, objects) => {
  const rows = rowsOf(objects, { [kind]: forbidden })
  expect(coverage(rows, 'shop')).toMatch(/^unknown/)
  expect(rows.map(row => statusOf(row).label)).toEqual(['Unknown'])
})

const onNamespaces = (match: string): readonly string[] => [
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
  ['warned warned', onNamespaces('')],
  ['warned warned', onNamespaces('scope: Cluster')],
  ['inactive inactive', onNamespaces('scope: Namespaced')],
  ['warned exempt', onNamespaces('excludedNamespaces: [lab]')],
  ['warned exempt', onNamespaces('name: sh*')],
  ['warned exempt', onNamespaces('labelSelector: {matchLabels: {team: shop}}')],
  ['enforced enforced', kyvernoOnNamespaces('')],
  ['enforced exempt', kyvernoOnNamespaces('selector: {matchLabels: {team: shop}}')],
  ['enforced exempt', kyvernoOnNamespaces('', '{any: [{resources: {names: [lab]}}]}')],
  ['exempt exempt', kyvernoOnNamespaces('namespaceSelector: {matchLabels: {team: shop}}')],
])('covers Namespace objects, case %#: %s', (expected, objects) => {
  const rows = rowsOf(objects.map(each => each.replaceAll('configmaps', 'namespaces')))
  expect(['shop', 'lab'].map(team => coverage(rows, team, { team }).split(':')[0]).join(' ')).toBe(expected)
})

it('lists each constraint with its own action and resources', () => {
  const other = constraint('warn').replace('owner', 'team').replace('ConfigMap', 'Pod')
  expect(rowsOf([...gatekeeper, other]).flatMap(listingsOf)).toMatchObject([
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
  const rows = rowsOf([policy, kyvernoWebhook('/validate/fail')])
  expect(coverage(rows, 'shop')).toMatch(/^enforced/)
  expect(coverage(rows, 'lab')).toMatch(/^audited/)
})

it('counts a generated policy once, and lists exceptions', () => {
  const native = (metadata: string) =>
    engineObject(
      'admissionregistration.k8s.io/v1',
      'ValidatingAdmissionPolicy',
      'vpol-v',
      'spec: {}',
      metadata,
    )
  const rows = rowsOf([
    validatingPolicy(),
    exception(),
    native('ownerReferences: [{kind: ValidatingPolicy, name: v}]'),
  ])
  expect(rows).toMatchObject([
    { aliases: ['validating/vpol-v'], related: [{ role: 'Exception' }, { role: 'Generated policy' }] },
  ])
  expect(rowsOf([validatingPolicy(), native('')])).toHaveLength(2)
})

it('has a rule for the address of each expression', () => {
  const [row] = rowsOf([validatingPolicy()])
  const address =
    row?.ref && enginePolicyAddress({ kind: row.kind, ref: row.ref }, null, 'spec.validations[0].expression')
  expect(address).toEqual({ policy: row?.id, rule: row?.rules[0]?.path })
})

it('does not compare exceptions that a snapshot may lack', () => {
  expect(rowsOf([validatingPolicy()])[0]?.digests?.exceptions).toBe('none')
  expect(rowsOf([validatingPolicy()], {}, true)[0]?.digests?.exceptions).toBe('')
})

it('changes only the digest of the part that differs', () => {
  const [one, other] = [constraint(), constraint('warn')].map(each => rowsOf([template(), each])[0]?.digests)
  expect(one?.spec).toBe(other?.spec)
  expect(one?.constraints).not.toBe(other?.constraints)
})
