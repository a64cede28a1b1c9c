import {
  type Fields,
  fieldsOf,
  isMapping,
  ownValue,
  referenceOf,
  stringOf,
  stringsOf,
} from '#shared/kube/index.ts'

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
  readonly listType: string
  readonly listKeys: readonly string[]
}

/** Resolves a `$ref`. Returns undefined if the target does not exist. */
export type ResolveReference = (reference: string) => unknown

/** Schemas nested deeper than this become empty objects. */
const maxDepth = 100

/** Parses a schema, tolerating malformed input. A circular reference becomes an empty object. */
export function readSchema(root: unknown, resolve: ResolveReference = () => undefined): Schema {
  /** @param ancestors The reference of each enclosing schema, or null for an inline one. */
  function read(json: unknown, ancestors: readonly (string | null)[]): Schema {
    const reference = referenceOf(fieldsOf(json))
    const isTruncated = ancestors.length >= maxDepth || (reference !== null && ancestors.includes(reference))
    const fields = fieldsOf(isTruncated ? { type: 'object' } : reference === null ? json : resolve(reference))
    const readChild = (value: unknown): Schema => read(value, [...ancestors, reference])
    const properties = Object.entries(fieldsOf(fields.properties))
    return {
      type: typeOf(fields),
      format: stringOf(fields.format),
      properties:
        fields.properties === undefined
          ? null
          : new Map(properties.map(([name, value]) => [name, readChild(value)])),
      additional: isMapping(fields.additionalProperties) ? readChild(fields.additionalProperties) : null,
      items: isMapping(fields.items) ? readChild(fields.items) : null,
      isNullable: fields.nullable === true,
      isIntOrString: fields['x-kubernetes-int-or-string'] === true || fields.format === 'int-or-string',
      isEmbeddedResource: fields['x-kubernetes-embedded-resource'] === true,
      listType: stringOf(fields['x-kubernetes-list-type']),
      listKeys: stringsOf(fields['x-kubernetes-list-map-keys']),
    }
  }
  return read(root, [])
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

const stringSchema = readSchema({ type: 'string' })

/** Adds `apiVersion`, `kind`, `metadata.name` and `metadata.generateName`, unless all are declared. */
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
  const names = { name: { type: 'string' }, generateName: { type: 'string' } }
  return {
    ...schema,
    properties: new Map([
      ...properties,
      ['kind', stringSchema],
      ['apiVersion', stringSchema],
      ['metadata', readSchema({ type: 'object', properties: names })],
    ]),
  }
}
