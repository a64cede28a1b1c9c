import { getBase64Error, unmarshalError } from '#shared/apiserver/go/index.ts'
import { isNumeric, type Json, type JsonObject } from '#shared/kube/index.ts'
import { parseQuantity, roundToMilli } from '#shared/quantity/parse.ts'
import { formatQuantity } from '#shared/quantity/quantity.ts'
import { type GoType, getStruct, type Struct } from './table.ts'
import { canonicalTime } from './time.ts'

/**
 * Decodes JSON into Go types. Nil and zero fields are omitted, so defaulting rules need only check for
 * `undefined`. Empty lists, empty maps and pointers to zero are preserved.
 */

/** A decoded struct, with a null prototype. */
export interface Fields {
  [name: string]: Value | undefined
}
export type Value = null | boolean | number | bigint | string | readonly Value[] | Fields | Json

/** A decoding failure, for which the API server returns 400. */
export class DecodeError extends Error {}

export const emptyFields = (): Fields => ({ __proto__: null }) as unknown as Fields

export const isObject = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** The struct name and field path, for error messages. */
interface FieldLocation {
  readonly struct: string
  readonly path: string
}

export const rootLocation: FieldLocation = { struct: '', path: '' }

const goTypeNames: Readonly<Record<string, string>> = {
  float: 'float64',
  bytes: '[]uint8',
}

function goTypeName(type: GoType): string {
  if ('element' in type) {
    const inner = goTypeName(type.element)
    return type.kind === 'pointer' ? inner : type.kind === 'list' ? `[]${inner}` : `map[string]${inner}`
  }
  if (type.kind === 'resources') return 'v1.ResourceList'
  if (type.kind === 'struct') return `${goPackageOf(type.name)}.${goStructName(type.name)}`
  if (type.kind === 'string' && type.typeName !== undefined) {
    return type.typeName.includes('.') ? type.typeName : `v1.${type.typeName}`
  }
  return goTypeNames[type.kind] ?? type.kind
}

/** Struct names are `Name` or `Name@group/version`. The Go package is the version, by default v1. */
const goPackageOf = (name: string): string => name.split('/')[1] ?? 'v1'
const goStructName = (name: string): string => name.split('@')[0] ?? name

function throwTypeError(value: Json, type: GoType, { struct, path }: FieldLocation): never {
  throw new DecodeError(unmarshalError(value, goTypeName(type), struct && `${goStructName(struct)}.${path}`))
}

const integerBounds: Readonly<Record<string, readonly [bigint, bigint]>> = {
  int32: [-(2n ** 31n), 2n ** 31n - 1n],
  int64: [-(2n ** 63n), 2n ** 63n - 1n],
  uint8: [0n, 255n],
}

function readInteger(value: Json, type: GoType, location: FieldLocation): number | bigint {
  const [min = 0n, max = 0n] = integerBounds[type.kind] ?? []
  const isInteger = typeof value === 'bigint' || (typeof value === 'number' && Number.isInteger(value))
  if (!isInteger || value < min || value > max) return throwTypeError(value, type, location)
  return typeof value === 'bigint' && Number.isSafeInteger(Number(value)) ? Number(value) : value
}

function readTime(value: Json, isMicroTime: boolean, type: GoType, location: FieldLocation): string | null {
  if (value === null) return null
  if (typeof value !== 'string') return throwTypeError(value, { kind: 'string' }, location)
  const time = canonicalTime(value, isMicroTime)
  if (time === undefined)
    throw new DecodeError(
      `parsing time ${JSON.stringify(value)}: it is no ${goTypeName(type)} (${location.path})`,
    )
  return time
}

function readQuantity(value: Json, shouldRound = false): string {
  if (value === null) return '0'
  const text = typeof value === 'number' || typeof value === 'bigint' ? `${value}` : value
  const quantity = typeof text === 'string' ? parseQuantity(text) : null
  if (quantity === null) {
    throw new DecodeError(
      "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'",
    )
  }
  return formatQuantity(shouldRound ? roundToMilli(quantity) : quantity)
}

function readMap(value: JsonObject, element: GoType, location: FieldLocation): Fields {
  const map = emptyFields()
  for (const key of Object.keys(value)) map[key] = readValue(value[key] ?? null, element, location)
  return map
}

function readResourceList(value: JsonObject): Fields {
  const map = emptyFields()
  for (const key of Object.keys(value)) map[key] = readQuantity(value[key] ?? null, true)
  return map
}

