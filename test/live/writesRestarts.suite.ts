/** An edit of a ConfigMap together with the restart of its readers, compared before and after on the server. */
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { compare, listChanges, withoutServerFields } from '#shared/diff/index.ts'
import type { Impact, Plan, Run } from '#shared/ipc/index.ts'
import { at, formatPath, type KubeObject, type ObjectRef } from '#shared/kube/index.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { eventually } from './operationsEngine.ts'
import { sharedCluster } from './sharedCluster.ts'
import { serverSideApply, startWriteHarness, type WriteHarness } from './writesEngine.ts'

const namespace = 'restarts'
const signal = new AbortController().signal
let cluster: Cluster
let app: WriteHarness

beforeAll(async () => {
  cluster = sharedCluster()
  app = await startWriteHarness(cluster.kubeconfig)
  await cluster.apply(`{apiVersion: v1, kind: Namespace, metadata: {name: ${namespace}}}`)
})
afterAll(() => app?.stop())

const configMap = (name: string): ObjectRef => ({
  resource: { group: '', version: 'v1', resource: 'configmaps' },
  namespace,
  name,
})
const deployment = (name: string): ObjectRef => ({
  resource: { group: 'apps', version: 'v1', resource: 'deployments' },
  namespace,
  name,
})
const phasesOf = ({ steps }: Run): readonly string[] => steps.map(({ phase }) => phase)
const send = async (plan: Plan, steps?: number[]): Promise<Run> =>
  app.waitForRun(await app.send(plan, steps && { steps }))
const addRestarts = (plan: Plan, targets: readonly ObjectRef[]): Promise<Plan> =>
  app.engine.handlers['operations.addRestarts'](
    { context: app.context, plan: plan.id, targets: [...targets] },
    signal,
  )
const addRestart = (plan: Plan, name: string): Promise<Plan> => addRestarts(plan, [deployment(name)])
const templateOf = async (name: string): Promise<unknown> =>
  at(await app.get(deployment(name)), 'spec', 'template')
const changedFields = (before: unknown, after: unknown): readonly string[] =>
  listChanges(compare(before, after)).map(({ path }) => formatPath(path))
const fieldsOfManager = ({ metadata }: KubeObject, name: string): unknown =>
  metadata.managedFields?.find(({ manager }) => manager === name)?.fieldsV1

/** Makes the same calls as the Retry button. */
async function planRetry({ id }: Run): Promise<Plan> {
  const plan = await app.engine.handlers['writes.planRetry']({ run: id }, signal)
  return plan.dueRestarts?.length ? addRestarts(plan, plan.dueRestarts) : plan
}

/** A workload that reads the ConfigMap with the same name. */
const workloadManifest = (kind: string, name: string, spec: string): string => `
apiVersion: apps/v1
kind: ${kind}
metadata: {name: ${name}, namespace: ${namespace}}
spec:
  ${spec}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec: {containers: [{name: app, image: "example.com/app:1", envFrom: [{configMapRef: {name: ${name}}}]}]}`

/** Creates a ConfigMap and its reader, and plans an edit of `level` as the editor does. */
async function planEdit(name: string): Promise<{ readonly plan: Plan; readonly draft: string }> {
  await cluster.apply(`
apiVersion: v1
kind: ConfigMap
metadata: {name: ${name}, namespace: ${namespace}}
data: {level: info, color: green}
---
${workloadManifest('Deployment', name, 'replicas: 0')}`)
  const { id } = await app.engine.handlers['writes.openDraft'](
    { context: app.context, ref: configMap(name) },
    signal,
  )
  const text = app.getDraft(id).text.replace('level: info', 'level: debug')
  return { draft: id, plan: await app.plan(text, { draft: id, method: serverSideApply(true) }) }
}

function hasDraft(id: string): boolean {
  const stream = app.engine.handlers['writes.drafts']({}, () => undefined)
  const drafts = stream.nextValue()
  stream.close()
  return drafts?.some(draft => draft.id === id) !== false
}

