import type { Clock, Timer } from '#shared/async/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import type { Change, StoredResource } from '../store/index.ts'
import {
  ControllerClient,
  type ControllerOptions,
  isTerminating,
  type ResourceObject,
  resourceTypes,
} from './controllerClient.ts'
import { reconcileCrd } from './crds.ts'
import { reconcileDaemonSet } from './daemonSets.ts'
import { reconcileDeployment } from './deployments.ts'
import { reconcileService } from './endpoints.ts'
import { GarbageCollector } from './garbageCollector.ts'
import { reconcileCronJob, reconcileJob } from './jobs.ts'
import { Kubelet } from './kubelet.ts'
import { finalizeNamespace, initializeNamespace } from './namespaces.ts'
import { reconcilePdb } from './pdb.ts'
import { reconcileReplicaSet } from './replicas.ts'
import { reconcileStatefulSet } from './statefulSets.ts'
import { reconcileStorage } from './storage.ts'

/** Delays reconciliation so that users can watch each step. */
const reconcileDelayMs = 250

type Reconciler = (cluster: ControllerClient, object: KubeObject) => void

const keyOf = ({ group, resource }: StoredResource): string => `${group}/${resource}`

/** In reconciliation order. */
const reconcilers: ReadonlyMap<string, Reconciler> = new Map([
  [keyOf(resourceTypes.deployments), reconcileDeployment],
  [keyOf(resourceTypes.replicaSets), reconcileReplicaSet],
  [keyOf(resourceTypes.statefulSets), reconcileStatefulSet],
  [keyOf(resourceTypes.daemonSets), reconcileDaemonSet],
  ['batch/jobs', reconcileJob],
  ['batch/cronjobs', reconcileCronJob],
])

/**
 * Simulated controllers that react to client writes. A workload is reconciled only after a client has written
 * it or one of its dependents, which makes it "managed". Other workloads keep their initial state.
 */
export class Controllers {
  readonly #cluster: ControllerClient
  readonly #clock: Clock
  readonly #garbageCollector: GarbageCollector
  readonly #kubelet: Kubelet
  readonly #unsubscribe: () => void
  readonly #managed = new Map<string, ResourceObject>()
  /** UIDs of managed workloads that need reconciling. */
  readonly #dirty = new Set<string>()
  /** Namespaces and CRDs to reconcile in the next run, keyed by UID. */
  readonly #namespaceQueue = new Map<string, KubeObject>()
  readonly #crdQueue = new Map<string, KubeObject>()
  /** Namespaces whose PDBs need recalculating. */
  readonly #pdbNamespaces = new Set<string>()
  /** Namespaces whose Service endpoints may have changed. */
  readonly #serviceNamespaces = new Set<string>()
  #timer: Timer | null = null
  #dueAt = Number.POSITIVE_INFINITY

  constructor(options: ControllerOptions) {
    this.#cluster = new ControllerClient(options)
    this.#clock = options.clock
    this.#garbageCollector = new GarbageCollector(this.#cluster)
    this.#kubelet = new Kubelet(this.#cluster)
    this.#unsubscribe = options.store.subscribe((resource, change) => this.#onChange(resource, change))
  }

  /** Called after each client write. */
  onWrite(resource: StoredResource, before: KubeObject | null, after: KubeObject | null): void {
    const object = after ?? before
    if (object === null) return
    this.#manage(resource, object)
    this.#enqueue(object)
    if (keyOf(resource) === keyOf(resourceTypes.services))
      this.#serviceNamespaces.add(object.metadata.namespace ?? '')
    this.#schedule(reconcileDelayMs)
  }

  isManaged(uid: string): boolean {
    return this.#managed.has(uid)
  }

  stop(): void {
    this.#unsubscribe()
    this.#timer?.cancel()
    this.#timer = null
  }

  /** Starts managing the object, if it is a workload, and its owners. */
  #manage(resource: StoredResource, object: KubeObject): void {
    const { uid, namespace = '', ownerReferences = [] } = object.metadata
    if (uid !== undefined && reconcilers.has(keyOf(resource))) this.#managed.set(uid, { resource, object })
    for (const owner of ownerReferences) {
      const group = owner.apiVersion.includes('/') ? (owner.apiVersion.split('/')[0] ?? '') : ''
      const ownerResource = { group, resource: `${owner.kind.toLowerCase()}s` }
      if (!reconcilers.has(keyOf(ownerResource)) || this.#managed.has(owner.uid)) continue
      const ownerObject = this.#cluster.store.get(ownerResource, namespace, owner.name)
      if (ownerObject?.metadata.uid === owner.uid) this.#manage(ownerResource, ownerObject)
    }
  }

