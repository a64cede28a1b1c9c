import { getOrCreate } from '#shared/async/index.ts'
import { type Fields, isMapping, isScalar, type Scalar } from '#shared/kube/index.ts'

/** How the items of two lists are matched. */
export type ListType =
  | {
      readonly type: 'map'
      readonly keys: readonly string[]
      /** Defaults for omitted key fields. */
      readonly defaults: ReadonlyMap<string, Scalar>
    }
  | { readonly type: 'set' }
  /** Replaced as a whole. */
  | { readonly type: 'atomic' }

/** Schema information for one path in an object. Any of it can be unknown. */
export interface MergeSchema {
  field(name: string): MergeSchema
  item(): MergeSchema
  /** Returns null if the schema specifies no list type; it is then inferred from the items. */
  listType(): ListType | null
  /**
   * How server-side apply merges the list: by its declared type only, or as atomic. See apimachinery's
   * pkg/util/managedfields, which ignores patch strategies.
   */
  applyListType(): ListType
  /** A mapping that is owned and replaced as a whole (`x-kubernetes-map-type: atomic`). */
  readonly isAtomicMap: boolean
  /** Whether the field is declared in `properties`. False for `additionalProperties` entries. */
  hasField(name: string): boolean
  /** How scalar values are compared. */
  readonly equality: 'text' | 'quantity' | 'intOrString'
  /** The default the schema declares, or undefined. */
  defaultValue(): unknown
  readonly description: string
  /** A display type such as `string`, `list of object` or `integer (int32)`; empty if unknown. */
  readonly type: string
}

const atomic: ListType = { type: 'atomic' }

/** The fallback when no schema is available. */
export const unknownSchema: MergeSchema = {
  field: () => unknownSchema,
  item: () => unknownSchema,
  listType: () => null,
  applyListType: () => atomic,
  isAtomicMap: false,
  hasField: () => false,
  equality: 'text',
  defaultValue: () => undefined,
  description: '',
  type: '',
}

/** A root schema and all schemas it references, keyed by the last segment of their `$ref`. */
export interface SchemaSet {
  readonly root: string
  readonly schemas: Readonly<Record<string, unknown>>
}

/**
 * Builds a `MergeSchema` from an OpenAPI v3 schema. List items are matched by `x-kubernetes-list-type` and
 * `x-kubernetes-list-map-keys`, falling back to `x-kubernetes-patch-merge-key`.
 */
export function createMergeSchema(schemaSet: SchemaSet): MergeSchema {
  const cache = new Map<unknown, MergeSchema>()
  const resolve = (node: unknown): MergeSchema => {
    if (!isMapping(node)) return unknownSchema
    return getOrCreate(cache, node, () => {
      const target = dereference(node, schemaSet)
      return target === null ? unknownSchema : createSchemaNode(target, node, resolve)
    })
  }
  return resolve(Object.hasOwn(schemaSet.schemas, schemaSet.root) ? schemaSet.schemas[schemaSet.root] : null)
}

/** @param referrer the node that references `target`; its extensions and description take precedence */
function createSchemaNode(
  target: Fields,
  referrer: Fields,
  resolve: (node: unknown) => MergeSchema,
): MergeSchema {
  const getKeyword = (name: string): unknown => referrer[name] ?? target[name]
  const properties = isMapping(target.properties) ? target.properties : null
  const item = (): MergeSchema => resolve(target.items)
  return {
    field: name =>
      properties !== null && Object.hasOwn(properties, name)
        ? resolve(properties[name])
        : resolve(target.additionalProperties),
    item,
    listType: () => getListType(getKeyword, item),
    applyListType: () => getDeclaredListType(getKeyword, item) ?? atomic,
    isAtomicMap: getKeyword('x-kubernetes-map-type') === 'atomic',
    hasField: name => properties !== null && Object.hasOwn(properties, name),
    equality: getEquality(target, referrer),
    defaultValue: () => getKeyword('default'),
    description: String(getKeyword('description') ?? ''),
    type: formatType(target, item),
  }
}

function formatType(target: Fields, item: () => MergeSchema): string {
  if (target['x-kubernetes-int-or-string'] === true) return 'integer or string'
  if (target.type === 'array') return `list of ${item().type || 'any'}`
  const type = typeof target.type === 'string' ? target.type : isMapping(target.properties) ? 'object' : ''
  return typeof target.format === 'string' ? `${type} (${target.format})` : type
}

function getListType(getKeyword: (name: string) => unknown, item: () => MergeSchema): ListType | null {
  const listType = getDeclaredListType(getKeyword, item)
  if (listType !== null) return listType
  const mergeKey = getKeyword('x-kubernetes-patch-merge-key')
  if (typeof mergeKey === 'string') return mapListType([mergeKey], item())
  return getKeyword('x-kubernetes-patch-strategy') === 'merge' ? { type: 'set' } : null
}

function getDeclaredListType(
  getKeyword: (name: string) => unknown,
  item: () => MergeSchema,
): ListType | null {
  const type = getKeyword('x-kubernetes-list-type')
  const keys = getKeyword('x-kubernetes-list-map-keys')
  if (type === 'map' && Array.isArray(keys)) return mapListType(keys.map(String), item())
  return type === 'set' || type === 'atomic' ? { type } : null
}

function getEquality(target: Fields, referrer: Fields): MergeSchema['equality'] {
  // In CRDs, a quantity is recognized by the pattern that controller-gen generates.
  if (typeof target.pattern === 'string' && target.pattern.includes('[KMGTPE]i')) return 'quantity'
  if (target['x-kubernetes-int-or-string'] === true || target.format === 'int-or-string') return 'intOrString'
  return getRefName(referrer)?.endsWith('.api.resource.Quantity') === true ? 'quantity' : 'text'
}

function mapListType(keys: readonly string[], item: MergeSchema): ListType {
  const defaults = new Map<string, Scalar>()
  for (const key of keys) {
    const value = item.field(key).defaultValue()
    if (isScalar(value)) defaults.set(key, value)
  }
  return { type: 'map', keys, defaults }
}

/** Resolves `$ref`, including one wrapped in a single-element `allOf` to attach a default. */
export function dereference(node: unknown, schemaSet: SchemaSet): Fields | null {
  let current = node
  for (let depth = 0; depth < 16; depth++) {
    if (!isMapping(current)) return null
    const reference = getRefName(current)
    if (reference === null) return current
    current = Object.hasOwn(schemaSet.schemas, reference) ? schemaSet.schemas[reference] : null
  }
  return null
}

function getRefName(node: Fields): string | null {
  const ref = node.$ref
  if (typeof ref === 'string') return ref.slice(ref.lastIndexOf('/') + 1)
  const allOf = node.allOf
  return Array.isArray(allOf) && allOf.length === 1 && isMapping(allOf[0]) ? getRefName(allOf[0]) : null
}
