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

const plain: Schema = {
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
const deepest = 100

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

  read(json: unknown, within: readonly string[]): Schema {
    const fields = fieldsOf(json)
    const reference = referenceOf(fields)
    if (reference !== null && within.includes(reference)) return { ...plain, type: 'object' }
    if (this.#depth >= deepest) return { ...plain, type: 'object' }
    this.#depth += 1
    const read =
      reference === null
        ? this.#own(fields, within)
        : this.#own(fieldsOf(this.#resolve(reference)), [...within, reference])
    this.#depth -= 1
    return read
  }

  #own(fields: Fields, within: readonly string[]): Schema {
    const text = (name: string): string => {
      const value = ownValue(fields, name)
      return typeof value === 'string' ? value : ''
    }
    const isSet = (name: string): boolean => ownValue(fields, name) === true
    const nested = (name: string): Schema | null => {
      const value = ownValue(fields, name)
      return typeof value === 'object' && value !== null && !Array.isArray(value)
        ? this.read(value, within)
        : null
    }
    const properties = ownValue(fields, 'properties')
    const keys = ownValue(fields, 'x-kubernetes-list-map-keys')
    return {
      type: typeOf(fields),
      format: text('format'),
      properties: properties === undefined ? null : this.#properties(fieldsOf(properties), within),
      additional: nested('additionalProperties'),
      items: nested('items'),
      isNullable: isSet('nullable'),
      isIntOrString: isSet('x-kubernetes-int-or-string') || text('format') === 'int-or-string',
      isEmbeddedResource: isSet('x-kubernetes-embedded-resource'),
      preservesUnknown: isSet('x-kubernetes-preserve-unknown-fields'),
      listType: text('x-kubernetes-list-type'),
      listKeys: Array.isArray(keys) ? keys.filter(key => typeof key === 'string') : [],
    }
  }

  #properties(properties: Fields, within: readonly string[]): ReadonlyMap<string, Schema> {
    return new Map(Object.entries(properties).map(([name, json]) => [name, this.read(json, within)]))
  }
}

/** Returns the `$ref` of the schema or of its single-element `allOf`. */
function referenceOf(fields: Fields): string | null {
  const own = ownValue(fields, '$ref')
  if (typeof own === 'string') return own
  const all = ownValue(fields, 'allOf')
  if (!Array.isArray(all) || all.length !== 1) return null
  const inside = ownValue(fieldsOf(all[0]), '$ref')
  return typeof inside === 'string' ? inside : null
}

/** Uses the first of several types. A `oneOf` of string and number, as in Quantity, is a string. */
function typeOf(fields: Fields): string {
  const type = ownValue(fields, 'type')
  if (typeof type === 'string') return type
  if (Array.isArray(type)) return typeof type[0] === 'string' ? type[0] : ''
  const choices = ownValue(fields, 'oneOf')
  const named = Array.isArray(choices) ? choices.map(choice => ownValue(fieldsOf(choice), 'type')) : []
  return named.includes('string') && named.includes('number') ? 'string' : ''
}

const text: Schema = { ...plain, type: 'string' }

/** Adds `apiVersion`, `kind` and `metadata`, unless the schema already declares all of them. */
export function withResourceFields(schema: Schema): Schema {
  const properties = schema.properties ?? new Map<string, Schema>()
  const metadata = properties.get('metadata')
  const isText = (one: Schema | undefined): boolean => one?.type === 'string'
  if (
    isText(properties.get('kind')) &&
    isText(properties.get('apiVersion')) &&
    metadata?.type === 'object' &&
    isText(metadata.properties?.get('name')) &&
    isText(metadata.properties?.get('generateName'))
  )
    return schema
  const names = new Map([
    ['name', text],
    ['generateName', text],
  ])
  return {
    ...schema,
    properties: new Map([
      ...properties,
      ['kind', text],
      ['apiVersion', text],
      ['metadata', { ...plain, type: 'object', properties: names }],
    ]),
  }
}