const zeroValues: Readonly<Record<string, Value>> = {
  string: '',
  bool: false,
  int32: 0,
  int64: 0,
  uint8: 0,
  float: 0,
  quantity: '0',
  intOrString: 0,
}

/** Returns Go's zero value for a type. */
export const zeroValue = (type: GoType): Value =>
  type.kind === 'struct' ? emptyFields() : (zeroValues[type.kind] ?? null)

/** Decodes one value. Unlike `readStruct`, it preserves zero values. */
export function readValue(value: Json, type: GoType, location: FieldLocation): Value {
  if (value === null) return zeroValue(type)
  switch (type.kind) {
    case 'string':
      return typeof value === 'string' ? value : throwTypeError(value, type, location)
    case 'bool':
      return typeof value === 'boolean' ? value : throwTypeError(value, type, location)
    case 'int32':
    case 'int64':
    case 'uint8':
      return readInteger(value, type, location)
    case 'float':
      return isNumeric(value) ? Number(value) : throwTypeError(value, type, location)
    case 'bytes':
      return readBytes(value, type, location)
    case 'time':
    case 'microTime':
      return readTime(value, type.kind === 'microTime', type, location)
    case 'quantity':
      return readQuantity(value)
    case 'intOrString':
      return typeof value === 'string' ? value : readInteger(value, { kind: 'int32' }, location)
    case 'raw':
      return value
    case 'schemaOrList':
    case 'schemaOrBool':
    case 'schemaOrStringArray':
      return readSchemaUnion(value, type.kind, location)
    case 'pointer':
      return readValue(value, type.element, location)
    case 'list':
      return Array.isArray(value)
        ? (value as readonly Json[]).map(item => readValue(item, type.element, location))
        : throwTypeError(value, type, location)
    case 'map':
      return isObject(value)
        ? readMap(value as JsonObject, type.element, location)
        : throwTypeError(value, type, location)
    case 'resources':
      return isObject(value) ? readResourceList(value as JsonObject) : throwTypeError(value, type, location)
    case 'struct':
      return readStruct(value, getStruct(type.name), location)
  }
}

function readBytes(value: Json, type: GoType, location: FieldLocation): string {
  if (typeof value !== 'string') return throwTypeError(value, type, location)
  const error = getBase64Error(value)
  if (error !== null) throw new DecodeError(error)
  // Re-encoding clears the unused bits after the last byte.
  const text = value.replaceAll(/[\r\n]/g, '')
  return text.slice(0, -4) + btoa(atob(text.slice(-4)))
}

const schemaType: GoType = { kind: 'struct', name: 'JSONSchemaProps' }

/** Decodes a JSON schema union. For the list variants, other input decodes to null. */
function readSchemaUnion(
  value: Json,
  variant: 'schemaOrList' | 'schemaOrBool' | 'schemaOrStringArray',
  location: FieldLocation,
): Value {
  if (isObject(value)) return readValue(value as Json, schemaType, { ...location, struct: '' })
  if (variant === 'schemaOrBool') {
    if (typeof value === 'boolean') return value
    throw new DecodeError('boolean or JSON schema expected')
  }
  if (!Array.isArray(value) || value.length === 0) return null
  return readValue(
    value,
    { kind: 'list', element: variant === 'schemaOrList' ? schemaType : { kind: 'string' } },
    location,
  )
}

export function isZero(value: Value): boolean {
  return value === null || value === '' || value === 0 || value === false || value === 0n
}

/** Types whose zero value is equivalent to an absent field. */
const omitZeroTypes = new Set(['string', 'bool', 'int32', 'int64', 'uint8', 'float', 'time', 'microTime'])

/** Decodes a struct and drops unknown fields. */
export function readStruct(value: Json, struct: Struct, location: FieldLocation = rootLocation): Fields {
  if (!isObject(value)) return throwTypeError(value, { kind: 'struct', name: struct.name }, location)
  const fields = emptyFields()
  const prefix = location.path === '' ? '' : `${location.path}.`
  // Iterate in input order, because the API server reports the first error.
  for (const name of Object.keys(value)) {
    const field = struct.byName.get(name)
    const rawValue = value[name] as Json | undefined
    if (field === undefined || rawValue === undefined || rawValue === null) continue
    const { type, path } = field
    const decoded = readValue(rawValue, type, { struct: struct.name, path: prefix + path })
    if (omitZeroTypes.has(type.kind) && isZero(decoded)) continue
    fields[name] = decoded
  }
  return fields
}