  #onChange(resource: StoredResource, change: Change): void {
    this.#garbageCollector.onChange(resource, change)
    this.#kubelet.onChange(resource, change)
    const { object, type, previous } = change
    const { uid = '', namespace = '' } = object.metadata
    const key = keyOf(resource)
    // Workloads owned by a managed workload become managed too.
    if (type === 'DELETED') this.#managed.delete(uid)
    else if (reconcilers.has(key) && this.#hasManagedOwner(object))
      this.#managed.set(uid, { resource, object })
    if (previous !== null) this.#enqueue(previous)
    this.#enqueue(object)
    if (key === keyOf(resourceTypes.nodes)) this.#enqueueDaemonSets()
    if (key === keyOf(resourceTypes.pods) || key === keyOf(resourceTypes.pdbs))
      this.#pdbNamespaces.add(namespace)
    const affectsEndpoints =
      key === keyOf(resourceTypes.pods) && (this.#hasManagedOwner(object) || isTerminating(object))
    if (affectsEndpoints) this.#serviceNamespaces.add(namespace)
    if (
      key === keyOf(resourceTypes.namespaces) &&
      type !== 'DELETED' &&
      (previous === null || isTerminating(object))
    )
      this.#namespaceQueue.set(uid, object)
    if (key === keyOf(resourceTypes.crds) && type !== 'DELETED') this.#crdQueue.set(uid, object)
    this.#schedule(reconcileDelayMs)
  }

  /** Queues the object and its owners, if they are managed. */
  #enqueue({ metadata: { uid = '', ownerReferences = [] } }: KubeObject): void {
    if (this.#dirty.has(uid)) return
    if (this.#managed.has(uid)) this.#dirty.add(uid)
    for (const reference of ownerReferences) {
      const owner = this.#managed.get(reference.uid)
      if (owner !== undefined) this.#enqueue(owner.object)
    }
  }

  #enqueueDaemonSets(): void {
    for (const [uid, { resource }] of this.#managed)
      if (resource.resource === resourceTypes.daemonSets.resource) this.#dirty.add(uid)
  }

  #hasManagedOwner({ metadata }: KubeObject): boolean {
    return (metadata.ownerReferences ?? []).some(({ uid }) => this.#managed.has(uid))
  }

  #schedule(delayMs: number): void {
    const dueAt = this.#clock.elapsed() + delayMs
    if (this.#timer !== null && this.#dueAt <= dueAt) return
    this.#timer?.cancel()
    this.#dueAt = dueAt
    this.#timer = this.#clock.after(delayMs, () => {
      this.#timer = null
      this.#run()
    })
  }

  #run(): void {
    this.#reconcileCrds()
    this.#reconcileNamespaces()
    this.#reconcileWorkloads()
    const nextDelayMs = this.#kubelet.run()
    this.#garbageCollector.run()
    reconcileStorage(this.#cluster)
    for (const namespace of drain(this.#pdbNamespaces))
      for (const pdb of this.#cluster.store.list(resourceTypes.pdbs, namespace))
        if (!isTerminating(pdb)) reconcilePdb(this.#cluster, pdb)
    for (const namespace of drain(this.#serviceNamespaces))
      for (const service of this.#cluster.store.list(resourceTypes.services, namespace))
        reconcileService(this.#cluster, service)
    if (nextDelayMs !== null) this.#schedule(Math.max(reconcileDelayMs, nextDelayMs))
  }

  #reconcileCrds(): void {
    for (const queued of drain(this.#crdQueue)) {
      const crd = this.#cluster.getLatest(resourceTypes.crds, queued)
      if (crd === null) continue
      reconcileCrd(this.#cluster, crd)
      if (isTerminating(crd)) this.#requeue(this.#crdQueue, resourceTypes.crds, crd)
    }
  }

  #reconcileNamespaces(): void {
    for (const queued of drain(this.#namespaceQueue)) {
      const namespace = this.#cluster.getLatest(resourceTypes.namespaces, queued)
      if (namespace === null) continue
      if (isTerminating(namespace)) finalizeNamespace(this.#cluster, namespace)
      else initializeNamespace(this.#cluster, namespace)
      if (isTerminating(namespace)) this.#requeue(this.#namespaceQueue, resourceTypes.namespaces, namespace)
    }
  }

  /** If the object still exists, reconciles it again after the next store change. */
  #requeue(queue: Map<string, KubeObject>, resource: StoredResource, object: KubeObject): void {
    const current = this.#cluster.getLatest(resource, object)
    if (current !== null) queue.set(current.metadata.uid ?? '', current)
  }

  #reconcileWorkloads(): void {
    const changed = drain(this.#dirty).flatMap(uid => this.#managed.get(uid) ?? [])
    for (const [key, reconcile] of reconcilers)
      for (const { resource, object } of changed) {
        const current = keyOf(resource) === key ? this.#cluster.getLatest(resource, object) : null
        if (current !== null) reconcile(this.#cluster, current)
      }
  }
}

function drain<Item>(queue: Map<string, Item> | Set<Item>): readonly Item[] {
  const items = [...queue.values()]
  queue.clear()
  return items
}
