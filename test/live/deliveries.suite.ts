/** Flux and Argo CD objects with written statuses. No controller runs for them. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { waitForSettled } from '#main/cluster/live/index.ts'
import type { ClusterProblems, Operation, Plan } from '#shared/ipc/index.ts'
import { at, type ObjectRef } from '#shared/kube/index.ts'
import { warmCli } from '../support/warmCli.ts'
import { connectEngine, type EngineUnderTest } from './operationsEngine.ts'
import { sharedCluster } from './sharedCluster.ts'

let harness: EngineUnderTest
const runCli = warmCli()
const home = mkdtempSync(join(tmpdir(), 'deliveries-'))
const signal = new AbortController().signal
const requestedAt = 'reconcile.fluxcd.io/requestedAt'

const pathOf = (name: string): string => join(import.meta.dirname, '../cases/gitops', name)
const ref = (resource: string, name: string): ObjectRef => harness.ref(resource, name, 'delivery')
const patch = ({ resource, name }: ObjectRef, body: object) =>
  sharedCluster().kubectl([
    'patch',
    resource.resource,
    name,
    '-n',
    'delivery',
    '--type=merge',
    '-p',
    JSON.stringify(body),
  ])
const annotationOf = async (target: ObjectRef, key = requestedAt) =>
  (await harness.get(target)).metadata.annotations?.[key]
const textOf = ({ consequences }: Plan): string => consequences.map(({ text }) => text).join('\n')
const cli = async (...args: string[]): Promise<string> =>
  (await runCli([...args, '-n', 'delivery'], { home, env: { KUBECONFIG: sharedCluster().kubeconfig } }))
    .stdout
const send = async (plan: Plan) =>
  (await (await harness.send(plan)).finished()).steps.map(({ phase, error }) => error?.reason ?? phase)
const readProblems = (isExpected: (result: ClusterProblems) => boolean = () => true) =>
  waitForSettled(
    notify =>
      harness.engine.handlers['graph.problems']({ context: harness.context, isBackground: false }, notify),
    result => result.complete && isExpected(result),
    signal,
  )

/** Checks that the review writes nothing and admits that it cannot preview the deployment, then applies it. */
async function deploy(operation: Operation, target: ObjectRef): Promise<string> {
  const before = await harness.get(target)
  const plan = await harness.plan(operation, target)
  expect(await harness.forecast(plan)).toMatchObject({
    resolves: [],
    gaps: expect.arrayContaining([expect.stringContaining('cannot be previewed')]),
  })
  expect(await harness.get(target)).toEqual(before)
  expect(await send(plan)).toEqual(['done'])
  return textOf(plan)
}

beforeAll(async () => {
  const cluster = sharedCluster()
  const rewrite = {
    op: 'replace',
    path: '/spec/template/spec/containers/0/image',
    value: 'mirror.example.com/app:1.0',
  }
  await cluster.webhook.setResponse('/mirror', { allowed: true, patch: [rewrite] })
  const clientConfig = `clientConfig: ${JSON.stringify(cluster.webhook.clientConfig('/mirror'))}`
  await cluster.apply(
    readFileSync(pathOf('live/webhook.yaml'), 'utf8').replace(/clientConfig: .*/, clientConfig),
  )
  await cluster.kubectl(['apply', '-f', pathOf('cluster/policy.yaml'), '-f', pathOf('live/crds.yaml')])
  await cluster.kubectl(['wait', '--for=condition=Established', '-f', pathOf('live/crds.yaml')])
  // Client-side apply, as Argo CD uses by default.
  await cluster.kubectl(['apply', '-f', pathOf('live/objects.yaml')])
  harness = await connectEngine(cluster, cluster.kubeconfig)
})
afterAll(async () => {
  await harness?.stop()
  rmSync(home, { recursive: true, force: true })
})