it('takes only the reviewed field, and changes only the restart annotation', async () => {
  const { plan, draft } = await planEdit('applied')
  const before = await app.get(configMap('applied'))
  const template = await templateOf('applied')
  expect(plan.steps[0]?.conflicts).toMatchObject([{ field: 'data.level', managers: ['test'] }])
  const withRestart = await addRestart(plan, 'applied')
  expect(withRestart.steps[0]).toEqual(plan.steps[0])
  expect(await templateOf('applied')).toEqual(template)

  expect(phasesOf(await send(withRestart))).toEqual(['done', 'done'])
  const after = await app.get(configMap('applied'))
  expect(changedFields(withoutServerFields(before), withoutServerFields(after))).toEqual(['data.level'])
  expect(fieldsOfManager(after, 'gatehouse')).toEqual({ 'f:data': { 'f:level': {} } })
  expect(fieldsOfManager(after, 'test')).toEqual({ 'f:data': { 'f:color': {} } })
  const restarted = await templateOf('applied')
  expect(restarted).toEqual(at(withRestart.steps[1]?.result, 'spec', 'template'))
  expect(changedFields(template, restarted)).toEqual(['metadata.annotations'])
  await eventually('the draft is closed', () => !hasDraft(draft))
})

it.each([
  ['the original plan', false],
  ['a cleared restart', true],
])('does not restart with %s, and closes the draft', async (_title, isExtended) => {
  const name = `plain-${isExtended}`
  const { plan, draft } = await planEdit(name)
  const template = await templateOf(name)
  const withRestart = await addRestart(plan, name)
  expect((await send(isExtended ? withRestart : plan, [0])).phase).toBe('done')
  expect(await templateOf(name)).toEqual(template)
  await eventually('the draft is closed', () => !hasDraft(draft))
})

it('does not restart if the edit is not selected', async () => {
  const { plan } = await planEdit('skipped')
  expect(phasesOf(await send(await addRestart(plan, 'skipped'), [1]))).toEqual(['skipped', 'failed'])
  expect((await app.get(deployment('skipped'))).metadata.generation).toBe(1)
})

it.each(['editor', 'keys'])(
  'does not restart if the edit from the %s fails, nor in its retry',
  async name => {
    const { plan: draftPlan } = await planEdit(name)
    const operation = { type: 'keys', set: { level: new TextEncoder().encode('debug') } } as const
    const params = { context: app.context, targets: [configMap(name)], operation }
    const plan = name === 'keys' ? await app.engine.handlers['operations.plan'](params, signal) : draftPlan
    const withRestart = await addRestart(plan, name)
    await cluster.kubectl(['patch', 'configmap', name, '-n', namespace, '-p', '{"data":{"level":"warn"}}'])

    const run = await send(withRestart)
    expect(run.steps).toMatchObject([
      { phase: 'failed' },
      { phase: 'failed', error: { reason: 'PrerequisiteFailed' } },
    ])
    expect((await app.get(deployment(name))).metadata.generation).toBe(1)
    expect((await planRetry(run)).steps.map(({ kind }) => kind)).toEqual(['ConfigMap'])
  },
)

/** Applies an edit whose restart fails, then recreates the Deployment with more `spec` fields. */
async function failRestart(name: string, spec: string): Promise<Run> {
  const withRestart = await addRestart((await planEdit(name)).plan, name)
  await cluster.kubectl(['delete', 'deployment', name, '-n', namespace])
  const run = await send(withRestart)
  expect(phasesOf(run)).toEqual(['done', 'failed'])
  await cluster.apply(workloadManifest('Deployment', name, spec))
  return run
}

it('retries only the restart, with its own title and current warnings', async () => {
  const run = await failRestart('gone', 'strategy: {type: Recreate}')
  const retry = await planRetry(run)
  expect(retry).toMatchObject({
    title: 'Restart Deployment restarts/gone',
    canSend: true,
    steps: [{ title: 'restart Deployment restarts/gone' }],
    consequences: [{ severity: 'warning', text: expect.stringContaining('causes downtime') }],
  })
  expect(phasesOf(await send(retry))).toEqual(['done'])
  expect((await app.get(deployment('gone'))).metadata.generation).toBe(2)
  expect(app.getRun(run.id).canResume).toBe(false)
})

