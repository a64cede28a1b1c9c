import type { GoFields, GoValue } from '#shared/cel/kubernetes/index.ts'
import type { SchemaSet } from '#shared/diff/index.ts'
import { isMapping, type JsonObject, maxJsonDepth, ownValue } from '#shared/kube/index.ts'
import { mergeValues } from './merge.ts'
import type { MergeResult } from './result.ts'
import { type MergeSchema, ShapeResolver } from './shapeResolver.ts'
import { formatShapeErrors, validateShape } from './validateShape.ts'

/** Caches parsed schemas: parsing costs more than a merge, and the raw schemas are reused across traces. */
const schemaCache = new WeakMap<Readonly<Record<string, unknown>>, ShapeResolver>()

/**
 * Merges a mutating policy's `Object{…}` into an object, keeping its kind and version. Non-JSON values fail
 * schema validation. Errors match the API server's text after the policy name.
 */
export function mergeApplyConfiguration(
  live: JsonObject,
  configuration: GoFields,
  { root, schemas }: SchemaSet,
): MergeResult {
  const mergeSchemas = schemaCache.get(schemas) ?? new ShapeResolver(schemas)
  schemaCache.set(schemas, mergeSchemas)
  const schema = mergeSchemas.get(root)
  if (schema === null)
    return patchFailure(
      `failed to convert patch object to typed object: no corresponding type for ${formatGvk(live)}`,
    )
  const patch: Record<string, GoValue> = Object.assign(Object.create(null), configuration)
  for (const name of ['apiVersion', 'kind']) {
    const value = ownValue(live, name)
    if (typeof value === 'string') patch[name] = value
  }
  const patchErrors = validateShape(schema, patch, { allowDuplicates: false })
  if (patchErrors.length > 0)
    return patchFailure(`failed to convert patch object to typed object: ${formatShapeErrors(patchErrors)}`)
  const atomicPaths = findAtomicPaths(schema, patch)
  if (atomicPaths.length > 0)
    return patchFailure(
      `invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: ${atomicPaths.join(', ')}`,
    )
  const liveErrors = validateShape(schema, live, { allowDuplicates: true })
  if (liveErrors.length > 0)
    return patchFailure(`failed to convert original object to typed object: ${formatShapeErrors(liveErrors)}`)
  const document = mergeValues(schema, live, patch as JsonObject)
  return isMapping(document)
    ? { type: 'merged', document: document as JsonObject }
    : { type: 'merged', document: live }
}

const patchFailure = (message: string): MergeResult => ({
  type: 'failed',
  message: `error applying patch: ${message}`,
})

function formatGvk(object: JsonObject): string {
  const [apiVersion, kind] = [ownValue(object, 'apiVersion'), ownValue(object, 'kind')]
  const version = typeof apiVersion === 'string' ? apiVersion : ''
  // Go prints the core group as an empty string before the slash.
  return `${version.includes('/') ? version : `/${version}`}, Kind=${typeof kind === 'string' ? kind : ''}`
}

/** Finds the atomic lists, maps and structs that the configuration sets. */
function findAtomicPaths(
  schema: MergeSchema | null,
  value: unknown,
  path = '',
  depth = 0,
): readonly string[] {
  if (schema === null || depth > maxJsonDepth) return []
  const paths: string[] = []
  if (isMapping(value) && schema.map !== null) {
    if (schema.map.isAtomic) paths.push(path)
    // The API server checks only declared fields.
    for (const [name, fieldValue] of Object.entries(value)) {
      const declaredField = schema.map.field(name)
      if (declaredField !== undefined)
        paths.push(...findAtomicPaths(declaredField.shape(), fieldValue, `${path}.${name}`, depth + 1))
    }
  }
  if (Array.isArray(value) && schema.list !== null) {
    if (schema.list.isAtomic) paths.push(path)
    for (const [index, element] of value.entries())
      paths.push(...findAtomicPaths(schema.list.element(), element, `${path}[${index}]`, depth + 1))
  }
  return paths
}
