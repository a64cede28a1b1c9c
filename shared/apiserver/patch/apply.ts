import type { GoFields, GoValue } from '#shared/cel/kubernetes/index.ts'
import type { SchemaSet } from '#shared/diff/index.ts'
import { isMapping, type JsonObject, maxJsonDepth, ownValue } from '#shared/kube/index.ts'
import { mergeValues } from './merge.ts'
import type { MergeResult } from './result.ts'
import { type Shape, Shapes } from './shapes.ts'
import { formatShapeErrors, validateShape } from './validateShape.ts'

/** Caches parsed schemas: parsing costs more than a merge, and the raw schemas are reused across traces. */
const shapeCache = new WeakMap<Readonly<Record<string, unknown>>, Shapes>()

/**
 * Merges a mutating policy's `Object{…}` into an object, keeping its kind and version. Non-JSON values fail
 * schema validation. Errors match the API server's text after the policy name.
 */
export function mergeApplyConfiguration(
  live: JsonObject,
  configuration: GoFields,
  { root, schemas }: SchemaSet,
): MergeResult {
  const shapes = shapeCache.get(schemas) ?? new Shapes(schemas)
  shapeCache.set(schemas, shapes)
  const shape = shapes.get(root)
  if (shape === null)
    return failed(
      `failed to convert patch object to typed object: no corresponding type for ${formatGvk(live)}`,
    )
  const patch: Record<string, GoValue> = Object.assign(Object.create(null), configuration)
  for (const name of ['apiVersion', 'kind']) {
    const value = ownValue(live, name)
    if (typeof value === 'string') patch[name] = value
  }
  const patchErrors = validateShape(shape, patch, { allowDuplicates: false })
  if (patchErrors.length > 0)
    return failed(`failed to convert patch object to typed object: ${formatShapeErrors(patchErrors)}`)
  const atomics = findAtomicPaths(shape, patch)
  if (atomics.length > 0)
    return failed(
      `invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: ${atomics.join(', ')}`,
    )
  const liveErrors = validateShape(shape, live, { allowDuplicates: true })
  if (liveErrors.length > 0)
    return failed(`failed to convert original object to typed object: ${formatShapeErrors(liveErrors)}`)
  const document = mergeValues(shape, live, patch as JsonObject)
  return isMapping(document)
    ? { type: 'merged', document: document as JsonObject }
    : { type: 'merged', document: live }
}

const failed = (message: string): MergeResult => ({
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
function findAtomicPaths(shape: Shape | null, value: unknown, path = '', depth = 0): readonly string[] {
  if (shape === null || depth > maxJsonDepth) return []
  const paths: string[] = []
  if (isMapping(value) && shape.map !== null) {
    if (shape.map.isAtomic) paths.push(path)
    // The API server checks only declared fields.
    for (const [name, field] of Object.entries(value)) {
      const member = shape.map.field(name)
      if (member !== undefined)
        paths.push(...findAtomicPaths(member.shape(), field, `${path}.${name}`, depth + 1))
    }
  }
  if (Array.isArray(value) && shape.list !== null) {
    if (shape.list.isAtomic) paths.push(path)
    for (const [index, element] of value.entries())
      paths.push(...findAtomicPaths(shape.list.element(), element, `${path}[${index}]`, depth + 1))
  }
  return paths
}
