import { readStructural, type StructuralSchema } from '#shared/apiserver/schema/structuralSchema.ts'
import { createMergeSchema, type MergeSchema } from '#shared/diff/index.ts'
import {
  at,
  type KubeObject,
  type ManagedFieldsEntry,
  objectsAt,
  type Resource,
  stringsOf,
  textAt,
} from '#shared/kube/index.ts'
import { listKind } from '../listing.ts'
import { assertOperationSupported, type OperationContext, operationError, type Target } from '../targets.ts'

export interface CrdVersion extends Resource {
  readonly kind: string
  readonly isServed: boolean
  readonly isStorage: boolean
  readonly schema: StructuralSchema
  readonly mergeSchema: MergeSchema
}

/** A CRD as it was at planning time, and the version to retire. */
export interface Retirement {
  readonly crd: Target
  readonly version: string
  readonly versions: readonly CrdVersion[]
  readonly storage: CrdVersion
  readonly storedVersions: readonly string[]
  readonly hasWebhook: boolean
  /** The versions whose fields all exist in the storage version, with the same definition. */
  readonly compatible: readonly CrdVersion[]
  /** The retired and stored versions that are not compatible. */
  readonly divergent: readonly CrdVersion[]
}

/** A plan keeps every object in memory. */
const maxObjects = 50_000

/** @throws AppError if the version cannot be retired */
export function readRetirement(ctx: OperationContext, crd: Target, version: string): Retirement {
  assertOperationSupported(ctx, 'retireVersion', 'Only a version of a CRD can be retired.')
  const { spec, status } = crd.object
  const versions = objectsAt(spec, 'versions').map(entry => readVersion(spec, entry))
  const storage = versions.find(({ isStorage }) => isStorage)
  if (storage === undefined || storage.version === version) {
    const message = `Cannot retire ${version} because it is the storage version. Edit the CRD to store and serve another version first.`
    throw operationError('StorageVersion', message)
  }
  if (!storage.isServed) {
    const message = `Cannot retire ${version} because the storage version ${storage.version} is not served. Edit the CRD to serve ${storage.version} first.`
    throw operationError('StorageNotServed', message)
  }
  const storedVersions = stringsOf(at(status, 'storedVersions'))
  const compatible = versions.filter(({ schema }) => fitsInto(schema, storage.schema))
  const divergent = versions
    .filter(entry => entry.version === version || storedVersions.includes(entry.version))
    .filter(entry => !compatible.includes(entry))
  const hasWebhook = at(spec, 'conversion', 'strategy') === 'Webhook'
  return { crd, version, versions, storage, storedVersions, hasWebhook, compatible, divergent }
}

function readVersion(spec: unknown, entry: unknown): CrdVersion {
  const root = at(entry, 'schema', 'openAPIV3Schema')
  return {
    group: textAt(spec, 'group'),
    version: textAt(entry, 'name'),
    resource: textAt(spec, 'names', 'plural'),
    kind: textAt(spec, 'names', 'kind'),
    isServed: at(entry, 'served') === true,
    isStorage: at(entry, 'storage') === true,
    schema: readStructural(root),
    mergeSchema: createMergeSchema({ root: 'root', schemas: { root } }),
  }
}

/** Whether `to` has every field of `from`, with the same type and merge behavior. */
function fitsInto(from?: StructuralSchema | null, to?: StructuralSchema | null): boolean {
  if (!from || !to) return !from
  const layoutOf = (schema: StructuralSchema): string =>
    [
      schema.type,
      schema.preservesUnknown,
      schema.mapType || 'granular',
      schema.listType || 'atomic',
      schema.listKeys,
    ].join()
  return (
    layoutOf(from) === layoutOf(to) &&
    fitsInto(from.items, to.items) &&
    fitsInto(from.additional, to.additional) &&
    from.properties.names.every(name => fitsInto(from.properties.get(name), to.properties.get(name)))
  )
}

export function getEntryVersion({ apiVersion = '' }: ManagedFieldsEntry): string {
  return apiVersion.slice(apiVersion.indexOf('/') + 1)
}

/** Returns the field managers that wrote the object through a version. */
export function getManagersOf({ metadata }: KubeObject, version: string): readonly string[] {
  const entries = (metadata.managedFields ?? []).filter(entry => getEntryVersion(entry) === version)
  return entries.map(({ manager = 'unknown' }) => manager)
}

/** @throws AppError unless every object in every namespace was listed */
export async function listAll(
  ctx: OperationContext,
  source: CrdVersion,
  metadataOnly = false,
): Promise<readonly Target[]> {
  const { items, isComplete, listError } = await listKind(ctx, source, { limit: maxObjects, metadataOnly })
  if (isComplete) return items
  const message =
    listError === null
      ? `Cannot retire a version of more than ${maxObjects.toLocaleString('en-US')} objects. Use a StorageVersionMigration instead.`
      : `Cannot list ${source.resource} as ${source.version} in all namespaces. Fix this error, then try again: ${listError}`
  throw operationError('Unreadable', message)
}
