import { type Json, type JsonObject, objectOf, ownValue } from '#shared/kube/index.ts'

/** Returns a copy of the object with one field set. */
export function withField(object: JsonObject, name: string, value: Json): JsonObject {
  const copy: Record<string, Json> = Object.create(null)
  for (const [key, entry] of Object.entries(object)) copy[key] = entry
  copy[name] = value
  return copy
}

/** Immutably updates a nested object, which may be absent. Returns the input if unchanged. */
export function updateField(
  object: JsonObject,
  field: string,
  update: (before: JsonObject) => JsonObject,
): JsonObject {
  const before = objectOf(ownValue(object, field))
  const after = update(before)
  return after === before ? object : withField(object, field, after)
}

export function booleanAt(object: JsonObject, name: string): boolean | undefined {
  const value = ownValue(object, name)
  return typeof value === 'boolean' ? value : undefined
}

/** Returns null if the field is not an integer. */
export function integerAt(object: JsonObject, name: string): number | null {
  const value = ownValue(object, name)
  if (typeof value === 'bigint') return Number(value)
  return typeof value === 'number' && Number.isInteger(value) ? value : null
}
