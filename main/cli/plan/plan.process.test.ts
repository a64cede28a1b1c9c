import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { stringify } from 'yaml'
import type { KubeObject } from '#shared/kube/index.ts'
import { setField } from '#shared/policy/rollout/objects.ts'
import type { CliResult } from '#test/support/cli.ts'
import {
  adapter,
  apiService,
  deployment,
  object,
  rule,
  validatingConfiguration,
  webhook,
} from '#test/support/platform/objects.ts'
import { listSarifResults } from '#test/support/sarif.ts'
import { gadget, gadgetCrd, gadgetFields, toManifest } from '#test/support/upgradeObjects.ts'
import { warmCli } from '#test/support/warmCli.ts'

const runCli = warmCli()
const home = mkdtempSync(join(tmpdir(), 'gatehouse-plan-'))
const complete = '--snapshot cluster.yaml --assume-complete'
const settings = object('v1', 'ConfigMap', 'default/settings', { data: { color: 'red', size: '1' } })
const env = [{ name: 'COLOR', valueFrom: { configMapKeyRef: { name: 'settings', key: 'color' } } }]
const web = deployment('default/web', { env })
const relabeledWeb = deployment('default/web', { env }, { app: 'other' })
const service = adapter.service.metadata
const conversion = {
  strategy: 'Webhook',
  webhook: { conversionReviewVersions: ['v1'], clientConfig: { service } },
}
const widgetCrd = {
  ...gadgetCrd({ spec: { conversion, names: { kind: 'Widget', plural: 'widgets' } } }),
  metadata: { name: 'widgets.upgrade.example.com' },
}
const allowPort = (port: number): KubeObject =>
  object('networking.k8s.io/v1', 'NetworkPolicy', 'monitoring/ingress', {
    spec: { podSelector: {}, ingress: [{ ports: [{ port }] }] },
  })
const crdWithoutColor = gadgetCrd({ fields: { size: gadgetFields.size } })

function withLastApplied(item: KubeObject): KubeObject {
  const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(item) }
  return { ...item, metadata: { ...item.metadata, annotations } }
}

beforeAll(() => {
  const capacity = { cpu: '4', memory: '8Gi', pods: '110' }
  const objects = [
    ...['default', 'monitoring'].flatMap(name => [
      object('v1', 'Namespace', name),
      object('v1', 'ServiceAccount', `${name}/default`),
    ]),
    object('v1', 'Node', 'a', {
      status: { allocatable: capacity, conditions: [{ type: 'Ready', status: 'True' }] },
    }),
    ...[settings, web, adapter.deployment, adapter.service, gadgetCrd(), gadget('a', { color: 'red' })].map(
      withLastApplied,
    ),
    object('v1', 'ConfigMap', 'default/unmanaged', { data: { a: '1' } }),
    validatingConfiguration('guard', webhook('guard.example.com', service, rule('batch', 'jobs'))),
    apiService,
    widgetCrd,
  ]
  writeFileSync(join(home, 'cluster.yaml'), toManifest(...objects))
})
afterAll(() => rmSync(home, { recursive: true, force: true }))

function run(command: string, ...objects: readonly object[]): Promise<CliResult> {
  writeFileSync(
    join(home, 'change.yaml'),
    objects.map(item => stringify(item, { aliasDuplicateObjects: false })).join('---\n'),
  )
  const args = [...command.split(' ').filter(Boolean), ...(objects.length > 0 ? ['-f', 'change.yaml'] : [])]
  return runCli(args, { home, cwd: home })
}

async function plan(flags: string, ...objects: readonly object[]): Promise<object> {
  const { code, stdout, stderr } = await run(`plan ${complete} -o json ${flags}`, ...objects)
  expect(stdout, stderr).not.toBe('')
  return { code, ...JSON.parse(stdout) }
}

it.each([
  ['', 'Specify a change'],
  ['--delete web', 'KIND/NAME'],
  ['--delete nope/web', 'no resource type'],
  ['--delete service/nope', 'Service default/nope not found'],
  ['--drain nope', 'Node nope not found'],
  ['-f nope.yaml', 'nope.yaml'],
])('exits with 2 for "plan %s"', async (flags, message) => {
  expect(await run(`plan ${complete} ${flags}`)).toMatchObject({
    code: 2,
    stdout: '',
    stderr: expect.stringContaining(message),
  })
})

