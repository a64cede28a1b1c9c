import { expect, it } from 'vitest'
import { unknownSchema, withValue } from '#shared/diff/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { describeRevert } from './describeRevert.ts'
import { locateSources, type Manager } from './manager.ts'
import { type ManagedChange, predictRevert } from './predictRevert.ts'

const owns = (manager: string, key: string) => ({
  manager,
  operation: 'Apply',
  fieldsV1: { 'f:data': { [`f:${key}`]: {} } },
})
const managedFields = [
  ...['kustomize', 'helm', 'argocd'].map(tool => owns(`${tool}-controller`, 'declared')),
  owns('gatehouse', 'edited'),
]
const configMap = (metadata: object = {}) =>
  ({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'web', namespace: 'shop', managedFields, ...metadata },
    data: { declared: 'a', edited: 'a' },
  }) as KubeObject
const annotated = (key: string, value: string) => configMap({ annotations: { [key]: value } })
const edit = (key: string, before = configMap(), fieldManager = 'gatehouse'): ManagedChange => ({
  before,
  after: withValue(before, ['data', key], 'b') as KubeObject,
  fieldManager,
  schema: unknownSchema,
})
const manager =
  (kind: Manager['kind']) =>
  (spec: object = {}, status: object = {}): Manager => ({
    tool: kind === 'Application' ? 'Argo CD' : 'Flux',
    kind,
    namespace: 'cd',
    name: 'apps',
    object: { apiVersion: 'v1', kind, metadata: { name: 'apps', namespace: 'cd' }, spec, status },
  })
const [flux, helm, argo] = [manager('Kustomization'), manager('HelmRelease'), manager('Application')]
const notReady = (reason: string) => ({ conditions: [{ type: 'Ready', status: 'False', reason }] })
const ssa = (value: string) => annotated('kustomize.toolkit.fluxcd.io/ssa', value)
const healing = (rule: object = {}, syncOptions: string[] = [], status = {}) =>
  argo(
    {
      syncPolicy: { automated: { selfHeal: true }, syncOptions },
      ignoreDifferences: [{ kind: '*', ...rule }],
    },
    status,
  )
const declared = edit('declared')
const paths = ['/data/declared']
const drift = (ignore: object[] = []) => helm({ driftDetection: { mode: 'enabled', ignore } })
const clientSide = configMap({
  managedFields: [],
  annotations: { 'kubectl.kubernetes.io/last-applied-configuration': '{"data":{"declared":"a"}}' },
})

