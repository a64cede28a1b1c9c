/** Compares lists with kubectl cell by cell, before and after changes and connection faults. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { type Cluster, type FaultProxy, startCluster, startProxy } from '../cluster/harness/index.ts'
import { isSoak } from '../support/soak.ts'
import { reportFigure } from './figures.ts'
import { type WatchedView, waitUntilEqual, watchView } from './kubectlTable.ts'
import {
  buildManifests,
  comparedKinds,
  kindName,
  prerequisites,
  removedObjects,
  seedCluster,
} from './listFixtures.ts'
import { isLive, phasesOf, type RunningApp, startGatehouse, tableViewParams } from './runningApp.ts'

let cluster: Cluster
let proxy: FaultProxy
let app: RunningApp
/** Tolerance for Event ages, which arrive as text and can lag on a busy machine. */
const ageToleranceMs = 30_000
const views = new Map<string, WatchedView>()
const apiGroupCount = new Set(comparedKinds.map(({ group }) => group)).size

beforeAll(async () => {
  cluster = await startCluster()
  proxy = await startProxy(cluster)
  await seedCluster(cluster)
  app = await startGatehouse({ kubeconfig: proxy.kubeconfig })
  const { id } = await app.openContext()
  for (const resource of comparedKinds) {
    const view = watchView(onFrame => app.client.open('tables.view', tableViewParams(id, resource), onFrame))
    views.set(kindName(resource), view)
  }
  await Promise.all([...views.values()].map(({ stream }) => stream.until(isLive)))
})
afterAll(async () => {
  await app?.stop()
  await proxy?.stop()
  await cluster?.stop()
})

/** Compares every kind, with two kubectl processes at a time. */
async function compareAll(figureId: string): Promise<void> {
  const mismatches: string[] = []
  let matchCount = 0
  const queue = [...views]
  const runWorker = async (): Promise<void> => {
    for (let next = queue.pop(); next !== undefined; next = queue.pop()) {
      const [kind, view] = next
      const differences = await waitUntilEqual(cluster, kind, view, undefined, ageToleranceMs)
      if (differences.length === 0) matchCount++
      else mismatches.push(`${kind}: ${differences.slice(0, 3).join('; ')}`)
    }
  }
  await Promise.all([runWorker(), runWorker()])
  reportFigure(figureId, `${matchCount}/${views.size}`, `kinds of ${apiGroupCount} groups`, 'all')
  expect(mismatches).toEqual([])
}

const countRows = (): number =>
  [...views.values()].reduce((sum, { receiver }) => sum + receiver.window().length, 0)

it("lists match kubectl's columns, names, counts and cells", async () => {
  expect(apiGroupCount).toBeGreaterThanOrEqual(12)
  await compareAll('lists.equal')
  for (const [kind, { receiver }] of views) expect(receiver.window().length, kind).toBeGreaterThan(0)
  reportFigure('lists.rows', countRows(), 'rows', '>= 100')
  expect(countRows()).toBeGreaterThanOrEqual(100)
})

it('lists still match after many random changes', async () => {
  const minChanges = isSoak ? 1000 : 150
  let changeCount = 0
  // A busy machine needs more rounds. Each has its own namespace and seeds.
  for (let round = 1; changeCount < minChanges; round++) {
    const kinds = ['pods', 'configmaps'] as const
    const options = { rate: isSoak ? 250 : 50, seconds: 2, namespace: `churn-${round}` }
    for (const counts of await Promise.all(
      kinds.map((kind, index) => cluster.churn({ ...options, kind, seed: 2 * round + index })),
    )) {
      changeCount += counts.created + counts.updated + counts.deleted
      expect(counts.failed).toBe(0)
    }
  }
  await cluster.apply(buildManifests('after'))
  await cluster.kubectl(['delete', '-n', 'lists', '--wait=false', ...removedObjects])
  reportFigure('lists.changes', changeCount, 'changes', `>= ${minChanges}`)
  expect(changeCount).toBeGreaterThanOrEqual(minChanges)
  await compareAll('lists.equal.churn')
})

it('lists still match after changes during a disconnect', async () => {
  const faultId = await proxy.addFault({ action: 'reset' })
  expect(await proxy.cut()).toBeGreaterThan(0)
  await cluster.churn({ kind: 'configmaps', rate: 50, seconds: 1, seed: 7, namespace: 'churn-cut' })
  await proxy.clearFaults(faultId)
  await compareAll('lists.equal.cut')
})

it('lists still match after their resourceVersions expire', async () => {
  await proxy.addFault({ action: 'gone-event', open: true, count: views.size, match: { watch: true } })
  await cluster.apply(buildManifests('before'))
  // Each watch receives 410 Gone with its next event.
  await expect.poll(async () => (await proxy.stats()).faults[0]?.hits ?? 0).toBeGreaterThan(10)
  await proxy.clearFaults()
  await compareAll('lists.equal.gone')
})

it('lists still match after an API server restart', async () => {
  await cluster.takeDown()
  await Promise.all(
    [...views.values()].map(({ stream }) => stream.until(frame => phasesOf(frame).includes('stale'))),
  )
  expect(countRows()).toBeGreaterThanOrEqual(100)
  await cluster.bringUp()
  // The server responds before `bringUp` returns, so views may already be live.
  const restartedAt = performance.now()
  await Promise.all([...views.values()].map(({ stream }) => stream.until(isLive)))
  reportFigure('recovery.restart', Math.round(performance.now() - restartedAt), 'ms', '<= 20000')
  await cluster.churn({ kind: 'configmaps', rate: 50, seconds: 1, seed: 11, namespace: 'churn-restart' })
  await compareAll('lists.equal.restart')
})

it('updates the columns of an open list when its CRD changes', async () => {
  await cluster.apply(prerequisites.replace('{name: Oil, type: string', '{name: Fuel, type: string'))
  expect(await waitUntilEqual(cluster, 'lanterns.example.com', views.get('lanterns.example.com')!)).toEqual(
    [],
  )
})

it('an initially empty list matches kubectl after an object is added', async () => {
  const { id } = await app.openContext()
  const resource = { group: '', version: 'v1', resource: 'replicationcontrollers' }
  const emptyView = watchView(onFrame =>
    app.client.open('tables.view', tableViewParams(id, resource), onFrame),
  )
  await emptyView.stream.until(isLive)
  expect(emptyView.receiver.frame?.total).toBe(0)
  await cluster.apply(`
apiVersion: v1
kind: ReplicationController
metadata: {name: first, namespace: lists}
spec: {replicas: 0, selector: {app: first}, template: {metadata: {labels: {app: first}}, spec: {containers: [{name: a, image: a}]}}}
`)
  await emptyView.stream.until(({ total }) => total === 1)
  expect(await waitUntilEqual(cluster, 'replicationcontrollers', emptyView)).toEqual([])
  emptyView.close()
})
