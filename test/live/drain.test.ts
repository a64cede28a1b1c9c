/** Node drains: previewing blocked Pods, respecting PDBs and reporting progress. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { Operation, Plan, Run } from '#shared/ipc/index.ts'
import { at, listAt, type ObjectRef, textAt } from '#shared/kube/index.ts'
import { reportFigure } from './figures.ts'
import { type EngineUnderTest, eventually, startEngine } from './operationsEngine.ts'

let harness: EngineUnderTest
const ns = 'drain'
const drain = (overrides: Partial<Extract<Operation, { type: 'drain' }>> = {}): Operation => ({
  type: 'drain',
  // Both are in seconds. As in kubectl, -1 uses the Pod's grace period and 0 means no timeout.
  grace: -1,
  timeout: 0,
  deleteEmptyDir: false,
  deleteUnmanaged: false,
  podSelector: '',
  ...overrides,
})
const node = (name: string): ObjectRef => harness.ref('nodes', name)

interface Workload {
  readonly name: string
  readonly replicas: number
  readonly pdb?: string
  readonly spec?: string
}

const workloadYaml = ({ name, replicas, pdb, spec = '' }: Workload): string => `
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}, namespace: ${ns}}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: main, image: x}]
      ${spec}
${pdb === undefined ? '' : `---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: ${name}, namespace: ${ns}}\nspec: {${pdb}, selector: {matchLabels: {app: ${name}}}}`}
---`

const manifests = `
apiVersion: v1
kind: Namespace
metadata: {name: ${ns}}
---
${[
  { name: 'web', replicas: 3, pdb: 'minAvailable: 2' },
  // Its replacements cannot be scheduled elsewhere, so the PDB blocks the second eviction.
  {
    name: 'tight',
    replicas: 2,
    pdb: 'minAvailable: 1',
    spec: 'nodeSelector: {kubernetes.io/hostname: node-1}',
  },
  { name: 'frozen', replicas: 1, pdb: 'maxUnavailable: 0' },
  { name: 'all', replicas: 2, pdb: 'minAvailable: 2' },
  { name: 'overlap', replicas: 1, pdb: 'minAvailable: 0' },
  { name: 'emptydir', replicas: 1, spec: 'volumes: [{name: tmp, emptyDir: {}}]' },
]
  .map(workloadYaml)
  .join('\n')}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: overlap-2, namespace: ${ns}}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: overlap}}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent, namespace: ${ns}}
spec:
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec: {containers: [{name: main, image: x}]}
---
apiVersion: v1
kind: Pod
metadata: {name: unmanaged, namespace: ${ns}}
spec: {nodeName: node-1, terminationGracePeriodSeconds: 1, containers: [{name: main, image: x}]}
`

const statefulSet = `
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: ${ns}}
spec:
  replicas: 1
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      terminationGracePeriodSeconds: 1
      nodeSelector: {kubernetes.io/hostname: node-1}
      tolerations: [{operator: Exists}]
      containers: [{name: main, image: x}]
`

beforeAll(async () => {
  harness = await startEngine()
  await harness.execute({ type: 'cordon' }, node('node-2'))
  await harness.cluster.apply(manifests)
  await eventually('all Pods are ready on node-1', async () => {
    const pods = await listPods('')
    return pods.filter(isReady).length === 13
  })
  // If two PodDisruptionBudgets match a Pod, the controller may update only one, so `overlap` is left out.
  await eventually('the PodDisruptionBudgets count all Pods as healthy', async () => {
    const pdbs = await listPdbs()
    return Object.entries({ web: 3, tight: 2, frozen: 1, all: 2 }).every(([name, count]) =>
      pdbs.some(pdb => pdb.metadata.name === name && at(pdb, 'status', 'currentHealthy') === count),
    )
  })
  await harness.execute({ type: 'uncordon' }, node('node-2'))
})
afterAll(async () => {
  await harness?.stop()
})

const api = () => harness.engine.contexts.get(harness.context)
const listPods = async (app: string) => {
  const labelSelector = app === '' ? '' : `app=${app}`
  return (await api().list(harness.ref('pods', 'x').resource, { namespace: ns, labelSelector })).items
}
const listPdbs = async () =>
  (await api().list(harness.ref('poddisruptionbudgets.policy', 'x').resource, { namespace: ns })).items
const isReady = (pod: unknown): boolean =>
  listAt(pod, 'status', 'conditions').some(
    condition => textAt(condition, 'type') === 'Ready' && textAt(condition, 'status') === 'True',
  ) && at(pod, 'metadata', 'deletionTimestamp') === undefined
const stepNamePrefixes = (plan: Plan): readonly string[] =>
  plan.steps
    .filter(({ problem }) => problem === undefined)
    .map(({ ref }) => (ref?.name ?? '').split('-')[0] ?? '')
const stepsOf = (run: Run, app: string) => run.steps.filter(({ ref }) => ref?.name.startsWith(`${app}-`))
const consequenceText = (plan: Plan): string =>
  plan.consequences.map(({ severity, text }) => `${severity}: ${text}`).join('\n')

it('explains in the plan which Pods will not be evicted, and skips them', async () => {
  const plan = await harness.plan(drain(), node('node-1'))
  expect(stepNamePrefixes(plan).toSorted()).toEqual(['node', 'tight', 'tight', 'web', 'web', 'web'])
  const summary = consequenceText(plan)
  const expected = [
    /danger: 1 Pod cannot be evicted\. PodDisruptionBudget frozen \(maxUnavailable: 0\) .* its only Pod to be healthy/,
    /danger: 2 Pods cannot be evicted\. PodDisruptionBudget all \(minAvailable: 2\) .* all 2 Pods to be healthy/,
    /danger: 1 Pod cannot be evicted\. .*multiple PodDisruptionBudgets: overlap and overlap-2/,
    /danger: 1 Pod will not be evicted\. Pods without a controller/,
    /danger: 1 Pod will not be evicted\. Pods with emptyDir volumes/,
    /info: 1 Pod will not be evicted\. DaemonSet Pods/,
    /info: PodDisruptionBudget web \(minAvailable: 2\) allows evicting 1 of 3 Pods at a time/,
    /node-1 will be cordoned first/,
  ]
  const missing = expected.filter(pattern => !pattern.test(summary))
  reportFigure(
    'operations.drainExplained',
    `${expected.length - missing.length}/${expected.length}`,
    'reasons',
    'all',
  )
  expect(missing, summary).toEqual([])
  const forcedPlan = await harness.plan(
    drain({ deleteEmptyDir: true, deleteUnmanaged: true }),
    node('node-1'),
  )
  expect(stepNamePrefixes(forcedPlan)).toEqual(expect.arrayContaining(['emptydir', 'unmanaged']))
})

it('does not evict a Pod again after it is recreated with the same name', async () => {
  await harness.cluster.apply(statefulSet)
  await eventually('the Pod is ready', async () => (await listPods('db')).some(isReady))
  const [before] = await listPods('db')
  const run = await harness.execute(drain({ podSelector: 'app=db' }), node('node-1'))
  expect(run.steps.map(({ phase }) => phase)).toEqual(['done', 'done'])
  await eventually('the Pod is recreated', async () => (await listPods('db')).some(isReady))
  const [after] = await listPods('db')
  expect(after?.metadata.name).toBe(before?.metadata.name)
  expect(after?.metadata.uid).not.toBe(before?.metadata.uid)
  await harness.cluster.kubectl(['delete', 'statefulset', 'db', '-n', ns])
  await eventually('the Pod is deleted', async () => (await listPods('db')).length === 0)
  await harness.execute({ type: 'uncordon' }, node('node-1'))
})

it('rejects a grace period of 0', async () => {
  await expect(harness.plan(drain({ grace: 0 }), node('node-1'))).rejects.toMatchObject({
    body: { message: expect.stringMatching(/must be at least 1 second/) },
  })
})

it('respects PDBs, reports blocked evictions and keeps completed steps on cancel', async () => {
  const before = new Set((await listPods('web')).map(({ metadata }) => metadata.uid))
  const run = await harness.send(await harness.plan(drain(), node('node-1')))
  let minReady = Number.POSITIVE_INFINITY
  let isDone = false
  const monitor = (async () => {
    while (!isDone) minReady = Math.min(minReady, (await listPods('web')).filter(isReady).length)
  })()
  const blockedState = await run
    .until(
      state =>
        stepsOf(state, 'web').every(({ phase }) => phase === 'done') &&
        stepsOf(state, 'tight')
          .map(({ phase }) => phase)
          .sort()
          .join() === 'blocked,done' &&
        // The first note can predate the status update of the PodDisruptionBudget.
        stepsOf(state, 'tight').some(({ note }) => note?.includes('Currently healthy: 1 of 2.')),
    )
    .finally(() => {
      isDone = true
    })
  await monitor
  const note = stepsOf(blockedState, 'tight').find(({ phase }) => phase === 'blocked')?.note
  expect(note).toContain(
    'PodDisruptionBudget tight (minAvailable: 1) requires 1 healthy Pod. Currently healthy: 1 of 2.',
  )
  reportFigure('operations.drainMinReady', minReady, 'pods', '>= 2')
  expect(minReady).toBeGreaterThanOrEqual(2)
  expect((await listPods('web')).some(({ metadata }) => before.has(metadata.uid))).toBe(false)
  await eventually('the last evicted Pod is replaced', async () => (await listPods('web')).length === 3)
  const after = await listPods('web')
  await run.cancel()
  const finalState = await run.finished()
  expect(finalState).toMatchObject({ phase: 'cancelled', canResume: true })
  expect(at(await harness.get(node('node-1')), 'spec', 'unschedulable')).toBe(true)
  // The eviction is blocked only temporarily, so it stays in the retry plan.
  const retryPlan = await harness.engine.handlers['writes.planRetry'](
    { run: run.id },
    new AbortController().signal,
  )
  expect(stepNamePrefixes(retryPlan)).toEqual(['tight'])
  // Replacement Pods on other nodes were not evicted.
  expect((await listPods('web')).map(({ metadata }) => metadata.uid).sort()).toEqual(
    after.map(({ metadata }) => metadata.uid).sort(),
  )
})

it('reports the blocker on timeout, and succeeds on retry once it is removed', async () => {
  const run = await harness.send(await harness.plan(drain({ timeout: 3 }), node('node-1')))
  const finalState = await run.finished()
  const [step] = finalState.steps.filter(({ phase }) => phase !== 'done')
  expect(step?.error?.message).toMatch(
    /^Timed out after 3 seconds\. PodDisruptionBudget tight .* healthy: 1 of 2\. Pod tight-\S+ is not scheduled/,
  )
  await harness.cluster.kubectl(['delete', 'pdb', 'tight', '-n', ns])
  const resumed = await run.retry()
  expect(stepsOf(resumed, 'tight').map(({ phase }) => phase)).toEqual(['done'])
  // A retry still skips the blocked Pods, and the run fails because they remain.
  const blockedReasons = resumed.steps.flatMap(({ error }) => error?.reason ?? []).sort()
  reportFigure('operations.drainBlocked', blockedReasons.length, 'pods', '6')
  expect([resumed.phase, blockedReasons.join()]).toEqual([
    'failed',
    'ExcludedFromDrain,ExcludedFromDrain,PdbUnsatisfiable,PdbUnsatisfiable,PdbUnsatisfiable,PdbUnsatisfiable',
  ])
})

it("does not treat a PDB's 429 response as a server problem", async () => {
  const [pod] = await listPods('frozen')
  const plan = await harness.plan(
    { type: 'evict', grace: -1 },
    harness.ref('pods', pod?.metadata.name ?? '', ns),
  )
  expect(plan.steps[0]?.problem?.status).toBe(429)
  expect(api().session.state.get().degradation ?? null).toBeNull()
})

it('rejects the plan if no remaining Pod can be evicted', async () => {
  await expect(harness.plan(drain(), node('node-1'))).rejects.toMatchObject({
    body: {
      reason: 'PdbUnsatisfiable',
      message: expect.stringMatching(/No Pods can be evicted\. Pod drain\/\S+: .*PodDisruptionBudget/),
    },
  })
})

const podWithFinalizer = (name: string): string => `
apiVersion: v1
kind: Pod
metadata: {name: ${name}, namespace: ${ns}, labels: {app: finalizer}, finalizers: [test.dev/hold]}
spec: {nodeName: node-2, terminationGracePeriodSeconds: 1, containers: [{name: main, image: x}]}
`
const drainFinalizerPods = drain({ podSelector: 'app=finalizer', deleteUnmanaged: true, timeout: 1 })

it('evicts nothing if the node is uncordoned after planning', async () => {
  await harness.cluster.apply(podWithFinalizer('first'))
  await harness.execute({ type: 'cordon' }, node('node-2'))
  const plan = await harness.plan(drainFinalizerPods, node('node-2'))
  await harness.execute({ type: 'uncordon' }, node('node-2'))
  expect((await (await harness.send(plan)).finished()).steps).toMatchObject([
    { error: { reason: 'NotCordoned' } },
  ])
})

it('reports a Pod scheduled after the review, and the finalizer of a terminating Pod', async () => {
  const plan = await harness.plan(drainFinalizerPods, node('node-2'))
  await harness.cluster.apply(podWithFinalizer('second'))
  const { steps } = await (await harness.send(plan)).finished()
  expect(steps.map(({ error }) => error?.message)).toEqual([
    expect.stringContaining('1 Pod scheduled after your review will not be evicted: drain/second'),
    expect.stringContaining('is still terminating. Waiting for finalizer test.dev/hold'),
  ])
})

it('fails the drain if a Pod is scheduled after the review, and includes that Pod in the retry', async () => {
  const plan = await harness.plan(drainFinalizerPods, node('node-2'))
  await harness.cluster.apply(podWithFinalizer('third'))
  const run = await harness.send(plan)
  expect((await run.finished()).steps.at(-1)?.error?.reason).toBe('NewPodsScheduled')
  expect((await run.retry()).steps.map(({ ref }) => ref?.name)).toContain('third')
})