it.each<[string, ManagedChange, Manager, string | null]>([
  ['a declared field', declared, flux(), 'interval'],
  ['a new field', edit('new'), flux(), 'undeclared'],
  ['a field that was edited before', edit('edited'), flux(), 'interval?'],
  ['no managedFields', edit('declared', configMap({ managedFields: [] })), flux(), 'interval?'],
  ['a field that kubectl adds', edit('new', configMap(), 'kubectl-edit'), flux(), 'interval'],
  ['kubectl with ssa: Merge', edit('new', ssa('Merge'), 'kubectl'), flux(), 'undeclared'],
  ['the write of the tool', edit('declared', configMap(), 'kustomize-controller'), flux(), null],
  [
    'a reconcile request',
    { ...declared, after: annotated('reconcile.fluxcd.io/requestedAt', '1') },
    flux(),
    null,
  ],
  ['suspension', declared, flux({ suspend: true }), 'resumed'],
  ['a failed build', declared, flux({}, notReady('BuildFailed')), 'recovered'],
  ['a failed health check', declared, flux({}, notReady('HealthCheckFailed')), 'interval'],
  ['ssa: Ignore', edit('declared', ssa('Ignore')), flux(), 'optedOut'],
  ['ssa: IfNotPresent', edit('declared', ssa('IfNotPresent')), flux(), 'optedOut'],
  [
    'adding IfNotPresent',
    { ...edit('declared', ssa('IfNotPresent')), before: configMap() },
    flux(),
    'interval',
  ],
  [
    'reconcile: disabled',
    edit('declared', annotated('kustomize.toolkit.fluxcd.io/reconcile', 'disabled')),
    flux(),
    'optedOut',
  ],
  ['spec.ignore', declared, flux({ ignore: [{ paths, target: { name: 'w.*' } }] }), 'ignored'],
  ['spec.ignore for others', declared, flux({ ignore: [{ paths, target: { name: 'w' } }] }), 'interval'],
  ['a deletion', { ...declared, before: ssa('IfNotPresent'), after: null }, flux(), 'interval'],
  [
    'copied labels',
    declared,
    flux({}, { inventory: { entries: [{ id: 'lab_web__ConfigMap' }] } }),
    'notInSource',
  ],
  ['a missing manager', declared, { ...flux(), object: null }, 'notFound'],
  ['a forbidden manager', declared, { ...flux(), object: null, isUnreadable: true }, 'unreadable'],
  ['drift warnings', declared, helm({ driftDetection: { mode: 'warn' } }), 'nextUpgrade'],
  ['drift detection', declared, drift(), 'interval'],
  ['ignored drift', declared, drift([{ paths: [''] }]), 'nextUpgrade'],
  [
    'driftDetection: disabled',
    edit('declared', annotated('helm.toolkit.fluxcd.io/driftDetection', 'disabled')),
    drift(),
    'nextUpgrade',
  ],
  ['self-heal', declared, healing(), 'promptly'],
  ['a failed sync', declared, healing({}, [], { operationState: { phase: 'Failed' } }), 'recovered'],
  [
    'disabled automation',
    declared,
    argo({ syncPolicy: { automated: { selfHeal: true, enabled: false } } }),
    'nextSync',
  ],
  ['a last-applied field', edit('declared', clientSide), healing(), 'promptly'],
  ['a field outside last-applied', edit('edited', clientSide), healing(), 'undeclared'],
  ['Replace=true', edit('new'), healing({}, ['Replace=true']), 'nextSync'],
  ['ignoreDifferences', declared, healing({ jsonPointers: paths }), 'nextSync'],
  ['a rule for another group', declared, healing({ group: 'apps', jsonPointers: paths }), 'promptly'],
  [
    'RespectIgnoreDifferences',
    declared,
    healing({ jsonPointers: paths }, ['RespectIgnoreDifferences=true']),
    'ignored',
  ],
  ['a trusted field manager', declared, healing({ managedFieldsManagers: ['gatehouse'] }), 'nextSync'],
  ['a jq path', declared, healing({ jqPathExpressions: ['.data["declared"]'] }), 'nextSync'],
  ['a jq filter', declared, healing({ jqPathExpressions: ['.data[] | select(. == "b")'] }), 'jqExpression'],
  ['a jq filter elsewhere', declared, healing({ jqPathExpressions: ['.spec[] | select(.a)'] }), 'promptly'],
])('predicts the outcome for %s', (_name, change, owner, expected) => {
  const revert = predictRevert(change, owner)
  expect(
    revert?.outcome === 'reverted'
      ? `${revert.when}${revert.isCertain ? '' : '?'}`
      : (revert?.reason ?? null),
  ).toBe(expected)
})

it('names the part of a change that stays', () => {
  const owner = flux({
    interval: '10m0s',
    path: './apps',
    sourceRef: { kind: 'GitRepository', name: 'config' },
  })
  const revert = predictRevert({ ...edit('new', declared.after as KubeObject), before: configMap() }, owner)
  expect(revert && describeRevert(revert, owner)).toBe(
    'Managed by Flux Kustomization cd/apps. The change to data.declared will be reverted within about 10m. The change to data.new stays. Edit ./apps in GitRepository cd/config instead.',
  )
})

it.each([
  'https://me:hunter2@git.invalid/a',
  'https://hunter2@git.invalid/a',
  'https://git.invalid/a?token=hunter2',
])('omits the credentials in %s', repoURL => {
  const [source] = locateSources(argo({ source: { repoURL } }))
  expect(source?.repository).toContain('git.invalid/a')
  expect(source?.repository).not.toContain('hunter2')
})
