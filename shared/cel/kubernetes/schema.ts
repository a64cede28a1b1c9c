import { type Fields, fieldsOf, ownValue } from '#shared/kube/index.ts'

/** The parts of an OpenAPI or CRD schema that determine CEL types. */
export interface Schema {
  /** Empty if the schema has no type. */
  readonly type: string
  readonly format: string
  /** Null if `properties` is absent, which differs from an empty map. */
  readonly properties: ReadonlyMap<string, Schema> | null
  readonly additional: Schema | null
  readonly items: Schema | null
  readonly isNullable: boolean
  readonly isIntOrString: boolean
  readonly isEmbeddedResource: boolean
  readonly preservesUnknown: boolean
  readonly listType: string
  readonly listKeys: readonly string[]
}

/** Resolves a `$ref`. Returns undefined if the target does not exist. */
export type ResolveReference = (reference: string) => unknown

const emptySchema: Schema = {
  type: '',
  format: '',
  properties: null,
  additional: null,
  items: null,
  isNullable: false,
  isIntOrString: false,
  isEmbeddedResource: false,
  preservesUnknown: false,
  listType: '',
  listKeys: [],
}

/** Schemas nested deeper than this become empty objects. */
const maxDepth = 100

/** Parses a schema, tolerating malformed input. A circular reference becomes an empty object. */
export function readSchema(json: unknown, resolve: ResolveReference = () => undefined): Schema {
  return new Reader(resolve).read(json, [])
}

class Reader {
  readonly #resolve: ResolveReference
  #depth = 0

  constructor(resolve: ResolveReference) {
    this.#resolve = resolve
  }

  read(json: unknown, ancestorRefs: readonly string[]): Schema {
    const fields = fieldsOf(json)
    const reference = referenceOf(fields)
    if (reference !== null && ancestorRefs.includes(reference)) return { ...emptySchema, type: 'object' }
    if (this.#depth >= maxDepth) return { ...emptySchema, type: 'object' }
    this.#depth += 1
    const schema =
      reference === null
        ? this.#readFields(fields, ancestorRefs)
        : this.#readFields(fieldsOf(this.#resolve(reference)), [...ancestorRefs, reference])
    this.#depth -= 1
    return schema
  }

  #readFields(fields: Fields, ancestorRefs: readonly string[]): Schema {
    const getString = (name: string): string => {
      const value = ownValue(fields, name)
      return typeof value === 'string' ? value : ''
    }
    const isSet = (name: string): boolean => ownValue(fields, name) === true
    const nested = (name: string): Schema | null => {
      const value = ownValue(fields, name)
      return typeof value === 'object' && value !== null && !Array.isArray(value)
        ? this.read(value, ancestorRefs)
        : null
    }
    const properties = ownValue(fields, 'properties')
    const keys = ownValue(fields, 'x-kubernetes-list-map-keys')
    return {
      type: typeOf(fields),
      format: getString('format'),
      properties: properties === undefined ? null : this.#properties(fieldsOf(properties), ancestorRefs),
      additional: nested('additionalProperties'),
      items: nested('items'),
      isNullable: isSet('nullable'),
      isIntOrString: isSet('x-kubernetes-int-or-string') || getString('format') === 'int-or-string',
      isEmbeddedResource: isSet('x-kubernetes-embedded-resource'),
      preservesUnknown: isSet('x-kubernetes-preserve-unknown-fields'),
      listType: getString('x-kubernetes-list-type'),
      listKeys: Array.isArray(keys) ? keys.filter(key => typeof key === 'string') : [],
    }
  }

  #properties(properties: Fields, ancestorRefs: readonly string[]): ReadonlyMap<string, Schema> {
    return new Map(Object.entries(properties).map(([name, json]) => [name, this.read(json, ancestorRefs)]))
  }
}

/** Returns the `$ref` of the schema or of its single-element `allOf`. */
function referenceOf(fields: Fields): string | null {
  const reference = ownValue(fields, '$ref')
  if (typeof reference === 'string') return reference
  const allOf = ownValue(fields, 'allOf')
  if (!Array.isArray(allOf) || allOf.length !== 1) return null
  const nestedReference = ownValue(fieldsOf(allOf[0]), '$ref')
  return typeof nestedReference === 'string' ? nestedReference : null
}

/** Uses the first of several types. A `oneOf` of string and number, as in Quantity, is a string. */
function typeOf(fields: Fields): string {
  const type = ownValue(fields, 'type')
  if (typeof type === 'string') return type
  if (Array.isArray(type)) return typeof type[0] === 'string' ? type[0] : ''
  const choices = ownValue(fields, 'oneOf')
  const choiceTypes = Array.isArray(choices) ? choices.map(choice => ownValue(fieldsOf(choice), 'type')) : []
  return choiceTypes.includes('string') && choiceTypes.includes('number') ? 'string' : ''
}

const stringSchema: Schema = { ...emptySchema, type: 'string' }

/** Adds `apiVersion`, `kind` and `metadata`, unless the schema already declares all of them. */
export function withResourceFields(schema: Schema): Schema {
  const properties = schema.properties ?? new Map<string, Schema>()
  const metadata = properties.get('metadata')
  const isString = (field: Schema | undefined): boolean => field?.type === 'string'
  if (
    isString(properties.get('kind')) &&
    isString(properties.get('apiVersion')) &&
    metadata?.type === 'object' &&
    isString(metadata.properties?.get('name')) &&
    isString(metadata.properties?.get('generateName'))
  )
    return schema
  const names = new Map([
    ['name', stringSchema],
    ['generateName', stringSchema],
  ])
  return {
    ...schema,
    properties: new Map([
      ...properties,
      ['kind', stringSchema],
      ['apiVersion', stringSchema],
      ['metadata', { ...emptySchema, type: 'object', properties: names }],
    ]),
  }
}
