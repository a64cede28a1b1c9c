import { getOrCreate } from '#shared/async/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { Collection, keyOf, objectKey } from './collection.ts'
import type { Change } from './history.ts'
import type { PackedObject } from './packed.ts'

/** Identifies a collection by group and plural name, independent of API version. */
export interface StoredResource {
  readonly group: string
  readonly resource: string
}

export type StoreListener = (resource: StoredResource, change: Change) => void

export interface StoreOptions {
  /** Number of changes kept per resource. Watches that start earlier must relist. */
  readonly historyLimit?: number
  /** The initial resource version. */
  readonly firstVersion?: number
}

/** An in-memory object store with a single resource version counter. Objects are immutable. */
export class SnapshotStore {
  readonly #collections = new Map<string, Collection>()
  readonly #historyLimit: number
  readonly #listeners = new Set<StoreListener>()
  #version: number

  constructor({ historyLimit = 10_000, firstVersion = 1 }: StoreOptions = {}) {
    this.#historyLimit = historyLimit
    this.#version = firstVersion
  }

  /** Resource version of the latest change to any resource. */
  get version(): number {
    return this.#version
  }

  collection({ group, resource }: StoredResource): Collection {
    const key = `${group}/${resource}`
    return getOrCreate(this.#collections, key, () => new Collection(this.#historyLimit, 0))
  }

  get(resource: StoredResource, namespace: string, name: string): KubeObject | null {
    return this.collection(resource).get(namespace, name)
  }

  /** Returns objects sorted by namespace and name. An empty namespace means all namespaces. */
  list(resource: StoredResource, namespace = ''): KubeObject[] {
    return this.collection(resource).list(namespace)
  }

  /** Adds an initial object without emitting an event. Watches from earlier versions must relist. */
  load(resource: StoredResource, object: KubeObject): KubeObject {
    const version = ++this.#version
    const versioned = withVersion(object, version)
    const collection = this.collection(resource)
    collection.load(keyOf(versioned), versioned)
    collection.history.compact(version)
    return versioned
  }

  /**
   * Adds a serialized object with its original resource version. Collections loaded this way never change, so
   * watches can start from any version.
   */
  loadPacked(resource: StoredResource, packed: PackedObject): void {
    this.collection(resource).load(packed.key, packed)
  }

  /** Creates or replaces an object with a new resource version and notifies watchers. */
  put(resource: StoredResource, object: KubeObject): KubeObject {
    const version = ++this.#version
    const versioned = withVersion(object, version)
    const collection = this.collection(resource)
    const key = keyOf(versioned)
    const previous = collection.get(versioned.metadata.namespace ?? '', versioned.metadata.name)
    const type = previous === null ? 'ADDED' : 'MODIFIED'
    this.#applyChange(resource, key, { type, version, object: versioned, previous })
    return versioned
  }

  /** Removes an object, notifies watchers and returns the removed object. */
  remove(resource: StoredResource, namespace: string, name: string): KubeObject | null {
    const collection = this.collection(resource)
    const previous = collection.get(namespace, name)
    if (previous === null) return null
    const version = ++this.#version
    const object = withVersion(previous, version)
    this.#applyChange(resource, objectKey(namespace, name), { type: 'DELETED', version, object, previous })
    return previous
  }

  #applyChange(resource: StoredResource, key: string, change: Change): void {
    this.collection(resource).apply(key, change)
    for (const listener of this.#listeners) listener(resource, change)
  }

  /** Returns every object with its `group/resource`. */
  all(): readonly { readonly resource: string; readonly object: KubeObject }[] {
    return [...this.#collections].flatMap(([resource, collection]) =>
      collection.list().map(object => ({ resource, object })),
    )
  }

  /** Subscribes to changes in all resources. Collection listeners are notified first. */
  subscribe(listener: StoreListener): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** Returns the resources that have a collection, which may be empty. */
  resources(): readonly StoredResource[] {
    return [...this.#collections.keys()].map(key => {
      const [group = '', resource = ''] = key.split('/')
      return { group, resource }
    })
  }

  /** Discards all history, so watches from earlier versions must relist. */
  compact(): void {
    for (const collection of this.#collections.values()) collection.history.compact(this.#version)
  }
}

function withVersion(object: KubeObject, version: number): KubeObject {
  return { ...object, metadata: { ...object.metadata, resourceVersion: String(version) } }
}
