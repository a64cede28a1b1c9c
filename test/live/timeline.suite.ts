/** Makes changes with the real kubectl and Helm, and expects exactly one row for each. */
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, expect, it } from 'vitest'
import type { ClusterTimeline } from '#shared/ipc/index.ts'
import { startProxy } from '../cluster/harness/index.ts'
import { hasHelm, runHelm } from '../support/realistic/index.ts'
import { isSoak } from '../support/soak.ts'
import { warmCli } from '../support/warmCli.ts'
import { startGatehouse } from './runningApp.ts'
import { sharedCluster } from './sharedCluster.ts'

interface Output {
  readonly changes: readonly {
    readonly earliest: string | null
    readonly object: Readonly<Record<'apiVersion' | 'kind' | 'namespace' | 'name', string>>
    readonly manager: string | null
    readonly summary: string
    readonly related: readonly Readonly<Record<'kind' | 'name', string>>[]
  }[]
  readonly gaps: readonly Readonly<Record<'from' | 'to', string>>[]
  readonly incomplete: readonly string[]
}

const runCli = warmCli()
const home = mkdtempSync(join(tmpdir(), 'timeline-'))
const chart = join(home, 'chart')

const manifest = `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: timeline }
spec:
  matchConstraints:
    resourceRules: [{ apiGroups: [none.test], apiVersions: [v1], resources: [none], operations: [CREATE] }]
  validations: [{ expression: "true" }]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: timeline }
spec: { policyName: timeline, validationActions: [Warn] }
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: { name: timeline }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: mice.timeline.test }
spec:
  group: timeline.test
  scope: Namespaced
  names: { kind: Mouse, plural: mice }
  versions:
    - { name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db, namespace: timeline }
spec:
  selector: { matchLabels: { app: db } }
  template: { metadata: { labels: { app: db } }, spec: { containers: [{ name: db, image: "db:1" }] } }
`

const unsizedDeployment = `
apiVersion: apps/v1
kind: Deployment
metadata: { name: unsized, namespace: timeline }
spec:
  selector: { matchLabels: { app: unsized } }
  template: { metadata: { labels: { app: unsized } }, spec: { containers: [{ name: app, image: "app:1" }] } }
`

async function kubectl(command: string): Promise<void> {
  const { code, stderr } = await sharedCluster().kubectl(['-n', 'timeline', ...command.split(' ')])
  expect(code, stderr).toBe(0)
}

async function apply(text: string): Promise<void> {
  writeFileSync(join(home, 'manifest.yaml'), text)
  await kubectl(`apply -f ${join(home, 'manifest.yaml')}`)
}

const helm = (command: string): Promise<string> =>
  runHelm(sharedCluster(), ['-n', 'timeline', ...command.split(' ')])

async function readTimeline(args: readonly string[] = [], exitCode = 0): Promise<Output> {
  const env = { KUBECONFIG: sharedCluster().kubeconfig }
  const { code, stdout, stderr } = await runCli(['timeline', '-o', 'json', ...args], { home, env })
  expect(code, stderr).toBe(exitCode)
  return JSON.parse(stdout)
}

/** Times in objects are whole seconds. Waiting keeps the writes of consecutive steps apart. */
const nextSeconds = (count: number): Promise<void> => sleep(count * 1000 - (Date.now() % 1000) + 20)

afterAll(async () => {
  for (const target of [
    'crd/mice.timeline.test',
    'validatingadmissionpolicy/timeline',
    'validatingadmissionpolicybinding/timeline',
    'clusterrole/timeline',
    'namespace/timeline',
  ])
    await kubectl(`delete ${target} --wait=false --ignore-not-found`)
  await kubectl('uncordon node-2')
  await kubectl('taint node node-1 timeline-').catch(() => undefined)
  rmSync(home, { recursive: true, force: true })
})

it('lists nothing on an idle cluster, and says that it was not watching', async () => {
  const { changes, gaps, incomplete } = await readTimeline()
  expect({ changes, incomplete }).toEqual({ changes: [], incomplete: [] })
  expect(Date.parse(gaps[0]?.to ?? '') - Date.parse(gaps[0]?.from ?? '')).toBeGreaterThanOrEqual(3_599_000)
})

async function createObjects(): Promise<void> {
  mkdirSync(join(chart, 'templates'), { recursive: true })
  writeFileSync(join(chart, 'Chart.yaml'), '{ apiVersion: v2, name: app, version: 1.0.0 }')
  writeFileSync(
    join(chart, 'templates/config.yaml'),
    'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: app }\ndata: { color: "{{ .Values.color }}" }',
  )
  await kubectl('create namespace timeline')
  await apply(manifest)
  for (const name of ['web', 'api', 'worker']) await kubectl(`create deployment ${name} --image=${name}:1`)
  // Server-side apply leaves the default size without a field manager.
  await sharedCluster().apply(unsizedDeployment)
  await kubectl('create secret generic token --from-literal=key=first-secret')
  await kubectl('create clusterrole timeline --verb=get --resource=pods')
  await kubectl('create rolebinding reader --clusterrole=view --user=ada')
  await kubectl('run shell --image=shell:1')
  await helm(`install app ${chart} --set=color=red`)
  await kubectl('wait --for=condition=Established crd/mice.timeline.test')
}

