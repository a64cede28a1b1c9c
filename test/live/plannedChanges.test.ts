/** Compares the planned changes of subresource writes with what a real API server then stores. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { waitForSettled } from '#main/cluster/live/index.ts'
import type { PlannedChanges } from '#main/features/writes/types.ts'
import type { Operation, Plan } from '#shared/ipc/index.ts'
import type { KubeObject, ObjectRef } from '#shared/kube/index.ts'
import { type Cluster, startCluster } from '../cluster/harness/index.ts'
import { eventually } from './operationsEngine.ts'
import { startWriteHarness, type WriteHarness } from './writesEngine.ts'

let cluster: Cluster
let app: WriteHarness
const signal = new AbortController().signal
const ref = (group: string, resource: string, name: string, namespace = 'default'): ObjectRef => ({
  resource: { group, version: 'v1', resource },
  namespace,
  name,
})
const pool = ref('example.com', 'pools', 'main')
const manifests = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: pools.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Pool, plural: pools}
  versions:
    - name: v1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      subresources: {scale: {specReplicasPath: .spec.workers.count, statusReplicasPath: .status.count}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {nodeName: node-2, containers: [{name: main, image: x}]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: pools}
rules: [{apiGroups: [example.com], resources: ['*'], verbs: ['*']}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: pools}
roleRef: {kind: Role, name: pools}
subjects: [{kind: User, name: team}]`
const podYaml = (name: string, volumes = ''): string => `
apiVersion: v1
kind: Pod
metadata: {name: ${name}, labels: {app: bare}}
spec: {nodeName: node-1, containers: [{name: main, image: x}], volumes: [${volumes}]}`

beforeAll(async () => {
  cluster = await startCluster()
  await cluster.apply(
    [manifests, podYaml('evicted'), podYaml('drained'), podYaml('kept', '{name: tmp, emptyDir: {}}')].join(
      '\n---',
    ),
  )
  await cluster.kubectl(['wait', '--for=condition=Established', 'crd/pools.example.com'])
  await cluster.apply(
    'apiVersion: example.com/v1\nkind: Pool\nmetadata: {name: main}\nspec: {workers: {count: 1}}',
  )
  app = await startWriteHarness(cluster.kubeconfig)
})
afterAll(async () => {
  await app?.stop()
  await cluster?.stop()
})

const planOperation = (operation: Operation, target: ObjectRef, { engine, context } = app): Promise<Plan> =>
  engine.handlers['operations.plan']({ context, targets: [target], operation }, signal)

/** Returns the planned changes after applying them. No policy effect or gap may be predicted for them. */
async function applyOperation(operation: Operation, target: ObjectRef): Promise<PlannedChanges['changes']> {
  const plan = await planOperation(operation, target)
  const steps = [...plan.steps.keys()]
  const { changes, unpreviewed } = app.engine.writes.getChanges(plan.id, steps)
  const impact = await waitForSettled(
    notify => app.engine.handlers['impact.ofPlan']({ plan: plan.id, steps }, notify),
    ({ state }) => state === 'none' || state === 'done',
    signal,
    30_000,
  )
  expect(unpreviewed).toEqual([])
  expect(impact).toMatchObject({ state: 'done', effects: [], gaps: [] })
  await app.waitForRun(await app.send(plan))
  return changes
}

async function listBarePods(): Promise<string> {
  return (await cluster.kubectl(['get', 'pods', '-l', 'app=bare', '-o', 'name'])).stdout.trim()
}

it.each([ref('apps', 'deployments', 'web'), pool])('predicts scaled $resource.resource', async target => {
  const summarize = (object: KubeObject | null): unknown => [object?.kind, object?.metadata.uid, object?.spec]
  for (const replicas of [0, 3]) {
    const original = await app.get(target)
    const changes = await applyOperation({ type: 'scale', replicas }, target)
    const stored = await app.get(target)
    expect(stored.spec).not.toEqual(original.spec)
    expect(changes.flatMap(({ before, after }) => [before, after]).map(summarize)).toEqual(
      [original, stored].map(summarize),
    )
  }
})

it('reports scaling as unpreviewed if the CRD is forbidden', async () => {
  const team = await startWriteHarness(cluster.userKubeconfig('team'))
  try {
    const plan = await planOperation({ type: 'scale', replicas: 7 }, pool, team)
    expect(plan.canSend).toBe(true)
    expect(team.engine.writes.getChanges(plan.id, [0])).toMatchObject({
      changes: [],
      unpreviewed: [{ kind: 'Pool', manifest: null }],
    })
  } finally {
    await team.stop()
  }
})

it('predicts an eviction as a deletion, and a drain as a cordon with the evictions that it sends', async () => {
  const deletion = (name: string): object => ({ before: { kind: 'Pod', metadata: { name } }, after: null })
  expect(await applyOperation({ type: 'evict', grace: 1 }, ref('', 'pods', 'evicted'))).toMatchObject([
    { ...deletion('evicted'), removal: 'evict' },
  ])
  await eventually('the Pod is deleted', async () => !(await listBarePods()).includes('evicted'))
  const node = ref('', 'nodes', 'node-1', '')
  const changes = await applyOperation(
    {
      type: 'drain',
      grace: 1,
      timeout: 30,
      deleteEmptyDir: false,
      deleteUnmanaged: true,
      podSelector: 'app=bare',
    },
    node,
  )
  const cordoned = { kind: 'Node', spec: { unschedulable: true } }
  expect(changes).toMatchObject([{ after: cordoned }, deletion('drained')])
  expect(await app.get(node)).toMatchObject(cordoned)
  expect(await listBarePods()).toBe('pod/kept')
})