it('reports each failed delivery under its cause', async () => {
  const problems = (await readProblems()).problems.filter(({ namespaces }) =>
    namespaces?.includes('delivery'),
  )
  const rows = problems.map(({ affected, responsibleObject, detail, harm }) => [
    affected.map(({ name }) => name).join(),
    `${responsibleObject.name} ${harm}: ${detail}`,
  ])
  expect(Object.fromEntries(rows)).toEqual({
    retrying: expect.stringMatching(/^pinned-images blocked.*failed 12 times/s),
    mirrored: expect.stringMatching(
      /40 syncs.*image example.com\/app:1.0, but has mirror.example.com\/app:1.0.\nMatching mutations: webhook mirror/s,
    ),
    search: expect.stringMatching(/^pinned-images.*Helm rollback.*stopped retrying/s),
    'backend,frontend,platform': expect.stringMatching(/^pinned-images/),
    'reports,private': expect.stringMatching(/^private.*authentication required/),
    denied: expect.stringMatching(/^pinned-images/),
    unreachable: expect.stringMatching(/^unreachable blocked.*authentication required/),
  })
  expect(problems.find(({ code }) => code === 'churn')?.chain.at(-1)?.name).toBe('image-mirror')
})

it.each([
  [
    'application/retrying',
    /retrying {2}degraded \(SyncRetrying\) {2}OutOfSync.*Deployment\/orders [^\n]*OutOfSync/s,
  ],
  ['application/mirrored', /webhook mirror.*mirrored {2}progressing \(OutOfSync\)/s],
  ['helmrelease/search', /^Policy pinned-images.*degraded \(UpgradeFailed\)/s],
  [
    'kustomization/frontend',
    /^Policy pinned-images.*depends on Kustomization\/backend.*depends on Kustomization\/platform/s,
  ],
  ['kustomization/reports', /^GitRepository private/],
  ['kustomization/frozen', /^Kustomization\/frozen {2}suspended \(Paused\) {2}applied aaaaaaa/],
])('prints the tree of %s', async (name, pattern) => {
  expect(await cli('tree', name)).toMatch(pattern)
})

it('lists the deployed revisions of all three kinds', async () => {
  const time = '2026-12-29T09:00:00Z'
  const metadata = { revision: `main@sha1:${'a'.repeat(40)}` }
  await patch(ref('kustomizations', 'frozen'), {
    status: {
      history: [{ firstReconciled: time, lastReconciledStatus: 'ReconciliationSucceeded', metadata }],
    },
  })
  const history = ['failed', 'superseded'].map((status, index) => ({
    status,
    lastDeployed: time,
    chartName: 'search',
    chartVersion: `${2 - index}.0.0`,
    version: 2 - index,
  }))
  await patch(ref('helmreleases', 'search'), { status: { history } })
  const query = {
    context: harness.context,
    namespace: 'delivery',
    until: Date.parse(time) + 1000,
    durationMs: 60_000,
  }
  const { changes } = await waitForSettled(
    notify => harness.engine.handlers['timeline.changes'](query, notify),
    ({ isLoading }) => !isLoading,
    signal,
  )
  expect(
    changes
      .filter(({ source }) => source === 'delivery')
      .map(({ object, summary }) => `${object.name}: ${summary}`)
      .sort(),
  ).toEqual([
    'frozen: Applied the manifests of revision aaaaaaa',
    'mirrored: Synced revision bbbbbbb (automated)',
    'search: Attempted chart search 2.0.0 as revision 2 (failed)',
    'search: Deployed chart search 1.0.0 as revision 1',
  ])
})

it('reconciles, retries, resumes and suspends Flux objects', async () => {
  const [frozen, search] = [ref('kustomizations', 'frozen'), ref('helmreleases', 'search')]
  const reconcile = { type: 'reconcile', withSource: false } as const
  await expect(harness.plan(reconcile, frozen)).rejects.toThrow('Resume it first')
  await expect(harness.plan({ type: 'retry' }, frozen)).rejects.toThrow('Only Flux HelmReleases')
  expect(await deploy({ type: 'unsuspend' }, frozen)).toContain('spec.prune is on')
  expect(await deploy(reconcile, frozen)).toContain('spec.prune is on')
  expect(await annotationOf(frozen)).toBeDefined()
  expect(await annotationOf(ref('gitrepositories', 'config'))).toBeUndefined()
  const outdated = await harness.plan(reconcile, frozen)
  await harness.execute({ type: 'suspend' }, frozen)
  expect(at(await harness.get(frozen), 'spec', 'suspend')).toBe(true)
  expect(await send(outdated)).toEqual(['ConcurrentUpdate'])
  await deploy({ type: 'retry' }, search)
  expect(await annotationOf(search, 'reconcile.fluxcd.io/resetAt')).toBe(
    (await annotationOf(search)) ?? 'unset',
  )
})

