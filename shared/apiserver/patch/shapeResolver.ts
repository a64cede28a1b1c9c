import { getOrCreate, once } from '#shared/async/index.ts'
import { type Fields, isMapping, ownValue, referenceOf } from '#shared/kube/index.ts'

/** The merge schema of a type: how it merges as a scalar, list or map. `Atom` in structured-merge-diff. */
export interface MergeSchema {
  readonly scalar: Scalar | null
  readonly list: ListSchema | null
  readonly map: MapSchema | null
}

export type Scalar = 'numeric' | 'string' | 'boolean' | 'untyped'

export interface ListSchema {
  readonly isAtomic: boolean
  /** Fields that identify an element. Empty for a set of scalars, and unused for atomic lists. */
  readonly keys: readonly string[]
  readonly element: () => MergeSchema | null
}

export interface MapSchema {
  readonly isAtomic: boolean
  /** Undefined for a field that is not declared. */
  readonly field: (name: string) => FieldShape | undefined
  /** The shape of undeclared fields, or undefined if they are not allowed. */
  readonly additional: (() => MergeSchema | null) | undefined
}

export interface FieldShape {
  /** Returns null for an unresolved reference. */
  readonly shape: () => MergeSchema | null
  readonly default: unknown
}

/** A schemaless value that is merged atomically. */
const untypedShape: MergeSchema = {
  scalar: 'untyped',
  list: { isAtomic: true, keys: [], element: () => untypedShape },
  map: { isAtomic: true, field: () => undefined, additional: () => untypedShape },
}

/** A schemaless value whose lists are atomic and whose objects are merged by field. */
const deducedShape: MergeSchema = {
  scalar: 'untyped',
  list: { isAtomic: true, keys: [], element: () => untypedShape },
  map: { isAtomic: false, field: () => undefined, additional: () => deducedShape },
}

const specialShapes: ReadonlyMap<string, MergeSchema> = new Map([
  ['io.k8s.apimachinery.pkg.api.resource.Quantity', { scalar: 'untyped', list: null, map: null }],
  ['io.k8s.apimachinery.pkg.runtime.RawExtension', untypedShape],
])

/**
 * Converts OpenAPI v3 schemas to shapes, lazily because references can be circular. Source: kube-openapi,
 * `schemaconv`.
 */
export class ShapeResolver {
  readonly #schemas: Fields
  readonly #cache = new Map<string, MergeSchema | null>()

  constructor(schemas: Fields) {
    this.#schemas = schemas
  }

  /** Returns null if the schema does not exist or is only a `$ref`. */
  get(name: string): MergeSchema | null {
    const special = specialShapes.get(name)
    if (special !== undefined) return special
    return getOrCreate(this.#cache, name, () => {
      const schema = ownValue(this.#schemas, name)
      return !isMapping(schema) || typeof ownValue(schema, '$ref') === 'string'
        ? null
        : this.#read(schema, false)
    })
  }

  #read(schema: Fields, parentPreservesUnknown: boolean): MergeSchema {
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
        const isStringOnly = format === undefined || format === '' || format === 'byte'
        return { scalar: isStringOnly ? 'string' : 'untyped', list: null, map: null }
      }
      default:
        return { scalar: 'untyped', list: null, map: null }
    }
  }

  #readList(schema: Fields, preserveUnknown: boolean): ListSchema {
    const items = ownValue(schema, 'items')
    return {
      ...readListType(schema),
      element: isMapping(items) ? once(() => this.#resolve(items, preserveUnknown)) : () => untypedShape,
    }
  }

  #readMap(schema: Fields, preserveUnknown: boolean): MapSchema {
    const properties = ownValue(schema, 'properties')
    const fieldSchemas = isMapping(properties) ? properties : {}
    const fieldCache = new Map<string, FieldShape | undefined>()
    const readField = (name: string): FieldShape | undefined => {
      const fieldSchema = ownValue(fieldSchemas, name)
      return isMapping(fieldSchema)
        ? {
            shape: once(() => this.#resolve(fieldSchema, preserveUnknown)),
            default: ownValue(fieldSchema, 'default'),
          }
        : undefined
    }
    return {
      isAtomic: ownValue(schema, 'x-kubernetes-map-type') === 'atomic',
      field: name => {
        if (!fieldCache.has(name)) fieldCache.set(name, readField(name))
        return fieldCache.get(name)
      },
      additional: this.#readAdditional(schema, preserveUnknown, Object.keys(fieldSchemas).length === 0),
    }
  }

  #readAdditional(
    schema: Fields,
    preserveUnknown: boolean,
    hasNoProperties: boolean,
  ): (() => MergeSchema | null) | undefined {
    const additional = ownValue(schema, 'additionalProperties')
    if (isMapping(additional)) return once(() => this.#resolve(additional, preserveUnknown))
    if (additional === true) return () => deducedShape
    if (additional === false) return undefined
    return preserveUnknown || hasNoProperties ? () => deducedShape : undefined
  }

  /** Resolves a reference, applying the referring schema's `x-kubernetes-map-type` override. */
  #resolve(schema: Fields, preserveUnknown: boolean): MergeSchema | null {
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

function readListType(schema: Fields): Pick<ListSchema, 'isAtomic' | 'keys'> {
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
