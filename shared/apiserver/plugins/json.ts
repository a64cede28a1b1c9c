import { type Json, type JsonObject, objectOf, ownValue } from '#shared/kube/index.ts'

/** The object with a field set to another value. */
export function withField(object: JsonObject, name: string, value: Json): JsonObject {
  const copy: Record<string, Json> = Object.create(null)
  for (const [key, entry] of Object.entries(object)) copy[key] = entry
  copy[name] = value
  return copy
}

/** The object with `metadata` or `spec` changed, which need not be there; itself where nothing changes. */
export function changed(
  object: JsonObject,
  part: string,
  change: (before: JsonObject) => JsonObject,
): JsonObject {
  const before = objectOf(ownValue(object, part))
  const after = change(before)
  return after === before ? object : withField(object, part, after)
}

export function booleanAt(object: JsonObject, name: string): boolean | undefined {
  const value = ownValue(object, name)
  return typeof value === 'boolean' ? value : undefined
}

/** The whole number at a field; null for another type. */
export function integerAt(object: JsonObject, name: string): number | null {
  const value = ownValue(object, name)
  if (typeof value === 'bigint') return Number(value)
  return typeof value === 'number' && Number.isInteger(value) ? value : null
}
