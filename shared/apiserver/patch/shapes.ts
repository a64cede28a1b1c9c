import { once } from '#shared/async/index.ts'
import { type Fields, isMapping, ownValue, referenceOf } from '#shared/kube/index.ts'

/** The merge schema of a type: how it merges as a scalar, list or map. `Atom` in structured-merge-diff. */
export interface Shape {
  readonly scalar: Scalar | null
  readonly list: ListShape | null
  readonly map: MapShape | null
}

export type Scalar = 'numeric' | 'string' | 'boolean' | 'untyped'

export interface ListShape {
  readonly isAtomic: boolean
  /** Fields that identify an element. Empty for a set of scalars, and unused for atomic lists. */
  readonly keys: readonly string[]
  readonly element: () => Shape | null
}

export interface MapShape {
  readonly isAtomic: boolean
  /** Undefined for a field that is not declared. */
  readonly field: (name: string) => FieldShape | undefined
  /** The shape of undeclared fields, or undefined if they are not allowed. */
  readonly rest: (() => Shape | null) | undefined
}

export interface FieldShape {
  /** Returns null for an unresolved reference. */
  readonly shape: () => Shape | null
  readonly default: unknown
}

/** A schemaless value that is merged atomically. */
const untypedShape: Shape = {
  scalar: 'untyped',
  list: { isAtomic: true, keys: [], element: () => untypedShape },
  map: { isAtomic: true, field: () => undefined, rest: () => untypedShape },
}

/** A schemaless value whose lists are atomic and whose objects are merged by field. */
const deducedShape: Shape = {
  scalar: 'untyped',
  list: { isAtomic: true, keys: [], element: () => untypedShape },
  map: { isAtomic: false, field: () => undefined, rest: () => deducedShape },
}

const specialShapes: ReadonlyMap<string, Shape> = new Map([
  ['io.k8s.apimachinery.pkg.api.resource.Quantity', { scalar: 'untyped', list: null, map: null }],
  ['io.k8s.apimachinery.pkg.runtime.RawExtension', untypedShape],
])

/**
 * Converts OpenAPI v3 schemas to shapes, lazily because references can be circular. Source: kube-openapi,
 * `schemaconv`.
 */
export class Shapes {
  readonly #schemas: Fields
  readonly #cache = new Map<string, Shape | null>()

  constructor(schemas: Fields) {
    this.#schemas = schemas
  }

  /** Returns null if the schema does not exist or is only a `$ref`. */
  get(name: string): Shape | null {
    const special = specialShapes.get(name)
    if (special !== undefined) return special
    const cached = this.#cache.get(name)
    if (cached !== undefined) return cached
    const schema = ownValue(this.#schemas, name)
    const shape =
      !isMapping(schema) || typeof ownValue(schema, '$ref') === 'string' ? null : this.#read(schema, false)
    this.#cache.set(name, shape)
    return shape
  }

  #read(schema: Fields, parentPreservesUnknown: boolean): Shape {
    const preserveUnknown =
      parentPreservesUnknown || ownValue(schema, 'x-kubernetes-preserve-unknown-fields') === true
    const rawType = ownValue(schema, 'type')
    const type = Array.isArray(rawType) ? rawType[0] : rawType
    switch (type) {
      case undefined:
      case '':
        return {
          scalar: 'untyped',
          list: this.#readList(schema, preserveUnknown),
          map: this.#readMap(schema, preserveUnknown),
        }
      case 'object':
        return { scalar: null, list: null, map: this.#readMap(schema, preserveUnknown) }
      case 'array':
        return { scalar: null, list: this.#readList(schema, preserveUnknown), map: null }
      case 'integer':
      case 'number':
        return { scalar: 'numeric', list: null, map: null }
      case 'boolean':
        return { scalar: 'boolean', list: null, map: null }
      case 'string': {
        const format = ownValue(schema, 'format')
        const isPlain = format === undefined || format === '' || format === 'byte'
        return { scalar: isPlain ? 'string' : 'untyped', list: null, map: null }
      }
      default:
        return { scalar: 'untyped', list: null, map: null }
    }
  }

  #readList(schema: Fields, preserveUnknown: boolean): ListShape {
    const items = ownValue(schema, 'items')
    return {
      ...readListType(schema),
      element: isMapping(items) ? once(() => this.#resolve(items, preserveUnknown)) : () => untypedShape,
    }
  }

  #readMap(schema: Fields, preserveUnknown: boolean): MapShape {
    const properties = ownValue(schema, 'properties')
    const fieldSchemas = isMapping(properties) ? properties : {}
    const fieldCache = new Map<string, FieldShape | undefined>()
    const read = (name: string): FieldShape | undefined => {
      const member = ownValue(fieldSchemas, name)
      return isMapping(member)
        ? { shape: once(() => this.#resolve(member, preserveUnknown)), default: ownValue(member, 'default') }
        : undefined
    }
    return {
      isAtomic: ownValue(schema, 'x-kubernetes-map-type') === 'atomic',
      field: name => {
        if (!fieldCache.has(name)) fieldCache.set(name, read(name))
        return fieldCache.get(name)
      },
      rest: this.#readAdditional(schema, preserveUnknown, Object.keys(fieldSchemas).length === 0),
    }
  }

  #readAdditional(
    schema: Fields,
    preserveUnknown: boolean,
    hasNoProperties: boolean,
  ): (() => Shape | null) | undefined {
    const additional = ownValue(schema, 'additionalProperties')
    if (isMapping(additional)) return once(() => this.#resolve(additional, preserveUnknown))
    if (additional === true) return () => deducedShape
    if (additional === false) return undefined
    return preserveUnknown || hasNoProperties ? () => deducedShape : undefined
  }

  /** Resolves a reference, applying the referring schema's `x-kubernetes-map-type` override. */
  #resolve(schema: Fields, preserveUnknown: boolean): Shape | null {
    const name = referenceOf(schema)?.split('/').at(-1)
    if (!name) return this.#read(schema, preserveUnknown)
    const shape = this.get(name)
    const mapType = ownValue(schema, 'x-kubernetes-map-type')
    if (shape === null || (mapType !== 'atomic' && mapType !== 'granular')) return shape
    const isAtomic = mapType === 'atomic'
    if (shape.map !== null) return { ...shape, map: { ...shape.map, isAtomic } }
    return shape.list === null ? null : { ...shape, list: { ...shape.list, isAtomic } }
  }
}

function readListType(schema: Fields): Pick<ListShape, 'isAtomic' | 'keys'> {
  const type = ownValue(schema, 'x-kubernetes-list-type')
  if (type === 'set') return { isAtomic: false, keys: [] }
  if (type === 'map') {
    const keys = ownValue(schema, 'x-kubernetes-list-map-keys')
    return { isAtomic: false, keys: Array.isArray(keys) ? keys.filter(key => typeof key === 'string') : [] }
  }
  if (type !== undefined) return { isAtomic: true, keys: [] }
  const strategy = ownValue(schema, 'x-kubernetes-patch-strategy')
  if (strategy !== 'merge' && strategy !== 'merge,retainKeys') return { isAtomic: true, keys: [] }
  const key = ownValue(schema, 'x-kubernetes-patch-merge-key')
  return { isAtomic: false, keys: typeof key === 'string' ? [key] : [] }
}