it.each<[string, string, object[]]>([
  ['an unchanged manifest', '', [settings, web, gadgetCrd()]],
  ['a ConfigMap that is deleted with its consumer', '--delete cm/settings --delete deploy/web', []],
  ['a ConfigMap that the new template does not use', '--delete cm/settings', [deployment('default/web')]],
  ['an immutable field of a recreated object', '--delete deploy/web', [relabeledWeb]],
  ['a workload in a new Namespace', '', [deployment('new/web'), object('v1', 'Namespace', 'new')]],
  ['a policy that allows the port of the Pods', '', [allowPort(8443)]],
  [
    'a port that moves with its policy',
    '',
    [
      allowPort(9443),
      deployment(`monitoring/${service.name}`, { ports: [{ name: 'https', containerPort: 9443 }] }),
    ],
  ],
  ['a CRD field whose only user is deleted', '--delete gadget/a', [crdWithoutColor]],
  ['a CRD field whose only user is migrated', '', [crdWithoutColor, gadget('a', { size: 1 })]],
])('reports nothing for %s', async (_title, flags, objects) => {
  expect(await plan(flags, ...objects)).toMatchObject({ code: 0, breaks: [], rejections: [], incomplete: [] })
})

it.each<[string, object]>([
  ['immutable', relabeledWeb],
  ['unknown field "dta"', { ...settings, data: {}, dta: {} }],
  ['less than or equal to 10', gadget('b', { size: 11 })],
  ['does not serve', object('example.com/v1', 'Nope', 'default/a')],
])('leaves out an object that is rejected with "%s"', async (reason, manifest) => {
  expect(await plan('', manifest)).toMatchObject({
    code: 1,
    breaks: [],
    rejections: [{ object: { name: expect.stringMatching(/./) }, reason: expect.stringContaining(reason) }],
  })
})

it.each<[string, string, object[]]>([
  ['an object that a partial snapshot lacks', '--delete cm/nope', []],
  ['a kind that a partial snapshot lacks', '', [object('example.com/v1', 'Nope', 'a')]],
  ['an omitted field with an unknown manager', '--assume-complete', [object('v1', 'ConfigMap', 'unmanaged')]],
])('exits with 3 for %s', async (_title, flags, objects) => {
  expect(await run(`plan --snapshot cluster.yaml ${flags}`, ...objects)).toMatchObject({
    code: 3,
    stdout: expect.stringContaining('(incomplete)'),
  })
})

it('removes a key that the manifest drops, and locates the break at its parent', async () => {
  const manifest = setField(settings, ['data', 'color'], undefined)
  expect(await plan('', manifest)).toMatchObject({
    code: 1,
    breaks: [{ when: 'later', affects: [{ name: 'web' }] }],
  })
  const { stdout } = await run(`plan ${complete} -o sarif`, manifest)
  expect(listSarifResults(stdout)[0]).toMatch(/^error \S+ change.yaml:6$/)
})

it('names each caller that a NetworkPolicy cuts off', async () => {
  const names = ['guard', widgetCrd.metadata.name, apiService.metadata.name]
  expect(await plan('', allowPort(443))).toMatchObject({
    code: 1,
    breaks: names.map(name => ({ when: 'now', cause: { kind: 'NetworkPolicy' }, affects: [{ name }] })),
  })
})

it.each([
  ['losesData', crdWithoutColor, 'Gadget'],
  ['cannotRecreate', gadgetCrd({ fields: { color: { type: 'string', enum: ['blue'] } } }), 'Gadget'],
  ['versionUnserved', gadgetCrd({ unserved: 'v1beta1' }), 'CustomResourceDefinition'],
])('reports a CRD change as %s', async (code, crd, kind) => {
  expect(await plan('', crd)).toMatchObject({ code: 1, breaks: [{ code, affects: [{ kind }] }] })
})

it('lists new permissions under weakens, and exits with 0', async () => {
  const rbac = 'rbac.authorization.k8s.io/v1'
  const role = object(rbac, 'Role', 'default/reader', {
    rules: [{ apiGroups: [''], resources: ['pods'], verbs: ['get'] }],
  })
  const binding = object(rbac, 'RoleBinding', 'default/reader', {
    roleRef: { kind: 'Role', name: 'reader' },
    subjects: [{ kind: 'User', name: 'ann' }],
  })
  expect(await plan('', role, binding)).toMatchObject({
    code: 0,
    weakens: [{ object: { name: 'reader' }, reason: expect.stringContaining('ann') }],
  })
})

it.each([
  ['plan', 1, 'stdout', true],
  ['diff', 1, 'stderr', true],
  ['apply --yes', 0, 'stderr', true],
  ['apply --yes --no-forecast', 0, 'stderr', false],
] as const)(
  '%s exits with %d for a misspelled selector in the sample cluster',
  async (command, code, stream, isShown) => {
    const result = await run(
      `${command} --force-conflicts`,
      object('v1', 'Service', 'shop/cart', { spec: { selector: { app: 'crat' } } }),
    )
    expect([result.code, result[stream].includes('Breaks now: ')], result.stderr).toEqual([code, isShown])
  },
)
