/** An edit of a ConfigMap together with the restart of its readers, compared before and after on the server. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { compare, listChanges, withoutServerFields } from '#shared/diff/index.ts'
import type { Plan, Run } from '#shared/ipc/index.ts'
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