async function changeObjects(): Promise<void> {
  await apply('{ "apiVersion": "timeline.test/v1", "kind": "Mouse", "metadata": { "name": "jerry" } }')
  await kubectl('set image deployment/web web=web:2')
  await kubectl('rollout restart deployment/api')
  await kubectl('scale deployment/worker --replicas=3')
  await kubectl('scale deployment/unsized --replicas=0')
  await kubectl('set image statefulset/db db=db:2')
  await kubectl('expose deployment web --port=80')
  await kubectl('label namespace timeline tier=gold')
  await kubectl('annotate pod shell note=debug')
  await kubectl('patch secret token -p {"stringData":{"key":"second-secret"}}')
  await kubectl('cordon node-2')
  await kubectl('taint node node-1 timeline=yes:PreferNoSchedule')
  await kubectl(
    'patch validatingadmissionpolicybinding timeline --type=merge -p {"spec":{"validationActions":["Deny"]}}',
  )
  await kubectl('delete rolebinding reader')
  await helm(`upgrade app ${chart} --set=color=blue`)
}

const expectedRows = [
  'Namespace/timeline kubectl-create: Created',
  'ValidatingAdmissionPolicy/timeline kubectl-client-side-apply: Created',
  'ValidatingAdmissionPolicyBinding/timeline kubectl-client-side-apply: Created',
  'ValidatingWebhookConfiguration/timeline kubectl-client-side-apply: Created',
  'CustomResourceDefinition/mice.timeline.test kubectl-client-side-apply: Created',
  'StatefulSet/db kubectl-client-side-apply: Created. Started a rollout with db:1',
  'Deployment/web kubectl-create: Created. Started a rollout with web:1',
  'Deployment/api kubectl-create: Created. Started a rollout with api:1',
  'Deployment/worker kubectl-create: Created. Started a rollout with worker:1',
  'Deployment/unsized test: Created. Started a rollout with app:1',
  'Deployment/unsized null: Scaled to 0 replicas',
  'Secret/token kubectl-create: Created',
  'ClusterRole/timeline kubectl-create: Created',
  'RoleBinding/reader kubectl-create: Created',
  'Pod/shell kubectl-run: Created',
  'HelmRelease/app helm: Installed revision 1',
  'Mouse/jerry kubectl-client-side-apply: Created',
  'Deployment/web kubectl-set: Started a rollout with web:2',
  'Deployment/api kubectl-rollout: Restarted. Started a rollout with api:1',
  'Deployment/worker kubectl: Scaled to 3 replicas',
  'StatefulSet/db kubectl-set: Started a rollout with db:2',
  'Service/web kubectl-expose: Created',
  'Namespace/timeline kubectl-label: metadata.labels.tier added',
  'Pod/shell kubectl-annotate: Updated metadata.annotations.note',
  'Secret/token kubectl-patch: Updated data.key',
  'Node/node-2 kubectl: Cordoned',
  'Node/node-1 kubectl-taint: Updated spec.taints',
  'ValidatingAdmissionPolicyBinding/timeline kubectl-patch: spec.validationActions: ["Warn"] → ["Deny"]',
  'RoleBinding/reader null: Deleted',
  'HelmRelease/app helm: Deployed revision 2',
  // While Gatehouse is closed.
  'ValidatingWebhookConfiguration/timeline null: Deleted',
  'ClusterRole/timeline kubectl-patch: rules changed',
  'CustomResourceDefinition/mice.timeline.test kubectl-patch: spec.names.shortNames added',
  'Namespace/timeline null: metadata.labels.tier removed',
  'HelmRelease/app helm: Deployed revision 3',
]

