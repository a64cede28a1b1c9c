/** As CONTRIBUTING.md describes, one registry entry makes a kind a workload in every feature. */
import { expect, it, vi } from 'vitest'
import type { ApiClient } from '#main/cluster/api/index.ts'
import { LiveView } from '#main/cluster/live/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import { NetworkReader } from '#main/features/network/inputs.ts'
import { planOperation } from '#main/features/operations/operation.ts'
import { watchInventory } from '#main/features/overview/inventory.ts'
import { readRolloutRevisions } from '#main/features/resources/object/rolloutHistory.ts'
import { systemClock as clock, Observable } from '#shared/async/index.ts'
import { kindInfo, kinds, longRunningWorkloads } from '#shared/kinds/index.ts'

vi.mock('#shared/kinds/kindRegistry.ts', async importOriginal => ({
  kindRegistry: {
    ...(await importOriginal<{ kindRegistry: object }>()).kindRegistry,
    'example.com/Worker': {
      navGroup: 'Workloads',
      podTemplate: ['spec', 'pod'],
      revisionKind: { group: 'apps', kind: 'ControllerRevision' },
      operations: ['restart'],
    },
  },
}))

const workerKind = { group: 'example.com', kind: 'Worker' }
const workerResource = { ...workerKind, version: 'v1', resource: 'workers' }
const worker = {
  apiVersion: 'example.com/v1',
  kind: 'Worker',
  metadata: { name: 'mail', uid: '1' },
  spec: { selector: {} },
}
const revision = {
  apiVersion: 'apps/v1',
  kind: 'ControllerRevision',
  metadata: { name: 'mail-1', ownerReferences: [{ uid: '1' }] },
  data: { spec: { pod: { spec: { hostname: 'old' } } } },
}
const api = {
  discovery: new Observable({ readAt: 1, resources: [], failures: [] }),
  session: { state: new Observable({}) },
  findKind: (group: string, kind: string) => ({ ...workerResource, group, kind }),
  get: async () => worker,
  list: async () => ({ items: [revision] }),
} as unknown as ApiClient
const watches = {
  share: (_api: unknown, _target: unknown, stores: { create(): unknown }) => ({
    store: stores.create(),
    phase: new Observable({ phase: 'live' }),
    release: () => undefined,
  }),
} as unknown as Watches

it('counts the kind in Overview', async () => {
  const view = watchInventory({ watches, clock }, api, () => undefined)
  const { workloads } = await vi.waitUntil(view.nextValue)
  view.close()
  expect(workloads.map(({ source }) => source.kind).join()).toBe(
    'Pod,Deployment,StatefulSet,DaemonSet,Job,CronJob,Worker',
  )
})

it("watches the kind's Pod templates in the Network view", () => {
  const view = new LiveView({ api, watches, clock, notify: () => undefined })
  const watchKind = vi.spyOn(view, 'watchKind')
  new NetworkReader(view)
  expect(watchKind.mock.calls.map(([{ kind }]) => kind).join()).toBe(
    'Pod,ReplicationController,Deployment,ReplicaSet,StatefulSet,DaemonSet,Job,CronJob,Worker',
  )
})

it('includes the kind in selector and reference lookups for the map', () => {
  expect(longRunningWorkloads).toContainEqual(workerKind)
  expect(kindInfo(kinds.configMap).usedBy).toContainEqual(workerKind)
})

it("reads the kind's revision history", async () => {
  const revisions = await readRolloutRevisions(api, worker, new AbortController().signal)
  expect(revisions).toMatchObject([{ object: revision.data }])
})

it('restarts the workload using its custom Pod template path', async () => {
  const ref = { resource: workerResource, namespace: 'shop', name: 'mail' }
  const { requests } = await planOperation({ api, info: workerResource, clock } as never, [ref], {
    type: 'restart',
  })
  expect(JSON.parse(String(requests[0]?.body))).toHaveProperty('spec.pod.metadata.annotations')
})
