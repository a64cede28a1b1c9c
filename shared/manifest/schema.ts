import { dereference, type SchemaSet } from '#shared/diff/index.ts'
import { type Fields, isMapping, stringOf } from '#shared/kube/index.ts'

/** A resolved OpenAPI schema for one field. */
export interface FieldSchema {
  readonly type: string
  readonly format: string
  readonly description: string
  readonly isIntOrString: boolean
  readonly allowsUnknownFields: boolean
  readonly required: readonly string[]
  readonly enumValues: readonly unknown[] | null
  readonly defaultValue: unknown
  readonly keywords: Fields
  readonly propertyNames: readonly string[]
  field(name: string): FieldSchema | null
  item(): FieldSchema | null
}

/** Returns the lazily resolved root schema, or null if it is missing. */
export function schemaRoot(set: SchemaSet): FieldSchema | null {
  const cache = new Map<unknown, FieldSchema>()
  const resolve = (node: unknown): FieldSchema | null => {
    if (!isMapping(node)) return null
    const cached = cache.get(node)
    if (cached !== undefined) return cached
    const resolved = dereference(node, set)
    if (resolved === null) return null
    const schema = createFieldSchema(node, resolved, resolve)
    cache.set(node, schema)
    return schema
  }
  return resolve(Object.hasOwn(set.schemas, set.root) ? set.schemas[set.root] : null)
}

/** Returns null if the schema does not describe the path. */
export function schemaAt(set: SchemaSet, path: readonly (string | number)[]): FieldSchema | null {
  let schema = schemaRoot(set)
  for (const segment of path)
    schema = (typeof segment === 'number' ? schema?.item() : schema?.field(segment)) ?? null
  return schema
}

function createFieldSchema(
  unresolved: Fields,
  resolved: Fields,
  resolve: (node: unknown) => FieldSchema | null,
): FieldSchema {
  const properties = isMapping(resolved.properties) ? resolved.properties : null
  const additional = resolved.additionalProperties
  const getKeyword = (name: string): unknown => unresolved[name] ?? resolved[name]
  const isEmbedded = resolved['x-kubernetes-embedded-resource'] === true
  return {
    type: typeof resolved.type === 'string' ? resolved.type : properties === null ? '' : 'object',
    format: typeof resolved.format === 'string' ? resolved.format : '',
    description: stringOf(getKeyword('description')),
    isIntOrString: resolved['x-kubernetes-int-or-string'] === true || resolved.format === 'int-or-string',
    allowsUnknownFields:
      isEmbedded ||
      resolved['x-kubernetes-preserve-unknown-fields'] === true ||
      additional === true ||
      isMapping(additional) ||
      properties === null,
    required: Array.isArray(resolved.required)
      ? resolved.required.filter(name => typeof name === 'string')
      : [],
    enumValues: Array.isArray(resolved.enum) ? resolved.enum : null,
    defaultValue: getKeyword('default'),
    keywords: resolved,
    propertyNames: properties === null ? [] : Object.keys(properties),
    field: name => {
      if (properties !== null && Object.hasOwn(properties, name)) return resolve(properties[name])
      return resolve(additional)
    },
    item: () => resolve(resolved.items),
  }
}
