import { sameJson } from '#shared/apiserver/go/index.ts'
import { fieldsOf, type KubeObject } from '#shared/kube/index.ts'
import { isOver } from '../../lifecycle/deletion.ts'
import type { SnapshotStore, StoredResource } from '../../store/index.ts'

/** Called after each client write. `before` is null for a create, and `after` for a delete. */
export type WriteListener = (
  resource: StoredResource,
  before: KubeObject | null,
  after: KubeObject | null,
) => void

/** Commits writes to the in-memory store and notifies the listener. */
export class Commit {
  readonly #store: SnapshotStore
  readonly #tell: WriteListener

  constructor(store: SnapshotStore, tell: WriteListener) {
    this.#store = store
    this.#tell = tell
  }

  create(resource: StoredResource, object: KubeObject): KubeObject {
    const stored = this.#store.put(resource, object)
    this.#tell(resource, null, stored)
    return stored
  }

  /** Skips the write if only managedFields timestamps changed, like the API server. */
  update(resource: StoredResource, before: KubeObject, object: KubeObject): KubeObject {
    if (sameJson(comparable(before), comparable(object))) return before
    if (isOver(object as never, resource)) {
      this.remove(resource, before)
      return object
    }
    const stored = this.#store.put(resource, object)
    this.#tell(resource, before, stored)
    return stored
  }

  remove(resource: StoredResource, { metadata }: KubeObject): void {
    const before = this.#store.remove(resource, metadata.namespace ?? '', metadata.name)
    if (before !== null) this.#tell(resource, before, null)
  }
}

function comparable(object: KubeObject): never {
  const { resourceVersion: _version, managedFields = [], ...metadata } = object.metadata
  const managers = managedFields.map(({ time: _time, ...entry }) => entry)
  return JSON.parse(JSON.stringify({ ...fieldsOf(object), metadata: { ...metadata, managers } })) as never
}
