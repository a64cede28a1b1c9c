import { at, fieldsOf, type KubeObject, type ManagedFieldsEntry } from '#shared/kube/index.ts'
import { foregroundFinalizer, orphanFinalizer } from '../lifecycle/deletion.ts'
import type { Change, StoredResource } from '../store/index.ts'
import { type ControllerClient, isTerminating } from './controllerClient.ts'

interface ObjectLocation {
  readonly resource: StoredResource
  readonly namespace: string
  readonly name: string
}

/**
 * Simulates the garbage collector, with background, foreground and orphan propagation. As upstream, an owner
 * is `solid` if it exists and is not waiting for its dependents to be deleted. Source:
 * kubernetes/pkg/controller/garbagecollector.
 */
export class GarbageCollector {
  readonly #cluster: ControllerClient
  readonly #locations = new Map<string, ObjectLocation>()
  /** Maps an owner's UID to the UIDs of its dependents. */
  readonly #dependents = new Map<string, Set<string>>()
  /** UIDs to process. */
  readonly #queue = new Set<string>()

  constructor(cluster: ControllerClient) {
    this.#cluster = cluster
    for (const resource of cluster.store.resources())
      for (const object of cluster.store.list(resource)) this.#add(resource, object)
    this.#queue.clear()
  }

  onChange(resource: StoredResource, { type, object, previous }: Change): void {
    if (previous !== null) this.#remove(previous)
    if (type !== 'DELETED') {
      this.#add(resource, object)
      return
    }
    for (const uid of this.#dependents.get(object.metadata.uid ?? '') ?? []) this.#queue.add(uid)
    // This may unblock an owner that is waiting for its dependents.
    for (const { uid } of object.metadata.ownerReferences ?? []) this.#queue.add(uid)
  }

  #add(resource: StoredResource, { metadata }: KubeObject): void {
    const { uid, namespace = '', name, ownerReferences = [] } = metadata
    if (uid === undefined) return
    this.#locations.set(uid, { resource, namespace, name })
    for (const owner of ownerReferences) {
      const dependents = this.#dependents.get(owner.uid) ?? new Set()
      this.#dependents.set(owner.uid, dependents.add(uid))
    }
    if (ownerReferences.length > 0 || metadata.deletionTimestamp !== undefined) this.#queue.add(uid)
  }