it.skipIf(!hasHelm)('lists each change once, whether Gatehouse was open or closed', async () => {
  const app = await startGatehouse({ kubeconfig: sharedCluster().kubeconfig, dataFolder: home })
  try {
    const { id: context } = await app.openContext()
    const stream = app.client.open('timeline.changes', { context, durationMs: 3_600_000, namespace: '' })
    const has = (kind: string, type: string) => (timeline: ClusterTimeline) =>
      timeline.changes.some(change => change.object.kind === kind && change.type === type)
    await stream.until(({ isLoading }) => !isLoading)
    await createObjects()
    await stream.until(has('RoleBinding', 'created'))
    await nextSeconds(2)
    await changeObjects()
    await stream.until(has('RoleBinding', 'deleted'))
  } finally {
    await app.stop()
  }
  const closedAt = Date.now()
  await nextSeconds(1)
  await kubectl('delete validatingwebhookconfiguration timeline')
  await kubectl(
    'patch clusterrole timeline --type=json -p [{"op":"add","path":"/rules/0/verbs/-","value":"list"}]',
  )
  await kubectl('patch crd mice.timeline.test --type=merge -p {"spec":{"names":{"shortNames":["mo"]}}}')
  await kubectl('label namespace timeline tier-')
  await helm('rollback app 1')

  const { changes, gaps } = await readTimeline()
  const rows = changes.map(
    ({ object, manager, summary }) => `${object.kind}/${object.name} ${manager}: ${summary}`,
  )
  expect(rows.toSorted()).toEqual(expectedRows.toSorted())
  const find = (text: string) => changes[rows.findIndex(row => row.includes(text))]
  expect(find('revision 3')).toMatchObject({
    object: { apiVersion: '' },
    related: [{ kind: 'ConfigMap', name: 'app' }],
  })
  expect(find('web:2')?.related).toMatchObject([{ kind: 'ReplicaSet' }])
  expect(find('reader null')?.earliest).toBeNull()
  expect(Date.parse(find('Configuration/timeline null')?.earliest ?? '')).toBeLessThanOrEqual(closedAt)
  expect(gaps.some(({ from, to }) => Date.parse(from) <= closedAt && Date.parse(to) > closedAt)).toBe(true)

  const inNamespace = await readTimeline(['-n', 'timeline'])
  expect(inNamespace.changes).toEqual(changes.filter(({ object }) => object.namespace === 'timeline'))
})

it('lists a recreated object as deleted, then created', async () => {
  await apply(
    '{ "apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole", "metadata": { "name": "again" } }',
  )
  await readTimeline()
  await kubectl(`replace --force -f ${join(home, 'manifest.yaml')}`)
  const rows = (await readTimeline()).changes.filter(({ object }) => object.name === 'again')
  await kubectl('delete clusterrole again')
  expect(rows[0]?.summary).toBe('Created')
  expect(rows.map(({ summary }) => summary)).toContain('Deleted')
})

it.skipIf(!hasHelm)('lists a Pod that was evicted through the Eviction API', async () => {
  await kubectl('wait --for=condition=Ready pod/shell')
  const file = join(home, 'eviction.json')
  writeFileSync(file, '{ "apiVersion": "policy/v1", "kind": "Eviction", "metadata": { "name": "shell" } }')
  await kubectl(`create --raw /api/v1/namespaces/timeline/pods/shell/eviction -f ${file}`)
  await expect
    .poll(async () => (await readTimeline()).changes.filter(({ object }) => object.name === 'shell'))
    .toMatchObject([{ summary: 'Evicted or deleted' }])
})

it('keeps and reports a damaged recording', async () => {
  await readTimeline()
  const [index = ''] = globSync(join(home, '**/timeline/*/index.json'))
  const damaged = readFileSync(index, 'utf8').slice(0, -1)
  writeFileSync(index, damaged)
  const { stderr } = await runCli(['timeline'], { home, env: { KUBECONFIG: sharedCluster().kubeconfig } })
  const backup = /^warning: .* damaged.* are in (.*)\.$/m.exec(stderr)?.[1] ?? stderr
  expect(readFileSync(join(backup, 'index.json'), 'utf8')).toBe(damaged)
})

it.for([503, 403, 404])('names the error if discovery fails with %i', async (status, { onTestFinished }) => {
  const proxy = await startProxy(sharedCluster())
  onTestFinished(() => proxy.stop())
  await proxy.addFault({ action: 'status', status, match: { path: '^/apis([?]|$)' } })
  const { incomplete } = await readTimeline(['--kubeconfig', proxy.kubeconfig], 3)
  expect(incomplete).toEqual([expect.stringMatching(/^API discovery failed\. ./)])
})

it.runIf(isSoak)('records the objects of a removed kind as deleted', async () => {
  const crd = manifest.split('---')[3]?.replaceAll('timeline.test', 'constraints.gatekeeper.sh') ?? ''
  await apply(crd.replace('Namespaced', 'Cluster'))
  await kubectl('wait --for=condition=Established crd/mice.constraints.gatekeeper.sh')
  await apply(
    '{ "apiVersion": "constraints.gatekeeper.sh/v1", "kind": "Mouse", "metadata": { "name": "rule" } }',
  )
  await readTimeline()
  await kubectl('delete crd mice.constraints.gatekeeper.sh')
  await expect
    .poll(async () =>
      (await readTimeline().catch(() => null))?.changes.find(({ object }) => object.name === 'rule'),
    )
    .toMatchObject({ summary: 'Deleted', object: { kind: 'Mouse' } })
})

it('exits with 3 and names what a restricted user cannot read', async () => {
  const { changes, incomplete } = await readTimeline(
    ['--kubeconfig', sharedCluster().userKubeconfig('viewer')],
    3,
  )
  expect(changes).toEqual([])
  expect(incomplete).toEqual([
    expect.stringMatching(/^Could not read all .* forbidden/),
    expect.stringMatching(/^Could not record/),
  ])
})
