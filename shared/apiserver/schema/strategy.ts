import { isEqual, type Json, type JsonObject, ownValue } from '#shared/kube/index.ts'
import { metadataOf } from './objectMeta.ts'

export interface WriteOptions {
  /** Empty for the object itself. */
  readonly subresource: string
  /** Whether the kind has a status subresource. */
  readonly hasStatus: boolean
}

/**
 * Discards changes that the client may not make. Only the status subresource can write the status, and it
 * writes nothing else. Server-managed metadata keeps its stored values.
 */
export function prepareWrite(
  object: JsonObject,
  old: JsonObject | null,
  { subresource, hasStatus }: WriteOptions,
): JsonObject {
  if (subresource === 'status' && old !== null) return prepareStatusWrite(object, old)
  const prepared: Record<string, Json> = Object.assign(Object.create(null), object)
  if (hasStatus) {
    delete prepared.status
    if (old !== null && Object.hasOwn(old, 'status')) prepared.status = old.status ?? null
  }
  prepared.metadata = old === null ? prepareCreateMetadata(object) : prepareUpdateMetadata(prepared, old)
  return prepared
}

function prepareStatusWrite(object: JsonObject, old: JsonObject): JsonObject {
  const prepared: Record<string, Json> = Object.assign(Object.create(null), old)
  delete prepared.status
  if (Object.hasOwn(object, 'status')) prepared.status = object.status ?? null
  const metadata: Record<string, Json> = Object.assign(Object.create(null), metadataOf(old))
  const managedFields = ownValue(metadataOf(object), 'managedFields')
  delete metadata.managedFields
  if (managedFields !== undefined) metadata.managedFields = managedFields as Json
  return { ...prepared, metadata }
}

/** Resets the metadata fields that a client cannot set on create. */
function prepareCreateMetadata(object: JsonObject): JsonObject {
  const metadata: Record<string, Json> = Object.assign(Object.create(null), metadataOf(object))
  for (const name of ['deletionTimestamp', 'deletionGracePeriodSeconds', 'selfLink']) delete metadata[name]
  metadata.generation = 1
  return metadata
}

/** Restores server-managed fields and increments the generation if anything but metadata changed. */
function prepareUpdateMetadata(object: JsonObject, old: JsonObject): JsonObject {
  const metadata: Record<string, Json> = Object.assign(Object.create(null), metadataOf(object))
  const oldMetadata = metadataOf(old)
  if (ownValue(metadata, 'uid') === undefined && ownValue(oldMetadata, 'uid') !== undefined)
    metadata.uid = ownValue(oldMetadata, 'uid') as Json
  for (const name of ['creationTimestamp', 'deletionTimestamp', 'deletionGracePeriodSeconds']) {
    const value = ownValue(oldMetadata, name)
    if (value !== undefined) metadata[name] = value as Json
    else if (name === 'creationTimestamp') delete metadata[name]
  }
  const withoutMetadata = (value: JsonObject): JsonObject => ({ ...value, metadata: null })
  const generation = ownValue(oldMetadata, 'generation')
  const current = typeof generation === 'number' ? generation : 0
  metadata.generation = isEqual(withoutMetadata(object), withoutMetadata(old)) ? current : current + 1
  if (metadata.generation === 0) delete metadata.generation
  return metadata
}