  #remove({ metadata: { uid = '', ownerReferences = [] } }: KubeObject): void {
    this.#locations.delete(uid)
    for (const owner of ownerReferences) {
      const dependents = this.#dependents.get(owner.uid)
      dependents?.delete(uid)
      if (dependents?.size === 0) this.#dependents.delete(owner.uid)
    }
  }

  /** Drains the queue, including items added while it runs. */
  run(): void {
    for (const uid of this.#queue) {
      this.#queue.delete(uid)
      const entry = this.#find(uid)
      if (entry !== null) this.#process(entry.resource, entry.object)
    }
  }

  #find(uid: string): { readonly resource: StoredResource; readonly object: KubeObject } | null {
    const location = this.#locations.get(uid)
    if (location === undefined) return null
    const object = this.#cluster.store.get(location.resource, location.namespace, location.name)
    return object === null ? null : { resource: location.resource, object }
  }

  #process(resource: StoredResource, object: KubeObject): void {
    const finalizers = object.metadata.finalizers ?? []
    if (isTerminating(object) && finalizers.includes(orphanFinalizer)) this.#orphan(resource, object)
    else if (isTerminating(object) && finalizers.includes(foregroundFinalizer))
      this.#deleteForeground(resource, object)
    else if (!isTerminating(object) && (object.metadata.ownerReferences ?? []).length > 0)
      this.#keepOrDelete(resource, object)
  }

  #dependentsOf({ metadata }: KubeObject) {
    return [...(this.#dependents.get(metadata.uid ?? '') ?? [])]
      .map(uid => this.#find(uid))
      .filter(item => item !== null)
  }

  #orphan(resource: StoredResource, owner: KubeObject): void {
    for (const { resource: dependentResource, object } of this.#dependentsOf(owner))
      this.#removeOwners(dependentResource, object, uid => uid === owner.metadata.uid)
    this.#removeFinalizer(resource, owner, orphanFinalizer)
  }

  /** Deletes the dependents, then removes the owner's finalizer once none of them blocks it. */
  #deleteForeground(resource: StoredResource, owner: KubeObject): void {
    const dependents = this.#dependentsOf(owner)
    for (const { resource: dependentResource, object } of dependents)
      if (!isTerminating(object)) this.#keepOrDelete(dependentResource, object)
    const isBlocked = this.#dependentsOf(owner).some(({ object }) =>
      (object.metadata.ownerReferences ?? []).some(
        item => item.uid === owner.metadata.uid && at(item, 'blockOwnerDeletion') === true,
      ),
    )
    if (!isBlocked) this.#removeFinalizer(resource, owner, foregroundFinalizer)
  }

  #keepOrDelete(resource: StoredResource, object: KubeObject): void {
    const states = (object.metadata.ownerReferences ?? []).map(({ uid }) => ({
      uid,
      state: this.#getOwnerState(uid),
    }))
    if (states.some(({ state }) => state === 'solid')) {
      const staleUids = new Set(states.filter(({ state }) => state !== 'solid').map(({ uid }) => uid))
      if (staleUids.size > 0) this.#removeOwners(resource, object, uid => staleUids.has(uid))
      return
    }
    const hasWaitingOwner = states.some(({ state }) => state === 'waiting')
    const isForeground = hasWaitingOwner && this.#dependentsOf(object).length > 0
    const finalizers = object.metadata.finalizers ?? []
    const policy = finalizers.includes(orphanFinalizer)
      ? 'Orphan'
      : isForeground || finalizers.includes(foregroundFinalizer)
        ? 'Foreground'
        : 'Background'
    this.#cluster.delete(resource, object, { propagationPolicy: policy })
  }

  #getOwnerState(uid: string): 'solid' | 'gone' | 'waiting' {
    const owner = this.#find(uid)
    if (owner === null) return 'gone'
    const isWaiting =
      isTerminating(owner.object) && (owner.object.metadata.finalizers ?? []).includes(foregroundFinalizer)
    return isWaiting ? 'waiting' : 'solid'
  }

  #removeOwners(resource: StoredResource, object: KubeObject, shouldRemove: (uid: string) => boolean): void {
    const { ownerReferences = [], ...metadata } = object.metadata
    const remaining = ownerReferences.filter(({ uid }) => !shouldRemove(uid))
    const owners = remaining.length === 0 ? {} : { ownerReferences: remaining }
    const managedFields = metadata.managedFields?.map(entry => withoutReferences(entry, shouldRemove))
    const managers = managedFields === undefined ? {} : { managedFields }
    this.#cluster.update(resource, { ...object, metadata: { ...metadata, ...managers, ...owners } })
  }

  #removeFinalizer(resource: StoredResource, object: KubeObject, finalizer: string): void {
    const latest = this.#cluster.getLatest(resource, object)
    if (latest !== null) this.#cluster.update(resource, withoutFinalizer(latest, finalizer))
  }
}

/** Removes the matching owner references from a managedFields entry. */
function withoutReferences(
  entry: ManagedFieldsEntry,
  shouldRemove: (uid: string) => boolean,
): ManagedFieldsEntry {
  const fields = fieldsOf(entry.fieldsV1)
  const { 'f:ownerReferences': references, ...otherMetadata } = fieldsOf(fields['f:metadata'])
  if (references === undefined) return entry
  const shouldKeep = (key: string): boolean => {
    const [, uid] = /^k:\{"uid":"([^"]*)"\}$/.exec(key) ?? []
    return uid === undefined ? key !== '.' : !shouldRemove(uid)
  }
  const remaining = Object.entries(fieldsOf(references)).filter(([key]) => shouldKeep(key))
  const ownerFields =
    remaining.length === 0 ? {} : { 'f:ownerReferences': Object.fromEntries([['.', {}], ...remaining]) }
  const metadata = { ...otherMetadata, ...ownerFields }
  const { 'f:metadata': _metadata, ...rest } = fields
  const isEmpty = Object.keys(metadata).length === 0
  return { ...entry, fieldsV1: isEmpty ? rest : { ...rest, 'f:metadata': metadata } }
}

export function withoutFinalizer(object: KubeObject, finalizer: string): KubeObject {
  const { finalizers = [], ...metadata } = object.metadata
  const remaining = finalizers.filter(item => item !== finalizer)
  return { ...object, metadata: remaining.length === 0 ? metadata : { ...metadata, finalizers: remaining } }
}
