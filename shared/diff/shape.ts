import { type Fields, isMapping, isScalar, type Scalar } from '#shared/kube/index.ts'

/** How the items of two lists are matched. */
export type ListPairing =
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
export interface Shape {
  field(name: string): Shape
  item(): Shape
  /** Returns null if the schema specifies no list type; it is then inferred from the items. */
  pairing(): ListPairing | null
  /**
   * How server-side apply merges the list: by its declared type only, or as atomic. See apimachinery's
   * pkg/util/managedfields, which ignores patch strategies.
   */
  appliedPairing(): ListPairing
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

const atomic: ListPairing = { type: 'atomic' }

/** The fallback when no schema is available. */
export const unknownShape: Shape = {
  field: () => unknownShape,
  item: () => unknownShape,
  pairing: () => null,
  appliedPairing: () => atomic,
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
export function shapeFromSchema(schema: SchemaSet): Shape {
  const cache = new Map<unknown, Shape>()
  const resolve = (node: unknown): Shape => {
    if (!isMapping(node)) return unknownShape
    const cached = cache.get(node)
    if (cached !== undefined) return cached
    const target = dereference(node, schema)
    const shape = target === null ? unknownShape : createShape(target, node, resolve)
    cache.set(node, shape)
    return shape
  }
  return resolve(Object.hasOwn(schema.schemas, schema.root) ? schema.schemas[schema.root] : null)
}

/** @param referrer the node that references `target`; its extensions and description take precedence */
function createShape(target: Fields, outer: Fields, resolve: (node: unknown) => Shape): Shape {
  const getExtension = (name: string): unknown => outer[name] ?? target[name]
  const properties = isMapping(target.properties) ? target.properties : null
  const item = (): Shape => resolve(target.items)
  return {
    field: name =>
      properties !== null && Object.hasOwn(properties, name)
        ? resolve(properties[name])
        : resolve(target.additionalProperties),
    item,
    pairing: () => getPairing(getExtension, item),
    appliedPairing: () => getListTypePairing(getExtension, item) ?? atomic,
    isAtomicMap: getExtension('x-kubernetes-map-type') === 'atomic',
    hasField: name => properties !== null && Object.hasOwn(properties, name),
    equality: getEquality(target, outer),
    defaultValue: () => getExtension('default'),
    description: String(getExtension('description') ?? ''),
    type: formatType(target, item),
  }
}

function formatType(target: Fields, item: () => Shape): string {
  if (target['x-kubernetes-int-or-string'] === true) return 'integer or string'
  if (target.type === 'array') return `list of ${item().type || 'any'}`
  const type = typeof target.type === 'string' ? target.type : isMapping(target.properties) ? 'object' : ''
  return typeof target.format === 'string' ? `${type} (${target.format})` : type
}

function getPairing(getExtension: (name: string) => unknown, item: () => Shape): ListPairing | null {
  const listType = getListTypePairing(getExtension, item)
  if (listType !== null) return listType
  const mergeKey = getExtension('x-kubernetes-patch-merge-key')
  if (typeof mergeKey === 'string') return mapPairing([mergeKey], item())
  return getExtension('x-kubernetes-patch-strategy') === 'merge' ? { type: 'set' } : null
}

function getListTypePairing(getExtension: (name: string) => unknown, item: () => Shape): ListPairing | null {
  const type = getExtension('x-kubernetes-list-type')
  const keys = getExtension('x-kubernetes-list-map-keys')
  if (type === 'map' && Array.isArray(keys)) return mapPairing(keys.map(String), item())
  return type === 'set' || type === 'atomic' ? { type } : null
}

function getEquality(target: Fields, outer: Fields): Shape['equality'] {
  // In CRDs, a quantity is recognized by the pattern that controller-gen generates.
  if (typeof target.pattern === 'string' && target.pattern.includes('[KMGTPE]i')) return 'quantity'
  if (target['x-kubernetes-int-or-string'] === true || target.format === 'int-or-string') return 'intOrString'
  return getRefName(outer)?.endsWith('.api.resource.Quantity') === true ? 'quantity' : 'text'
}

function mapPairing(keys: readonly string[], item: Shape): ListPairing {
  const defaults = new Map<string, Scalar>()
  for (const key of keys) {
    const value = item.field(key).defaultValue()
    if (isScalar(value)) defaults.set(key, value)
  }
  return { type: 'map', keys, defaults }
}

/** Resolves `$ref`, including one wrapped in a single-element `allOf` to attach a default. */
export function dereference(node: unknown, schema: SchemaSet): Fields | null {
  let current = node
  for (let step = 0; step < 16; step++) {
    if (!isMapping(current)) return null
    const reference = getRefName(current)
    if (reference === null) return current
    current = Object.hasOwn(schema.schemas, reference) ? schema.schemas[reference] : null
  }
  return null
}

function getRefName(node: Fields): string | null {
  const ref = node.$ref
  if (typeof ref === 'string') return ref.slice(ref.lastIndexOf('/') + 1)
  const allOf = node.allOf
  return Array.isArray(allOf) && allOf.length === 1 && isMapping(allOf[0]) ? getRefName(allOf[0]) : null
}
