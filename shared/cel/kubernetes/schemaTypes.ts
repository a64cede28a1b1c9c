import { type Type, types } from '../check/types.ts'
import { escapeName } from './fieldNames.ts'
import { type Schema, withResourceFields } from './schema.ts'
import type { Structs } from './structs.ts'

/** A schema's CEL type and the struct types nested in it. */
export interface DeclaredSchema {
  readonly type: Type
  readonly structs: Structs
}

/**
 * Returns null if the schema has no CEL type. Source: apiserver, `pkg/cel/common/schemas.go`.
 * @param name The type name. Nested types append their field names.
 * @param isRoot Whether the schema describes a whole resource.
 */
export function declareSchema(schema: Schema, name: string, isRoot: boolean): DeclaredSchema | null {
  const structs = new Map<string, ReadonlyMap<string, Type>>()
  const type = declareType(schema, name, isRoot, structs)
  return type === null ? null : { type, structs }
}

function declareType(
  original: Schema,
  name: string,
  isRoot: boolean,
  structs: Map<string, ReadonlyMap<string, Type>>,
): Type | null {
  if (original.isIntOrString) return types.dyn
  const schema = isRoot ? withResourceFields(original) : original
  switch (schema.type) {
    case 'array': {
      const { items } = schema
      const element =
        items === null ? null : declareType(items, `${name}.@idx`, items.isEmbeddedResource, structs)
      return element === null ? null : types.list(element)
    }
    case 'object':
      return declareObject(schema, name, structs)
    case 'string':
      return stringFormatTypes.get(schema.format) ?? types.string
    case 'boolean':
      return types.bool
    case 'number':
      return types.double
    case 'integer':
      return types.int
    default:
      return null
  }
}

const stringFormatTypes: ReadonlyMap<string, Type> = new Map<string, Type>([
  ['byte', types.bytes],
  ['duration', types.duration],
  ['date', types.timestamp],
  ['date-time', types.timestamp],
])

function declareObject(
  { additional, properties }: Schema,
  name: string,
  structs: Map<string, ReadonlyMap<string, Type>>,
): Type | null {
  if (additional !== null) {
    const value = declareType(additional, `${name}.@elem`, additional.isEmbeddedResource, structs)
    return value === null ? null : types.map(types.string, value)
  }
  const fields = new Map<string, Type>()
  for (const [property, schema] of properties ?? []) {
    const escaped = escapeName(property)
    if (escaped === null) continue
    const type = declareType(schema, `${name}.${escaped}`, schema.isEmbeddedResource, structs)
    if (type !== null) fields.set(escaped, type)
  }
  structs.set(name, fields)
  return types.struct(name)
}