it.each([
  ['platform', 'config', 'done'],
  ['reports', 'private', 'failed'],
])('reconciles %s only after its source is fetched', async (name, sourceName, phase) => {
  const [target, source] = [ref('kustomizations', name), ref('gitrepositories', sourceName)]
  const run = await harness.send(await harness.plan({ type: 'reconcile', withSource: true }, target))
  await run.until(({ steps }) => steps[1]?.phase === 'blocked')
  expect(await annotationOf(target)).toBeUndefined()
  const token = await annotationOf(source)
  await patch(source, { status: { lastHandledReconcileAt: token } })
  expect((await run.finished()).steps[1]?.phase).toBe(phase)
  expect(await annotationOf(target)).toBe(phase === 'done' ? token : undefined)
})

it('syncs the reviewed revision, and never replaces an operation', async () => {
  const target = ref('applications', 'denied')
  const sync = { type: 'sync', prune: false } as const
  await expect(harness.plan(sync, ref('applications', 'retrying'))).rejects.toThrow('operation is running')
  await expect(harness.plan(sync, ref('applications', 'unreachable'))).rejects.toThrow('Refresh it first')
  const syncOptions = ['ServerSideApply=true']
  await patch(target, { spec: { syncPolicy: { syncOptions, automated: { prune: true } } } })
  const rival = await harness.plan({ type: 'sync', prune: true }, target)
  expect(await deploy(sync, target)).toContain('prunes nothing')
  expect(await send(rival)).not.toEqual(['done'])
  const application = await harness.get(target)
  expect(at(application, 'operation', 'sync')).toEqual({
    prune: false,
    revision: 'b'.repeat(40),
    syncOptions,
  })
  expect(at(application, 'status', 'operationState')).toBeUndefined()
})

it('prunes only while the reviewed list of objects is current', async () => {
  const target = ref('applications', 'mirrored')
  const outdated = await harness.plan({ type: 'sync', prune: true }, target)
  await patch(target, {
    status: {
      resources: [
        { kind: 'Service', namespace: 'shop', name: 'old', status: 'OutOfSync', requiresPruning: true },
      ],
    },
  })
  expect(await send(outdated)).toEqual(['ConcurrentUpdate'])
  const plan = await harness.plan({ type: 'sync', prune: true }, target)
  expect(textOf(plan)).toContain('deletes 1 object: Service shop/old')
  await patch(target, { status: { reconciledAt: new Date().toISOString() } })
  expect(await send(plan)).toEqual(['done'])
  expect(at(await harness.get(target), 'operation', 'sync', 'prune')).toBe(true)
})

it('refreshes and suspends an Application, and resumes only what was automated', async () => {
  const target = ref('applications', 'unreachable')
  const getAutomated = async () => at(await harness.get(target), 'spec', 'syncPolicy', 'automated')
  await deploy({ type: 'refresh', isHard: true }, target)
  expect(await annotationOf(target, 'argocd.argoproj.io/refresh')).toBe('hard')
  const owner = { apiVersion: 'argoproj.io/v1alpha1', kind: 'ApplicationSet', name: 'all', uid: 'set' }
  await patch(target, { metadata: { ownerReferences: [owner] }, status: { operationState: null } })
  const plan = await harness.plan({ type: 'suspend' }, target)
  expect(textOf(plan)).toContain('ApplicationSet all undoes this change')
  await send(plan)
  expect(await getAutomated()).toEqual({ selfHeal: true, enabled: false })
  await deploy({ type: 'unsuspend' }, target)
  expect(await getAutomated()).toEqual({ selfHeal: true, enabled: true })
  for (const automated of [null, { enabled: false }]) {
    await patch(target, { spec: { syncPolicy: { automated } } })
    await expect(harness.plan({ type: 'unsuspend' }, target)).rejects.toThrow('no record of automated sync')
  }
})
