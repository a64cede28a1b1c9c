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
  readonly choices: readonly unknown[] | null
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
    const target = dereference(node, set)
    if (target === null) return null
    const schema = createFieldSchema(node, target, resolve)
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
  outer: Fields,
  target: Fields,
  resolve: (node: unknown) => FieldSchema | null,
): FieldSchema {
  const properties = isMapping(target.properties) ? target.properties : null
  const extra = target.additionalProperties
  const getKeyword = (name: string): unknown => outer[name] ?? target[name]
  const isEmbedded = target['x-kubernetes-embedded-resource'] === true
  return {
    type: typeof target.type === 'string' ? target.type : properties === null ? '' : 'object',
    format: typeof target.format === 'string' ? target.format : '',
    description: stringOf(getKeyword('description')),
    isIntOrString: target['x-kubernetes-int-or-string'] === true || target.format === 'int-or-string',
    allowsUnknownFields:
      isEmbedded ||
      target['x-kubernetes-preserve-unknown-fields'] === true ||
      extra === true ||
      isMapping(extra) ||
      properties === null,
    required: Array.isArray(target.required) ? target.required.filter(name => typeof name === 'string') : [],
    choices: Array.isArray(target.enum) ? target.enum : null,
    defaultValue: getKeyword('default'),
    keywords: target,
    propertyNames: properties === null ? [] : Object.keys(properties),
    field: name => {
      if (properties !== null && Object.hasOwn(properties, name)) return resolve(properties[name])
      return resolve(extra)
    },
    item: () => resolve(target.items),
  }
}
