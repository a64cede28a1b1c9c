import type { SnapshotStore } from '#main/offline/simulator/store/index.ts'
import { toInteger } from '#main/offline/simulator/tables/index.ts'
import { at, isPodReady, type KubeObject, listAt } from '#shared/kube/index.ts'
import { nodeNames } from './builder.ts'
import { type EventSeries, makeBackOffEvent, makeStartedEvent } from './incidents.ts'
import { kinds } from './kinds.ts'
import { minuteMs, toMicroTime, toTimestamp } from './objects.ts'
import { fraudWorkload } from './payments.ts'
import { makeContainerStatus } from './pods.ts'
import { makeContainer } from './workloads.ts'

/** Shallow-merges fields into an object's `spec` or `status`. */
export function mergeFields(object: KubeObject, part: 'spec' | 'status', fields: object): KubeObject {
  return { ...object, [part]: { ...(object[part] as object), ...fields } }
}

export function renewNodeLeases(store: SnapshotStore, now: number): void {
  for (const node of nodeNames) {
    const lease = store.get(kinds.Lease, 'kube-node-lease', node)
    if (lease !== null) store.put(kinds.Lease, mergeFields(lease, 'spec', { renewTime: toMicroTime(now) }))
  }
}

/** Varies the CPU utilization reported by the `web` autoscaler. */
export function updateAutoscalerMetrics(store: SnapshotStore, random: () => number): void {
  const autoscaler = store.get(kinds.HorizontalPodAutoscaler, 'shop', 'web')
  if (autoscaler === null) return
  const utilization = 48 + Math.round(random() * 20)
  const current = { averageUtilization: utilization, averageValue: `${Math.round(utilization * 2.5)}m` }
  const metrics = [{ type: 'Resource', resource: { name: 'cpu', current } }]
  store.put(kinds.HorizontalPodAutoscaler, mergeFields(autoscaler, 'status', { currentMetrics: metrics }))
}

/** Records another restart of the crash-looping Pod, with its events. */
export function recordCrash(store: SnapshotStore, now: number): void {
  for (const pod of store.collection(kinds.Pod).list('payments')) {
    if (pod.metadata.labels?.['app.kubernetes.io/name'] !== fraudWorkload.name || isPodReady(pod)) continue
    const previousRestarts = toInteger(at(listAt(pod, 'status', 'containerStatuses')[0], 'restartCount'))
    // A replacement Pod may not be scheduled yet.
    if (previousRestarts === 0) continue
    const restarts = previousRestarts + 1
    const container = makeContainer(fraudWorkload)
    const state = { type: 'crashLooping', restarts, lastRestartAgeMs: 0 } as const
    const status = makeContainerStatus(pod, container, state, now)
    const updated = mergeFields(pod, 'status', { containerStatuses: [status] })
    const crashedPod = store.put(kinds.Pod, touchManagedFields(updated, 'kubelet', now))
    upsertEvent(store, event => makeBackOffEvent(crashedPod, { ...event, count: event.count + 2 }), now)
    upsertEvent(store, event => makeStartedEvent(crashedPod, { ...event, count: event.count + 1 }), now)
  }
}

/** Increments the count of an existing Event, or creates it. */
function upsertEvent(
  store: SnapshotStore,
  createEvent: (series: EventSeries) => KubeObject,
  now: number,
): void {
  const template = createEvent({ firstSeen: now, lastSeen: now, count: 0 })
  const getUid = (event: KubeObject) => (event.involvedObject as { readonly uid?: string }).uid
  const events = store.collection(kinds.Event).list(template.metadata.namespace)
  const existing = events.find(
    event => event.reason === template.reason && getUid(event) === getUid(template),
  )
  if (existing === undefined) {
    store.put(kinds.Event, createEvent({ firstSeen: now - minuteMs, lastSeen: now, count: 1 }))
    return
  }
  const updated = createEvent({
    firstSeen: Date.parse(String(existing.firstTimestamp)),
    lastSeen: now,
    count: Number(existing.count),
  })
  store.put(kinds.Event, { ...updated, metadata: existing.metadata })
}

/** Updates the timestamp of a managedFields entry. */
export function touchManagedFields(object: KubeObject, manager: string, now: number): KubeObject {
  const managedFields = (object.metadata.managedFields ?? []).map(entry =>
    entry.manager === manager ? { ...entry, time: toTimestamp(now) } : entry,
  )
  return { ...object, metadata: { ...object.metadata, managedFields } }
}