it('does not retry the restart of a Deployment that is now paused', async () => {
  const run = await failRestart('paused-later', 'paused: true')
  expect(await planRetry(run)).toMatchObject({
    canSend: false,
    steps: [],
    consequences: [{ severity: 'warning', text: expect.stringContaining('its rollout is paused') }],
  })
  await cluster.kubectl(['rollout', 'resume', 'deployment/paused-later', '-n', namespace])
  expect((await planRetry(run)).canSend).toBe(true)
})

it('retries a restart again after its retry fails', async () => {
  const retry = await planRetry(await failRestart('twice', 'replicas: 0'))
  await cluster.kubectl(['delete', 'deployment', 'twice', '-n', namespace])
  const run = await send(retry)
  expect(phasesOf(run)).toEqual(['failed'])
  await cluster.apply(workloadManifest('Deployment', 'twice', 'replicas: 0'))
  expect(phasesOf(await send(await planRetry(run)))).toEqual(['done'])
})

it('explains why a paused Deployment is not restarted', async () => {
  const { plan } = await planEdit('paused')
  await cluster.kubectl(['rollout', 'pause', 'deployment/paused', '-n', namespace])
  const { steps, consequences } = await addRestart(plan, 'paused')
  expect(steps).toHaveLength(1)
  expect(consequences.at(-1)?.text).toContain('its rollout is paused')
})

const planUndo = ({ steps }: Run): Promise<Plan> =>
  app.engine.handlers['writes.undo']({ entries: steps.flatMap(({ entryId }) => entryId ?? []) }, signal)
const listedKinds = ({ steps }: Plan): readonly string[] =>
  steps.filter(({ isOwnershipOnly }) => !isOwnershipOnly).map(({ kind }) => kind)
const levelOf = async (name: string): Promise<unknown> => at(await app.get(configMap(name)), 'data', 'level')
const setLevel = (name: string, level: string): Promise<unknown> =>
  cluster.kubectl(['patch', 'configmap', name, '-n', namespace, '-p', JSON.stringify({ data: { level } })])
const applyAndRestart = async (name: string): Promise<Run> =>
  send(await addRestart((await planEdit(name)).plan, name))

it('undoes the edit before the restart, also from the saved history', async () => {
  const { plan } = await planEdit('undone')
  // The restart takes this annotation from its manager, so its undo has a field ownership step.
  await cluster.apply(
    workloadManifest('Deployment', 'undone', 'replicas: 0').replace(
      'metadata: {labels:',
      'metadata: {annotations: {kubectl.kubernetes.io/restartedAt: "2020-01-01T00:00:00Z"}, labels:',
    ),
  )
  const template = await templateOf('undone')
  const run = await send(await addRestart(plan, 'undone'))
  const reopened = await startWriteHarness(cluster.kubeconfig, app.home)
  onTestFinished(() => reopened.stop())
  const entries = run.steps.flatMap(({ entryId }) => entryId ?? [])
  const undo = await reopened.engine.handlers['writes.undo']({ entries }, signal)
  expect(undo.steps).toMatchObject([
    { kind: 'ConfigMap', dependsOn: [] },
    { kind: 'ConfigMap', dependsOn: [0], isOwnershipOnly: true },
    { kind: 'Deployment', dependsOn: [0] },
    { kind: 'Deployment', dependsOn: [2], isOwnershipOnly: true },
  ])
  expect(phasesOf(await reopened.waitForRun(await reopened.send(undo)))).toEqual([
    'done',
    'done',
    'done',
    'done',
  ])
  expect(await levelOf('undone')).toBe('info')
  expect(await templateOf('undone')).toEqual(template)
})

it('does not roll out if the undo of the edit fails, and retries both in order', async () => {
  const undo = await planUndo(await applyAndRestart('undo-failed'))
  const restarted = await templateOf('undo-failed')
  await setLevel('undo-failed', 'warn')
  const run = await send(undo)
  expect(run.steps.at(-1)).toMatchObject({ phase: 'failed', error: { reason: 'PrerequisiteFailed' } })
  expect(await templateOf('undo-failed')).toEqual(restarted)

  const retry = await planRetry(run)
  expect(listedKinds(retry)).toEqual(['ConfigMap', 'Deployment'])
  expect(retry.steps.at(-1)?.dependsOn).toEqual([0])
  expect((await send(retry)).phase).toBe('done')
  expect(await levelOf('undo-failed')).toBe('info')
  expect(await templateOf('undo-failed')).not.toEqual(restarted)
})

