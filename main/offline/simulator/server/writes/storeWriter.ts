import { fieldsOf, isEqual, type KubeObject } from '#shared/kube/index.ts'
import { isDeletionComplete } from '../../lifecycle/deletion.ts'
import type { SnapshotStore, StoredResource } from '../../store/index.ts'

/** Called after each client write. `before` is null for a create, and `after` is null for a delete. */
export type WriteListener = (
  resource: StoredResource,
  before: KubeObject | null,
  after: KubeObject | null,
) => void

/** Commits writes to the in-memory store and notifies the listener. */
export class StoreWriter {
  readonly #store: SnapshotStore
  readonly #onWrite: WriteListener

  constructor(store: SnapshotStore, onWrite: WriteListener) {
    this.#store = store
    this.#onWrite = onWrite
  }

  create(resource: StoredResource, object: KubeObject): KubeObject {
    const stored = this.#store.put(resource, object)
    this.#onWrite(resource, null, stored)
    return stored
  }

  /** Like the API server, skips no-op updates and removes a terminating object once nothing blocks it. */
  update(resource: StoredResource, before: KubeObject, object: KubeObject): KubeObject {
    if (isEqual(toComparable(before), toComparable(object))) return before
    if (isDeletionComplete(object as never, resource)) {
      this.remove(resource, before)
      return object
    }
    const stored = this.#store.put(resource, object)
    this.#onWrite(resource, before, stored)
    return stored
  }

  remove(resource: StoredResource, { metadata }: KubeObject): void {
    const before = this.#store.remove(resource, metadata.namespace ?? '', metadata.name)
    if (before !== null) this.#onWrite(resource, before, null)
  }
}

function toComparable(object: KubeObject): never {
  const { resourceVersion: _version, managedFields = [], ...metadata } = object.metadata
  const untimedEntries = managedFields.map(({ time: _time, ...entry }) => entry)
  return JSON.parse(
    JSON.stringify({ ...fieldsOf(object), metadata: { ...metadata, managedFields: untimedEntries } }),
  ) as never
}
