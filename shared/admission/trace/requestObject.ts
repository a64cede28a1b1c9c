import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import { fieldsOf, type JsonObject, listOf, stringOf } from '#shared/kube/index.ts'

/**
 * Drops the namespace of a cluster-scoped object and undecodable `managedFields`, as the API server does
 * before admission. Source: apiserver, registry/rest/meta.go, and apimachinery, util/managedfields.
 */
export function normalizeRequestObject(
  object: JsonObject,
  { namespace, resource }: TraceRequest,
): JsonObject {
  const metadata = fieldsOf(object.metadata)
  const isClusterScoped = namespace === '' || (resource.group === '' && resource.resource === 'namespaces')
  const droppedFields = new Set([
    ...(isClusterScoped && stringOf(metadata.namespace) !== '' ? ['namespace'] : []),
    ...(getManagedFieldsError(object) === null ? [] : ['managedFields']),
  ])
  if (droppedFields.size === 0) return object
  const entries = Object.entries(metadata).filter(([name]) => !droppedFields.has(name))
  return { ...object, metadata: Object.fromEntries(entries) as JsonObject }
}

/** Why the API server cannot decode the object's `managedFields`, or null if it can. */
export function getManagedFieldsError(object: JsonObject): string | null {
  for (const [index, entry] of listOf(fieldsOf(object.metadata).managedFields).entries()) {
    const { operation, fieldsType } = fieldsOf(entry)
    if (operation !== 'Apply' && operation !== 'Update') return 'operation must be `Apply` or `Update`'
    if (fieldsType === undefined) return `missing fieldsType in managed fields entry ${index}`
    if (fieldsType !== 'FieldsV1')
      return `invalid fieldsType ${JSON.stringify(fieldsType)} in managed fields entry ${index}`
  }
  return null
}
