/** Alternates writes from Gatehouse, kubectl and Helm on the same objects. */

import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdir, writeFile } from 'node:fs/promises'
import { createServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { Operation, Plan, Run } from '#shared/ipc/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import { type Cluster, startCluster } from '../cluster/harness/index.ts'
import { builtCli, isolatedEnv } from '../support/cli.ts'
import { TestCa } from '../support/session/index.ts'
import { findTool } from '../support/tools.ts'
import { warmCli } from '../support/warmCli.ts'
import { testManagedObjects } from './gitops/reviews.ts'
import { serverSideApply, startWriteHarness, type WriteHarness } from './writesEngine.ts'

const runCli = warmCli()
const lastAppliedAnnotation = 'kubectl.kubernetes.io/last-applied-configuration'
const { signal } = new AbortController()
let cluster: Cluster
let app: WriteHarness
let objectCount = 0

beforeAll(async () => {
  cluster = await startCluster()
  app = await startWriteHarness(cluster.kubeconfig)
})
afterAll(async () => {
  await app?.stop()
  await cluster?.stop()
})

const base64 = (value: string) => Buffer.from(value).toString('base64')
const newRef = (resource = 'configmaps', group = ''): ObjectRef => ({
  resource: { group, version: 'v1', resource },
  namespace: 'default',
  name: `o${++objectCount}`,
})
const manifest = (kind: string, { name, resource }: ObjectRef, fields: object, metadata = {}) =>
  JSON.stringify({
    apiVersion: resource.group ? `${resource.group}/v1` : 'v1',
    kind,
    metadata: { name, ...metadata },
    ...fields,
  })
const configMap = (ref: ObjectRef, data: object, metadata = {}) =>
  manifest('ConfigMap', ref, { data }, metadata)
const deployment = (ref: ObjectRef, container: object) =>
  manifest('Deployment', ref, {
    spec: {
      replicas: 0,
      selector: { matchLabels: { app: ref.name } },
      template: {
        metadata: { labels: { app: ref.name } },
        spec: { containers: [{ name: 'app', image: 'app:1', ...container }] },
      },
    },
  })
const getData = async (ref: ObjectRef) => (await app.get(ref)).data
const warningsOf = ({ consequences }: Plan) => consequences.map(item => item.text).join('\n')

async function kubectl(command: string, input?: string) {
  const args = command.split(' ')
  const result = await (input === undefined
    ? cluster.kubectl(args)
    : cluster.kubectl([...args, '-f', '-'], { input }))
  expect(result.code, result.stderr + result.stdout).toBe(0)
  return result
}
const gatehouse = (command: string, input: string, kubeconfig = cluster.kubeconfig) =>
  runCli([...command.split(' '), '-f', '-', '--kubeconfig', kubeconfig], { home: app.home, input })

async function send(plan: Plan | Promise<Plan>) {
  const run = await app.waitForRun(await app.send(await plan))
  expect(run.phase, JSON.stringify(run.steps)).toBe('done')
  return run
}
async function planEdit(
  ref: ObjectRef,
  from: string | RegExp,
  to: string,
  options: Parameters<WriteHarness['plan']>[1] = {},
) {
  const { id } = await app.engine.handlers['writes.openDraft']({ context: app.context, ref }, signal)
  return app.plan(app.getDraft(id).text.replace(from, to), {
    draft: id,
    method: serverSideApply(true),
    ...options,
  })
}
const planOperation = (ref: ObjectRef, operation: Operation) =>
  app.engine.handlers['operations.plan']({ context: app.context, targets: [ref], operation }, signal)
const planUndo = ({ steps }: Run) =>
  app.engine.handlers['writes.undo']({ entries: steps.flatMap(({ entryId }) => entryId ?? []) }, signal)
/** A `grace` of -1 uses the object's own grace period. */
const deletion = { type: 'delete', propagation: null, grace: -1, preconditions: 'uid' } as const

describe.each(['apply', 'apply --server-side'])('with kubectl %s', command => {
  it('changes and removes fields, and a later kubectl apply restores them', async () => {
    const ref = newRef()
    const original = configMap(ref, { a: '1', obsolete: '2' }, { annotations: { note: 'x' } })
    await kubectl(command, original)
    const changed = configMap(ref, { a: '2', debug: 'true' })
    expect(await gatehouse('diff', changed)).toMatchObject({
      code: 1,
      stdout: expect.stringMatching(/^- +obsolete/m),
    })
    await send(app.plan(changed))
    expect(await getData(ref)).toEqual({ a: '2', debug: 'true' })
    expect((await app.plan(changed)).canSend).toBe(false)
    expect((await gatehouse('diff', original)).stdout).not.toContain(lastAppliedAnnotation)
    expect((await kubectl(command, original)).stderr).toBe('')
    expect(await getData(ref)).toEqual({ a: '1', obsolete: '2' })
    await send(app.plan(configMap(ref, { a: '3' })))
    expect(await getData(ref)).toEqual({ a: '3' })
  })

  it('stores the same Deployment and last-applied annotation as kubectl apply --server-side', async () => {
    const [gatehouseRef, kubectlRef] = [newRef('deployments', 'apps'), newRef('deployments', 'apps')]
    const env = [
      { name: 'A', value: '1' },
      { name: 'B', value: '2' },
    ]
    const changed = { image: 'app:2', env: env.slice(1) }
    for (const ref of [gatehouseRef, kubectlRef])
      await kubectl(command, deployment(ref, { env, args: ['x'] }))
    const plan = await app.plan(deployment(gatehouseRef, changed))
    await send(plan)
    await kubectl('apply --server-side', deployment(kubectlRef, changed))
    const getStoredJson = async (ref: ObjectRef) => {
      const { spec, metadata } = await app.get(ref)
      return JSON.stringify([spec, metadata.annotations?.[lastAppliedAnnotation]]).replaceAll(ref.name, '')
    }
    expect(await getStoredJson(gatehouseRef)).toBe(await getStoredJson(kubectlRef))
    expect(plan.steps.at(-1)?.result?.spec).toEqual((await app.get(gatehouseRef)).spec)
  })

  it.each([
    ['an apply', (ref: ObjectRef) => app.plan(configMap(ref, { a: 'two' }))],
    ['an edit', (ref: ObjectRef) => planEdit(ref, 'a: one', 'a: two')],
    ['a deletion', (ref: ObjectRef) => planOperation(ref, deletion)],
  ])('lets kubectl change and remove fields after %s is undone', async (_name, planWrite) => {
    const ref = newRef()
    await kubectl(command, configMap(ref, { a: 'one', b: 'old' }))
    await send(planUndo(await send(planWrite(ref))))
    expect(await getData(ref)).toEqual({ a: 'one', b: 'old' })
    expect((await kubectl(command, configMap(ref, { a: 'three' }))).stderr).toBe('')
    expect(await getData(ref)).toEqual({ a: 'three' })
  })

  it('reports a conflict with another manager and writes nothing', async () => {
    const ref = newRef()
    await kubectl(command, configMap(ref, { a: '1' }))
    await kubectl(`patch configmap ${ref.name} --field-manager=operator -p {"data":{"a":"2"}}`)
    expect(await app.plan(configMap(ref, { a: '3' }))).toMatchObject({
      canSend: false,
      steps: [{ conflicts: [{ field: 'data.a', managers: ['operator'] }] }],
    })
  })
})

it.each([
  'create',
  'create --save-config',
  'apply --field-manager=ci',
  'apply --server-side --field-manager=gatehouse',
])('removes a dropped field of an object first written by kubectl %s', async command => {
  const ref = newRef()
  for (const item of [command, 'apply']) await kubectl(item, configMap(ref, { a: '1', b: '2' }))
  await send(app.plan(configMap(ref, { a: '2' })))
  expect(await getData(ref)).toEqual({ a: '2' })
})

it('writes nothing for the manifest that kubectl last applied', async () => {
  const text = deployment(newRef('deployments', 'apps'), {})
  await kubectl('apply', text)
  expect((await app.plan(text)).canSend).toBe(false)
})

it('updates the last-applied annotation when the object already has the new values', async () => {
  const ref = newRef('secrets')
  const [oldManifest, newManifest] = ['old', 'new'].map(value =>
    manifest('Secret', ref, { data: { a: base64(`${value}-password`) } }),
  )
  await kubectl('apply', oldManifest)
  await kubectl(`patch secret ${ref.name} -p ${newManifest}`)
  await send(app.plan(String(newManifest)))
  expect(JSON.stringify(await app.get(ref))).not.toContain(base64('old-password'))
})

it('clears a replaced Secret value when a custom manager migrates the object', async () => {
  const ref = newRef('secrets')
  const secret = (a: string) => manifest('Secret', ref, { data: { a: base64(a), b: base64('b') } })
  await kubectl('apply', secret('first-password'))
  await send(planOperation(ref, { type: 'keys', set: { a: Buffer.from('second-password') } }))
  await send(app.plan(secret('third-password'), { method: { ...serverSideApply(true), manager: 'ci' } }))
  expect(JSON.stringify(await app.get(ref))).not.toContain(base64('second-password'))
})

it('applies an exported manifest, and rejects it once it is stale', async () => {
  const ref = newRef()
  await kubectl('apply', configMap(ref, { a: 'one' }))
  const { stdout: exported } = await kubectl(`get configmap ${ref.name} -o yaml`)
  await send(app.plan(exported.replace('a: one', 'a: two')))
  expect(await getData(ref)).toEqual({ a: 'two' })
  expect((await app.get(ref)).metadata.annotations?.[lastAppliedAnnotation]).not.toContain('resourceVersion')
  expect((await app.plan(exported)).steps[0]?.problem?.status).toBe(409)
})

it('migrates ownership only for the objects selected in the review', async () => {
  const [selected, other] = [newRef(), newRef()]
  const bothManifests = (data: object) => [selected, other].map(ref => configMap(ref, data)).join('\n')
  await kubectl('apply', bothManifests({ a: '1', b: '2' }))
  const before = await app.get(other)
  await app.waitForRun(await app.send(await app.plan(bothManifests({ a: '1' })), { steps: [1, 2] }))
  expect(await getData(selected)).toEqual({ a: '1' })
  expect(await app.get(other)).toEqual(before)
})

it('warns if a dropped field is retained by another manager', async () => {
  const ref = newRef()
  await kubectl('apply --server-side', configMap(ref, { a: '1', b: '2' }))
  await kubectl('apply --server-side --field-manager=operator', configMap(ref, { b: '2' }))
  expect((await app.plan(configMap(ref, { a: '1' }))).steps[0]?.warnings).toEqual([
    'data.b is not in the manifest, but will not be removed because it is also managed by operator.',
  ])
})

it('warns that a key dropped from stringData is not removed', async () => {
  const ref = newRef('secrets')
  await send(app.plan(manifest('Secret', ref, { stringData: { a: '1', b: '2' } })))
  const plan = await app.plan(manifest('Secret', ref, { stringData: { a: '1' } }))
  expect(plan.steps[0]?.warnings).toEqual([expect.stringMatching(/^stringData\.b .* will stay/)])
  await send(plan)
  expect(await getData(ref)).toHaveProperty('b')
})

it('finishes an apply when stdout is closed', async () => {
  const refs = Array.from({ length: 10 }, () => newRef())
  const child = spawn(process.execPath, [builtCli, 'apply', '--server-side', '--yes', '-f', '-'], {
    env: { ...isolatedEnv(app.home), KUBECONFIG: cluster.kubeconfig },
  })
  child.stdout.destroy()
  child.stdin.end(refs.map(ref => configMap(ref, { a: '1' })).join('\n'))
  expect(await once(child, 'exit')).toEqual([0, null])
  for (const ref of refs) expect(await getData(ref)).toEqual({ a: '1' })
})

it('honors an explicit field manager', async () => {
  const [serverSide, clientSide] = [newRef(), newRef()]
  await kubectl('apply --server-side', configMap(serverSide, { a: '1' }))
  await gatehouse('apply --yes --field-manager gatehouse', configMap(serverSide, { b: '2' }))
  expect(await getData(serverSide)).toEqual({ a: '1', b: '2' })
  await kubectl('apply', configMap(clientSide, { a: '1' }))
  const { stderr } = await gatehouse('apply --yes --field-manager ci', configMap(clientSide, { a: '1' }))
  expect(stderr).toContain('removes the last-applied-configuration annotation')
})

it('applies without the update permission', async () => {
  const ref = newRef()
  await kubectl('create role patcher --verb=get,list,create,patch --resource=configmaps')
  await kubectl('create rolebinding patcher --role=patcher --user=team')
  await kubectl('apply', configMap(ref, { a: '1', b: '2' }))
  await expect
    .poll(() => cluster.kubectl(['get', 'configmap', ref.name], { user: 'team' }))
    .toMatchObject({ code: 0 })
  const result = await gatehouse('apply --yes', configMap(ref, { a: '2' }), cluster.userKubeconfig('team'))
  expect(result).toMatchObject({
    code: 0,
    stderr: expect.stringMatching(/^note: The impact check is incomplete.*\n$/),
  })
  expect(await getData(ref)).toEqual({ a: '2' })
})

describe.each(['data', 'stringData'])('a Secret that kubectl applied with %s', field => {
  const [oldValue, newValue] = ['old-password', 'new-password']
  const encode = field === 'data' ? base64 : String
  const secret = (ref: ObjectRef, password: string, rest = {}) =>
    manifest('Secret', ref, { [field]: { password: encode(password), ...rest } })
  const patch = JSON.stringify([{ op: 'replace', path: '/data/password', value: base64(newValue) }])

  it.each([
    ['an apply', (ref: ObjectRef) => app.plan(secret(ref, newValue))],
    ['an edit', (ref: ObjectRef) => planEdit(ref, /password: .*/, `password: ${base64(newValue)}`)],
    ['an edit that removes the key', (ref: ObjectRef) => planEdit(ref, / +password: .*\n/, '')],
    [
      'a JSON patch',
      (ref: ObjectRef) => planEdit(ref, /.*/s, patch, { method: { type: 'patch', patchType: 'json' } }),
    ],
    [
      'a key change',
      (ref: ObjectRef) => planOperation(ref, { type: 'keys', set: { password: Buffer.from(newValue) } }),
    ],
  ])('does not retain the previous password after %s or after undoing it', async (_name, planWrite) => {
    const ref = newRef('secrets')
    const plainOrBase64 = (value: string) => new RegExp(`${value}|${base64(value)}`)
    await kubectl('apply', secret(ref, oldValue, { user: encode('admin') }))
    const plan = await planWrite(ref)
    for (const value of [oldValue, newValue]) expect(JSON.stringify(plan)).not.toMatch(plainOrBase64(value))
    const run = await send(plan)
    const stored = await app.get(ref)
    expect(JSON.stringify(stored)).not.toMatch(plainOrBase64(oldValue))
    expect(stored.metadata.annotations).toHaveProperty([lastAppliedAnnotation])
    await send(planUndo(run))
    expect(JSON.stringify(await app.get(ref))).not.toMatch(plainOrBase64(newValue))
    expect(await getData(ref)).toEqual({ password: base64(oldValue), user: base64('admin') })
  })
})

it.each([
  [{ labels: { 'kustomize.toolkit.fluxcd.io/name': 'apps' } }, 'Flux Kustomization apps'],
  [
    { labels: { 'helm.toolkit.fluxcd.io/name': 'db' }, annotations: { 'meta.helm.sh/release-name': 'db' } },
    'Flux HelmRelease db',
  ],
  [
    { annotations: { 'argocd.argoproj.io/tracking-id': 'shop:/ConfigMap:default/NAME' } },
    'Argo CD Application shop',
  ],
  [{ annotations: { 'argocd.argoproj.io/tracking-id': 'shop:/ConfigMap:default/other' } }, undefined],
])('reports the managing tool, if any, for the metadata %j', async (metadata, owner) => {
  const ref = newRef()
  await kubectl('create', configMap(ref, { a: 'one' }, metadata).replace('NAME', ref.name))
  for (const plan of [await planEdit(ref, 'a: one', 'a: two'), await planOperation(ref, deletion)])
    expect(/Managed by (.*?)\./.exec(warningsOf(plan))?.[1]).toBe(owner)
})

describe('with Flux and Argo CD', () => testManagedObjects(() => ({ cluster, app, runCli })))

describe.skipIf(findTool('helm') === undefined)('with Helm 4', () => {
  async function helmUpgrade({ name }: ObjectRef, template: string) {
    const chart = join(app.home, name)
    await mkdir(join(chart, 'templates'), { recursive: true })
    await writeFile(join(chart, 'Chart.yaml'), `apiVersion: v2\nname: ${name}\nversion: 1.0.0\n`)
    await writeFile(join(chart, 'templates/object.yaml'), template)
    const env = { ...isolatedEnv(app.home), KUBECONFIG: cluster.kubeconfig }
    await promisify(execFile)('helm', ['upgrade', '--install', name, chart], { env })
  }

  it('warns that an edit will break the next upgrade, which succeeds after an undo', async () => {
    const ref = newRef()
    await helmUpgrade(ref, configMap(ref, { a: 'one' }))
    const plan = await planEdit(ref, 'a: one', 'a: two')
    expect(warningsOf(plan)).toContain(`Managed by Helm release ${ref.name}.`)
    expect(warningsOf(plan)).toMatch(/helm upgrade will fail .* data\.a\./)
    const run = await send(plan)
    await expect(helmUpgrade(ref, configMap(ref, { a: 'three' }))).rejects.toThrow(/conflict/)
    const undoPlan = await planUndo(run)
    expect(warningsOf(undoPlan)).not.toContain('will fail')
    await send(undoPlan)
    await helmUpgrade(ref, configMap(ref, { a: 'three' }))
    expect(await getData(ref)).toEqual({ a: 'three' })
  })

  it('warns about a conflict only for fields that Helm sets', async () => {
    const ref = newRef('deployments', 'apps')
    await helmUpgrade(ref, deployment(ref, {}))
    expect(warningsOf(await planOperation(ref, { type: 'scale', replicas: 1 }))).toMatch(
      /will fail .* spec\.replicas/,
    )
    const restart = await planOperation(ref, { type: 'restart' })
    expect(warningsOf(restart)).not.toContain('will fail')
    expect(warningsOf(await planUndo(await send(restart)))).toContain('triggers a rollout')
    await helmUpgrade(ref, deployment(ref, { image: 'app:2' }))
  })
})

it('requires confirmation to write when a webhook rejects dry runs', async ({ onTestFinished }) => {
  const ca = new TestCa()
  const webhook = createServer(ca.issue('IP:127.0.0.1'), async (incoming, outgoing) => {
    const { apiVersion, kind, request } = JSON.parse(await text(incoming))
    const isBad = request.object.data.a === 'bad'
    const message = isBad ? 'dry-run-demo is not allowed' : 'dry run is not supported'
    const response = { uid: request.uid, allowed: !isBad && !request.dryRun, status: { message } }
    outgoing.setHeader('content-type', 'application/json').end(JSON.stringify({ apiVersion, kind, response }))
  }).listen(0, '127.0.0.1')
  onTestFinished(() => void webhook.close())
  await once(webhook, 'listening')
  const [ref, secret] = [newRef(), newRef('secrets')]
  const labels = { guarded: 'true' }
  await kubectl('apply', configMap(ref, { a: 'one', b: 'old' }, { labels }))
  await kubectl('apply', manifest('Secret', secret, { stringData: { a: 'old-password' } }, { labels }))
  await cluster.apply(`
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: no-dry-run}
webhooks:
- name: no-dry-run.example.com
  admissionReviewVersions: [v1]
  sideEffects: NoneOnDryRun
  objectSelector: {matchLabels: {guarded: "true"}}
  rules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [configmaps, secrets]}]
  clientConfig:
    url: https://127.0.0.1:${(webhook.address() as AddressInfo).port}
    caBundle: ${base64(ca.pair.cert)}
`)
  const changed = configMap(ref, { a: 'two' }, { labels })
  await expect
    .poll(async () => (await app.plan(changed)).confirmation?.text, { timeout: 20_000 })
    .toBe('no preview')
  // `typed` is the confirmation text that the user entered.
  await expect(app.send(await app.plan(changed), { confirmationText: '' })).rejects.toMatchObject({
    body: { reason: 'NotConfirmed' },
  })
  expect(await gatehouse('diff', changed)).toMatchObject({ code: 2, stdout: '' })
  expect(await gatehouse('apply --dry-run=server', changed)).toMatchObject({ code: 1 })
  expect(await getData(ref)).toEqual({ a: 'one', b: 'old' })
  expect(await gatehouse('apply --yes', changed)).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('Cannot preview'),
  })
  expect(await getData(ref)).toEqual({ a: 'two' })
  await send(planEdit(ref, 'a: two', 'a: three'))
  expect(await getData(ref)).toEqual({ a: 'three' })
  await send(planOperation(secret, { type: 'keys', set: { a: Buffer.from('new-password') } }))
  expect(JSON.stringify(await app.get(secret))).not.toContain('old-password')
  const denied = await app.plan(configMap(ref, { a: 'bad' }, { labels }))
  expect(denied.steps.at(-1)?.problem?.message).toContain('dry-run-demo is not allowed')
})
