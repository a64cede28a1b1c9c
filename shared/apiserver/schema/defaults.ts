import { isMapping, type Json, maxJsonDepth } from '#shared/kube/index.ts'
import type { StructuralSchema } from './structuralSchema.ts'

/** Recursively defaults absent fields and disallowed nulls. Source: `schema/defaulting/algorithm.go`. */
export function withSchemaDefaults(value: Json, schema: StructuralSchema | null, depth = 0): Json {
  if (schema === null || depth > maxJsonDepth) return value
  if (Array.isArray(value)) {
    const { items } = schema
    return value.map((element: Json) => {
      const defaulted =
        element === null && items !== null && !items.isNullable ? (items.default ?? null) : element
      return withSchemaDefaults(defaulted, items, depth + 1)
    })
  }
  if (!isMapping(value)) return value
  const result: Record<string, Json> = Object.assign(Object.create(null), value)
  for (const name of schema.properties.names) {
    const property = schema.properties.get(name)
    const defaultValue = property?.default
    if (property === undefined || defaultValue === undefined) continue
    if (!Object.hasOwn(result, name) || (result[name] === null && !property.isNullable))
      result[name] = defaultValue
  }
  for (const name of Object.keys(result)) {
    const property = schema.properties.get(name)
    const childSchema = property ?? schema.additional ?? null
    const field = result[name] ?? null
    const defaulted =
      property === undefined && field === null && childSchema !== null && !childSchema.isNullable
        ? (childSchema.default ?? null)
        : field
    result[name] = withSchemaDefaults(defaulted, childSchema, depth + 1)
  }
  return result
}

/** Drops disallowed nulls that have no default. Source: `schema/defaulting/prunenulls.go`. */
export function withoutNulls(value: Json, schema: StructuralSchema | null, depth = 0): Json {
  if (depth > maxJsonDepth) return value
  if (Array.isArray(value))
    return value.map((element: Json) => withoutNulls(element, schema?.items ?? null, depth + 1))
  if (!isMapping(value)) return value
  const result: Record<string, Json> = Object.create(null)
  for (const [name, field] of Object.entries(value) as [string, Json][]) {
    const childSchema = schema?.properties.get(name) ?? schema?.additional ?? null
    const isDropped =
      field === null && childSchema !== null && !childSchema.isNullable && childSchema.default === undefined
    if (!isDropped) result[name] = withoutNulls(field, childSchema, depth + 1)
  }
  return result
}