it('does not roll out if the undo of the edit is not selected, nor in a retry', async () => {
  const undo = await planUndo(await applyAndRestart('undo-skipped'))
  const restarted = await templateOf('undo-skipped')
  const run = await send(undo, [undo.steps.length - 1])
  expect(run.steps.at(-1)).toMatchObject({ phase: 'failed', error: { reason: 'PrerequisiteFailed' } })
  await expect(planRetry(run)).rejects.toMatchObject({ body: { reason: 'PrerequisiteFailed' } })
  expect(await templateOf('undo-skipped')).toEqual(restarted)
})

it('undoes the restart if another client already restored the value', async () => {
  const run = await applyAndRestart('restored')
  const restarted = await templateOf('restored')
  await setLevel('restored', 'info')
  expect((await send(await planUndo(run))).phase).toBe('done')
  expect(await templateOf('restored')).not.toEqual(restarted)
})

it('undoes a restart alone', async () => {
  const run = await applyAndRestart('alone')
  const undo = await planUndo({ ...run, steps: run.steps.slice(1) })
  expect(listedKinds(undo)).toEqual(['Deployment'])
  expect((await send(undo)).phase).toBe('done')
  expect(await levelOf('alone')).toBe('debug')
})

it.each(['StatefulSet', 'DaemonSet'])(
  'warns that the Pods of an OnDelete %s keep the old values',
  async kind => {
    const name = kind.toLowerCase()
    const { plan } = await planEdit(name)
    await cluster.apply(workloadManifest(kind, name, 'updateStrategy: {type: OnDelete}'))
    const ref: ObjectRef = {
      resource: { group: 'apps', version: 'v1', resource: `${name}s` },
      namespace,
      name,
    }
    const warning = {
      severity: 'warning',
      text: expect.stringContaining('keep the old values until you delete them'),
      refs: [{ kind, ref }],
      total: 1,
    }
    const withRestarts = await addRestarts(plan, [ref, deployment(name)])
    const added = withRestarts.consequences.slice(plan.consequences.length)
    expect(added.filter(({ text }) => text.includes('OnDelete'))).toEqual([warning])
    expect((await planUndo(await send(withRestarts))).consequences).toContainEqual(warning)
  },
)

it('offers a restart for a Secret that a container reads through env.valueFrom', async () => {
  const name = 'credentials'
  await cluster.apply(`
{apiVersion: v1, kind: Secret, metadata: {name: ${name}, namespace: ${namespace}}, stringData: {token: old}}
---${workloadManifest('Deployment', name, 'replicas: 1').replace(
    /envFrom: .*/,
    `env: [{name: TOKEN, valueFrom: {secretKeyRef: {name: ${name}, key: token}}}]}]}`,
  )}`)
  await cluster.kubectl(['rollout', 'status', `deployment/${name}`, '-n', namespace, '--timeout=60s'])
  const secret: ObjectRef = { resource: { group: '', version: 'v1', resource: 'secrets' }, namespace, name }
  const operation = { type: 'keys', set: { token: new TextEncoder().encode('new') } } as const
  const { handlers } = app.engine
  const plan = await handlers['operations.plan'](
    { context: app.context, targets: [secret], operation },
    signal,
  )
  const stream = handlers['impact.ofPlan']({ plan: plan.id, steps: [0] }, () => undefined)
  onTestFinished(() => stream.close())
  let impact: Impact | undefined
  await eventually('the forecast is done', () => {
    impact = stream.nextValue() ?? impact
    return impact?.state === 'done'
  })
  expect(impact?.notes).toMatchObject([{ code: 'restart', object: { ref: deployment(name) } }])
  expect(phasesOf(await send(await addRestart(plan, name)))).toEqual(['done', 'done'])
})
