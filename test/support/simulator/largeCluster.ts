import { seededRandom } from '#main/offline/sample/activity.ts'
import { registry } from '#main/offline/sample/builder.ts'
import { mergeFields, touchManagedFields } from '#main/offline/sample/heartbeats.ts'
import { kinds } from '#main/offline/sample/kinds.ts'
import { withManagerEntries } from '#main/offline/sample/managedFields.ts'
import { makeObject, stableSuffix, stableUid, toTimestamp } from '#main/offline/sample/objects.ts'
import { makeContainerStatus, makePodConditions, makePodSpec } from '#main/offline/sample/pods.ts'
import { SnapshotStore } from '#main/offline/simulator/store/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'

const namespaces = ['shop', 'payments', 'platform', 'search', 'batch'] as const
const podsPerReplicaSet = 50
const image = `${registry}/shop/web:2.14.1`
const container = { name: 'web', image, port: 8080 }

/** Creates a Pod whose name, IP and node are derived from its index. */
function generatePod(index: number, generation: number, createdAt: number, template: Template): KubeObject {
  const namespace = namespaces[index % namespaces.length] ?? namespaces[0]
  const replicaSet = `web-${Math.floor(index / podsPerReplicaSet)}-${stableSuffix(9, String(Math.floor(index / podsPerReplicaSet)))}`
  const name = `${replicaSet}-${stableSuffix(5, String(index), String(generation))}`
  const labels = {
    'app.kubernetes.io/name': 'web',
    team: namespace,
    'pod-template-hash': replicaSet.slice(-9),
  }
  const node = `node-${index % 200}`
  const base = makeObject('Pod', namespace, name, createdAt, {
    labels,
    spec: { ...template.spec, nodeName: node },
    status: { ...template.status, podIP: podIp(index), podIPs: [{ ip: podIp(index) }] },
  })
  const owner = {
    apiVersion: 'apps/v1',
    kind: 'ReplicaSet',
    name: replicaSet,
    uid: stableUid('ReplicaSet', namespace, replicaSet),
    controller: true,
    blockOwnerDeletion: true,
  }
  const { managedFields } = template
  return { ...base, metadata: { ...base.metadata, ownerReferences: [owner], managedFields } }
}

const podIp = (index: number): string =>
  `10.${64 + ((index >> 16) & 63)}.${(index >> 8) & 255}.${index & 255}`

/** Fields shared by all generated Pods, to save memory. */
interface Template {
  readonly spec: Readonly<Record<string, unknown>>
  readonly status: Readonly<Record<string, unknown>>
  readonly managedFields: NonNullable<KubeObject['metadata']['managedFields']>
}

function createTemplate(now: number): Template {
  const spec = makePodSpec(container)
  const base = makeObject('Pod', 'shop', 'web', now, { spec })
  const status = {
    phase: 'Running',
    conditions: makePodConditions(now, true, now),
    hostIP: '10.20.0.11',
    startTime: toTimestamp(now),
    containerStatuses: [makeContainerStatus(base, container, { type: 'running' }, now)],
    qosClass: 'Burstable',
  }
  const managedPod = withManagerEntries(base, [
    { manager: 'kube-controller-manager', time: now, fields: { spec } },
    { manager: 'kubelet', subresource: 'status', time: now, fields: { status } },
  ])
  return { spec, status, managedFields: managedPod.metadata.managedFields ?? [] }
}

/** A store with `count` running pods in five namespaces. */
export function createLargeStore(count: number, now: number, historyLimit: number): SnapshotStore {
  const store = new SnapshotStore({ historyLimit, firstVersion: 1000 })
  const template = createTemplate(now)
  for (const name of namespaces)
    store.load(
      kinds.Namespace,
      makeObject('Namespace', '', name, now, {
        labels: { 'kubernetes.io/metadata.name': name },
        status: { phase: 'Active' },
      }),
    )
  for (let index = 0; index < count; index++)
    store.load(kinds.Pod, generatePod(index, 0, now - (index % 86_400) * 1000, template))
  return store
}

/** How often pending changes are applied. */
const tickMs = 10

/** One in this many changes replaces a Pod. The rest restart its container. */
const replacedOneIn = 20

/** Changes the Pods of a generated store at a steady rate. Deterministic for a given seed. */
export class Churn {
  readonly #store: SnapshotStore
  readonly #random: () => number
  readonly #pods: KubeObject[]
  readonly #template: Template
  #timer: NodeJS.Timeout | null = null
  #changes = 0
  #generation = 0

  constructor(store: SnapshotStore, seed: number) {
    this.#store = store
    this.#random = seededRandom(seed)
    this.#pods = store.collection(kinds.Pod).list()
    this.#template = createTemplate(Date.now())
  }

  /** Changes made so far. */
  get changes(): number {
    return this.#changes
  }

  /** @param rate changes per second */
  start(rate: number): void {
    if (rate <= 0) return
    const startedAt = performance.now()
    this.#timer = setInterval(() => {
      const targetCount = Math.floor(((performance.now() - startedAt) / 1000) * rate)
      while (this.#changes < targetCount) this.step(Date.now())
    }, tickMs)
  }

  stop(): void {
    if (this.#timer !== null) clearInterval(this.#timer)
    this.#timer = null
  }

  /** Applies one change. A replacement counts as two. */
  step(now: number): void {
    const index = Math.floor(this.#random() * this.#pods.length)
    const pod = this.#pods[index]
    if (pod === undefined) return
    if (Math.floor(this.#random() * replacedOneIn) === 0) this.#replace(index, pod, now)
    else this.#restart(index, pod, now)
  }

  #restart(index: number, pod: KubeObject, now: number): void {
    const { containerStatuses } = pod.status as {
      readonly containerStatuses: readonly { readonly restartCount: number }[]
    }
    const restarts = (containerStatuses[0]?.restartCount ?? 0) + 1
    const status = makeContainerStatus(
      pod,
      container,
      { type: 'running', restarts, lastRestartAgeMs: 0 },
      now,
    )
    const changed = touchManagedFields(
      mergeFields(pod, 'status', { containerStatuses: [status] }),
      'kubelet',
      now,
    )
    this.#pods[index] = this.#store.put(kinds.Pod, changed)
    this.#changes++
  }

  #replace(index: number, pod: KubeObject, now: number): void {
    this.#store.remove(kinds.Pod, pod.metadata.namespace ?? '', pod.metadata.name)
    this.#pods[index] = this.#store.put(
      kinds.Pod,
      generatePod(index, ++this.#generation, now, this.#template),
    )
    this.#changes += 2
  }
}
