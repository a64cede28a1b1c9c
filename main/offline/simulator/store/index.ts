/**
 * An in-memory object store with resource versions, bounded change history and listeners. It has no HTTP or
 * kind-specific logic.
 */
export { type Collection, keyOf } from './collection.ts'
export type { Change } from './history.ts'
export { PackedObject, type StoredObject, unpack } from './packed.ts'
export { SnapshotStore, type StoredResource } from './store.ts'
