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
  /** Returns null if the schema specifies no pairing; it is then inferred from the items. */
  pairing(): ListPairing | null
  /**
   * How server-side apply merges the list: by list type only, defaulting to atomic. See apimachinery's
   * pkg/util/managedfields, which ignores patch strategies.
   */
  appliedPairing(): ListPairing
  /** A mapping that is owned and replaced as a whole (`x-kubernetes-map-type: atomic`). */
  readonly isAtomicMap: boolean
  /** Whether the field is declared in `properties`. False for `additionalProperties` entries. */
  hasField(name: string): boolean
  /** How scalar values are compared. */
  readonly sameness: 'text' | 'quantity' | 'intOrString'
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
  sameness: 'text',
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
 * Builds a `Shape` from an OpenAPI v3 schema. Lists pair by `x-kubernetes-list-type` and
 * `x-kubernetes-list-map-keys`, falling back to `x-kubernetes-patch-merge-key`.
 */
export function shapeOfSchema(schema: SchemaSet): Shape {
  const known = new Map<unknown, Shape>()
  const resolve = (node: unknown): Shape => {
    if (!isMapping(node)) return unknownShape
    const found = known.get(node)
    if (found !== undefined) return found
    const target = dereference(node, schema)
    const shape = target === null ? unknownShape : shapeOf(target, node, resolve)
    known.set(node, shape)
    return shape
  }
  return resolve(Object.hasOwn(schema.schemas, schema.root) ? schema.schemas[schema.root] : null)
}

/** @param outer the node that references `target`; its extensions and description take precedence */
function shapeOf(target: Fields, outer: Fields, resolve: (node: unknown) => Shape): Shape {
  const extension = (name: string): unknown => outer[name] ?? target[name]
  const properties = isMapping(target.properties) ? target.properties : null
  const item = (): Shape => resolve(target.items)
  return {
    field: name =>
      properties !== null && Object.hasOwn(properties, name)
        ? resolve(properties[name])
        : resolve(target.additionalProperties),
    item,
    pairing: () => pairingOf(extension, item),
    appliedPairing: () => listTypeOf(extension, item) ?? atomic,
    isAtomicMap: extension('x-kubernetes-map-type') === 'atomic',
    hasField: name => properties !== null && Object.hasOwn(properties, name),
    sameness: samenessOf(target, outer),
    defaultValue: () => extension('default'),
    description: String(extension('description') ?? ''),
    type: typeText(target, item),
  }
}

function typeText(target: Fields, item: () => Shape): string {
  if (target['x-kubernetes-int-or-string'] === true) return 'integer or string'
  if (target.type === 'array') return `list of ${item().type || 'any'}`
  const type = typeof target.type === 'string' ? target.type : isMapping(target.properties) ? 'object' : ''
  return typeof target.format === 'string' ? `${type} (${target.format})` : type
}

function pairingOf(extension: (name: string) => unknown, item: () => Shape): ListPairing | null {
  const listType = listTypeOf(extension, item)
  if (listType !== null) return listType
  const mergeKey = extension('x-kubernetes-patch-merge-key')
  if (typeof mergeKey === 'string') return mapPairing([mergeKey], item())
  return extension('x-kubernetes-patch-strategy') === 'merge' ? { type: 'set' } : null
}

function listTypeOf(extension: (name: string) => unknown, item: () => Shape): ListPairing | null {
  const type = extension('x-kubernetes-list-type')
  const keys = extension('x-kubernetes-list-map-keys')
  if (type === 'map' && Array.isArray(keys)) return mapPairing(keys.map(String), item())
  return type === 'set' || type === 'atomic' ? { type } : null
}

function samenessOf(target: Fields, outer: Fields): Shape['sameness'] {
  // In CRDs, a quantity is recognized by the pattern that controller-gen generates.
  if (typeof target.pattern === 'string' && target.pattern.includes('[KMGTPE]i')) return 'quantity'
  if (target['x-kubernetes-int-or-string'] === true || target.format === 'int-or-string') return 'intOrString'
  return referenceOf(outer)?.endsWith('.api.resource.Quantity') === true ? 'quantity' : 'text'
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
    const reference = referenceOf(current)
    if (reference === null) return current
    current = Object.hasOwn(schema.schemas, reference) ? schema.schemas[reference] : null
  }
  return null
}

function referenceOf(node: Fields): string | null {
  const direct = node.$ref
  if (typeof direct === 'string') return direct.slice(direct.lastIndexOf('/') + 1)
  const all = node.allOf
  return Array.isArray(all) && all.length === 1 && isMapping(all[0]) ? referenceOf(all[0]) : null
}
