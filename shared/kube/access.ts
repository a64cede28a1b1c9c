/**
 * Field accessors for untrusted values. A missing field or a value of the wrong type reads as
 * absent, and inherited properties such as `constructor` are never returned.
 */
export type Fields = Readonly<Record<string, unknown>>

const noFields: Fields = Object.freeze({})

export function isMapping(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

export function fieldsOf(value: unknown): Fields {
  return isMapping(value) ? value : noFields
}

export function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : []
}

export function stringOf(value: unknown): string {
  return typeof value === 'string' ? value : ''
}

/** The strings in a list. Other entries are skipped. */
export function stringsOf(value: unknown): readonly string[] {
  return listOf(value).filter(entry => typeof entry === 'string')
}

export function numberOf(value: unknown): number | null {
  return typeof value === 'number' && Number.isFinite(value) ? value : null
}

/** Returns a shallow copy with the keys in the same order. `names` maps old keys to new ones. */
export function renameKeys(object: object, names: Readonly<Record<string, string>>): object {
  return Object.fromEntries(Object.entries(object).map(([key, item]) => [ownValue(names, key) ?? key, item]))
}

/** Returns a copy with the same keys and converted values. */
export function mapValues<From, To>(
  record: Readonly<Record<string, From>>,
  convert: (value: From, key: string) => To,
): Record<string, To> {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, convert(value, key)]))
}

/** Copies a JSON value, and transforms every key and string in it. */
export function mapStrings(value: unknown, transform: (text: string) => string): unknown {
  if (typeof value === 'string') return transform(value)
  if (Array.isArray(value)) return value.map(item => mapStrings(item, transform))
  if (!isMapping(value)) return value
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [transform(key), mapStrings(item, transform)]),
  )
}

/** Returns an own property. Use it for untrusted keys, which could name an inherited property. */
export function ownValue<Value>(
  record: Readonly<Record<string, Value>> | null | undefined,
  key: string,
): Value | undefined {
  return record !== null && record !== undefined && Object.hasOwn(record, key) ? record[key] : undefined
}

/** The value at a path of field names. */
export function at(value: unknown, ...path: readonly string[]): unknown {
  let current = value
  for (const name of path) {
    if (!isMapping(current) || !Object.hasOwn(current, name)) return undefined
    current = current[name]
  }
  return current
}

export function textAt(value: unknown, ...path: readonly string[]): string {
  return stringOf(at(value, ...path))
}

export function numberAt(value: unknown, ...path: readonly string[]): number | null {
  return numberOf(at(value, ...path))
}

export function listAt(value: unknown, ...path: readonly string[]): readonly unknown[] {
  return listOf(at(value, ...path))
}

/** A timestamp in milliseconds since the epoch, or 0. */
export function timeAt(value: unknown, ...path: readonly string[]): number {
  return Date.parse(textAt(value, ...path)) || 0
}

/** A string map such as `metadata.labels`, or null. */
export function stringMapAt(
  value: unknown,
  ...path: readonly string[]
): Readonly<Record<string, string>> | null {
  const map = at(value, ...path)
  if (!isMapping(map)) return null
  return mapValues(map, text => (text === null ? '' : String(text)))
}

export type Json = null | boolean | number | bigint | string | readonly Json[] | JsonObject

export interface JsonObject {
  readonly [name: string]: Json
}

export function isJsonObject(value: unknown): value is JsonObject {
  return isMapping(value)
}

/** `fieldsOf` for values that are known to be JSON. */
export function objectOf(value: unknown): JsonObject {
  return fieldsOf(value) as JsonObject
}

/** The objects in a list. Other entries become empty objects, which preserves indexes. */
export function objectsAt(value: unknown, ...path: readonly string[]): readonly JsonObject[] {
  return listAt(value, ...path).map(objectOf)
}

/** Whether a field is present and not null, like a non-nil pointer in Go. */
export function isSet(value: unknown, ...path: readonly string[]): boolean {
  return (at(value, ...path) ?? null) !== null
}

/** Recursion limit, far beyond any real object. Deeper values are skipped, or copied as null. */
export const maxJsonDepth = 1000

export const isNumeric = (value: unknown): value is number | bigint =>
  typeof value === 'number' || typeof value === 'bigint'

export function objectAt(value: unknown, ...path: readonly string[]): JsonObject {
  return objectOf(at(value, ...path))
}

/** Deep equality of JSON values. Ignores the order of fields, and compares numbers and bigints by value. */
export function isEqual(a: unknown, b: unknown, depth = 0): boolean {
  if (a === b) return true
  if (depth > maxJsonDepth) return false
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((item, index) => isEqual(item, b[index], depth + 1))
  // biome-ignore lint/suspicious/noDoubleEquals: compares a bigint with a number
  if (!isMapping(a) || !isMapping(b)) return isNumeric(a) && isNumeric(b) && a == b
  const names = Object.keys(a)
  return (
    names.length === Object.keys(b).length &&
    names.every(name => Object.hasOwn(b, name) && isEqual(a[name], b[name], depth + 1))
  )
}

/** Drops the undefined fields, so that the result can be spread into optional properties. */
export function omitUndefined<T extends object>(
  fields: T,
): { [Key in keyof T]?: Exclude<T[Key], undefined> } {
  const defined: Record<string, unknown> = {}
  for (const key in fields) if (fields[key] !== undefined) defined[key] = fields[key]
  return defined as ReturnType<typeof omitUndefined<T>>
}

/** The `$ref` of an OpenAPI schema, or of its single-element `allOf`. */
export function referenceOf({ $ref, allOf }: Fields): string | null {
  const reference = $ref ?? (Array.isArray(allOf) && allOf.length === 1 ? at(allOf[0], '$ref') : null)
  return typeof reference === 'string' ? reference : null
}
