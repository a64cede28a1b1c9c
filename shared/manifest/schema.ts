import { dereference, type SchemaSet } from '#shared/diff/index.ts'
import { type Fields, isMapping, stringOf } from '#shared/kube/index.ts'

/** A resolved OpenAPI schema for one field. */
export interface SchemaPlace {
  readonly type: string
  readonly format: string
  readonly description: string
  readonly isIntOrString: boolean
  /** Whether unknown fields are allowed. */
  readonly isOpen: boolean
  readonly required: readonly string[]
  readonly choices: readonly unknown[] | null
  readonly defaultValue: unknown
  readonly keywords: Fields
  /** The declared property names. */
  readonly names: readonly string[]
  field(name: string): SchemaPlace | null
  item(): SchemaPlace | null
}

/** Returns the lazily resolved root schema, or null if it is missing. */
export function schemaRoot(set: SchemaSet): SchemaPlace | null {
  const known = new Map<unknown, SchemaPlace>()
  const resolve = (node: unknown): SchemaPlace | null => {
    if (!isMapping(node)) return null
    const found = known.get(node)
    if (found !== undefined) return found
    const target = dereference(node, set)
    if (target === null) return null
    const place = placeOf(node, target, resolve)
    known.set(node, place)
    return place
  }
  return resolve(Object.hasOwn(set.schemas, set.root) ? set.schemas[set.root] : null)
}

/** Returns null if the schema does not describe the path. */
export function schemaAt(set: SchemaSet, path: readonly (string | number)[]): SchemaPlace | null {
  let place = schemaRoot(set)
  for (const step of path) place = (typeof step === 'number' ? place?.item() : place?.field(step)) ?? null
  return place
}

function placeOf(outer: Fields, target: Fields, resolve: (node: unknown) => SchemaPlace | null): SchemaPlace {
  const properties = isMapping(target.properties) ? target.properties : null
  const extra = target.additionalProperties
  const said = (name: string): unknown => outer[name] ?? target[name]
  const isEmbedded = target['x-kubernetes-embedded-resource'] === true
  return {
    type: typeof target.type === 'string' ? target.type : properties === null ? '' : 'object',
    format: typeof target.format === 'string' ? target.format : '',
    description: stringOf(said('description')),
    isIntOrString: target['x-kubernetes-int-or-string'] === true || target.format === 'int-or-string',
    isOpen:
      isEmbedded ||
      target['x-kubernetes-preserve-unknown-fields'] === true ||
      extra === true ||
      isMapping(extra) ||
      properties === null,
    required: Array.isArray(target.required) ? target.required.filter(name => typeof name === 'string') : [],
    choices: Array.isArray(target.enum) ? target.enum : null,
    defaultValue: said('default'),
    keywords: target,
    names: properties === null ? [] : Object.keys(properties),
    field: name => {
      if (properties !== null && Object.hasOwn(properties, name)) return resolve(properties[name])
      return resolve(extra)
    },
    item: () => resolve(target.items),
  }
}
