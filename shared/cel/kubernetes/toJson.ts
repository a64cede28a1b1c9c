import type { Json, JsonObject } from '#shared/kube/index.ts'
import { ConcatList } from '../values/containers.ts'
import { formatValue } from '../values/show.ts'
import { formatCelDuration, formatTimestamp } from '../values/time.ts'
import {
  CelError,
  DurationValue,
  ListValue,
  MapValue,
  OptionalValue,
  ServerPanic,
  TimestampValue,
  TypeValue,
  typeNameOf,
  UintValue,
  unwrapOptional,
  type Value,
} from '../values/value.ts'
import { type GoFields, type GoValue, NonJsonValue, toGoFields, toGoValue } from './goValue.ts'
import { JsonPatchValue, ObjectValue } from './patchTypes.ts'

/**
 * Converts a JSONPatch value to JSON, with the API server's errors. The server panics on an `Object{…}` in a
 * top-level map or unconcatenated list. Some server builds print a non-breaking space after `proto:`. Source:
 * kubernetes/kubernetes#142181; cel-go, `ConvertToNative`; apiserver, pkg/cel/mutation/dynamic/objects.go.
 */
export function toPatchJson(value: Value): Json | ConversionError {
  const json = convertValue(value)
  if (isConversionError(json)) return json
  const nonFinite = findNonFinite(json)
  if (nonFinite === null) return json
  const type = unwrapOptional(value) instanceof ObjectValue ? 'Struct' : 'Value'
  return new CelError(
    `json: error calling MarshalJSON for type *structpb.${type}: proto: google.protobuf.Value.number_value: invalid ${nonFinite} value`,
  )
}

type ConversionError = CelError | ServerPanic

const isConversionError = (json: Json | ConversionError): json is ConversionError =>
  json instanceof CelError || json instanceof ServerPanic

/** Returns Go's name for the first NaN or infinite number, or null. */
function findNonFinite(json: Json): string | null {
  if (typeof json === 'number' && !Number.isFinite(json))
    return Number.isNaN(json) ? 'NaN' : json > 0 ? '+Inf' : '-Inf'
  if (typeof json !== 'object' || json === null) return null
  for (const child of Array.isArray(json) ? json : Object.values(json)) {
    const nonFinite = findNonFinite(child)
    if (nonFinite !== null) return nonFinite
  }
  return null
}

const targetType = '*structpb.Value'

function convertValue(value: Value): Json | ConversionError {
  if (value === null || typeof value === 'boolean' || typeof value === 'string' || typeof value === 'number')
    return value
  if (typeof value === 'bigint') return convertInteger(value)
  if (value instanceof UintValue) return convertInteger(value.value)
  if (value instanceof Uint8Array) return toBase64(value)
  if (value instanceof TimestampValue) return formatTimestamp(value)
  if (value instanceof DurationValue) return formatCelDuration(value)
  if (value instanceof ListValue)
    return value.isNative || value instanceof ConcatList
      ? convertGoValue(toGoValue(value))
      : convertList(value, convertItem)
  if (value instanceof MapValue) return value.isNative ? convertGoValue(toGoValue(value)) : convertMap(value)
  if (value instanceof OptionalValue && value.value !== undefined) return convertValue(value.value)
  if (!(value instanceof ObjectValue)) return new CelError(formatConversionError(value, targetType))
  const fields = toGoFields(value)
  return fields instanceof CelError ? fields : convertFields(fields, convertObjectField)
}

/** Integers that a double cannot represent exactly become strings. */
const convertInteger = (value: bigint): Json =>
  Number.isSafeInteger(Number(value)) ? Number(value) : String(value)

const toBase64 = (bytes: Uint8Array): string =>
  btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(''))

/** Stops at the first error. */
function convertList<T>(
  values: Iterable<T>,
  convert: (value: T) => Json | ConversionError,
): readonly Json[] | ConversionError {
  const items: Json[] = []
  for (const value of values) {
    const json = convert(value)
    if (isConversionError(json)) return json
    items.push(json)
  }
  return items
}

function convertFields(
  fields: GoFields,
  convert: (value: GoValue) => Json | ConversionError,
): JsonObject | ConversionError {
  const result: Record<string, Json> = Object.create(null)
  for (const [name, value] of Object.entries(fields)) {
    const json = convert(value)
    if (isConversionError(json)) return json
    result[name] = json
  }
  return result
}

/**
 * Converts a list element or map value. An `Object{…}` here makes the API server panic, unless its conversion
 * fails first.
 */
function convertItem(value: Value): Json | ConversionError {
  const json = convertValue(value)
  return !isConversionError(json) && unwrapOptional(value) instanceof ObjectValue
    ? new ServerPanic('reflect.Set: value of type *structpb.Struct is not assignable to type *structpb.Value')
    : json
}

function convertMap(map: MapValue): Json | ConversionError {
  const fields: Record<string, Json> = Object.create(null)
  for (const key of map.keys()) {
    const unwrappedKey = unwrapOptional(key)
    if (typeof unwrappedKey !== 'string') return new CelError(formatConversionError(unwrappedKey, 'string'))
    const json = convertItem(map.get(key) ?? null)
    if (isConversionError(json)) return json
    fields[unwrappedKey] = json
  }
  return fields
}

/** Inside an object, integers become doubles even if they lose precision. */
function convertObjectField(goValue: GoValue): Json | ConversionError {
  if (typeof goValue === 'bigint') return Number(goValue)
  if (typeof goValue !== 'object' || goValue === null) return goValue
  if (goValue instanceof NonJsonValue) {
    const { value: inner } = goValue
    if (inner instanceof Uint8Array) return toBase64(inner)
    return inner instanceof UintValue
      ? Number(inner.value)
      : new CelError(`proto: invalid type: ${goValue.type}`)
  }
  return isList(goValue)
    ? convertList(goValue, convertObjectField)
    : convertFields(goValue, convertObjectField)
}

const isList = (value: GoFields | readonly GoValue[]): value is readonly GoValue[] => Array.isArray(value)

/** Converts a value from a concatenated list or the request. Its objects are treated as CEL maps. */
function convertGoValue(value: GoValue): Json | ConversionError {
  if (typeof value === 'bigint') return convertInteger(value)
  if (typeof value !== 'object' || value === null) return value
  if (value instanceof NonJsonValue) return convertForeign(value)
  return isList(value) ? convertList(value, convertGoValue) : convertFields(value, convertGoValue)
}

function convertForeign({ type, value }: NonJsonValue): Json | ConversionError {
  if (value instanceof CelError) return value
  return libraryTypeNames.has(typeNameOf(value)) && type !== 'cel.Format'
    ? new CelError(`unsupported conversion to ref.Val: (${type})${formatValue(value)}`)
    : convertValue(value)
}

/** The type names that library values use in conversion errors. */
const libraryTypeNames: ReadonlyMap<string, string> = new Map([
  ['kubernetes.URL', 'URL'],
  ['kubernetes.Quantity', 'Quantity'],
  ['kubernetes.Semver', 'Semver'],
  ['kubernetes.NamedFormat', 'Format'],
  ['net.IP', 'IP'],
  ['net.CIDR', 'CIDR'],
])

/** Returns the error message for a failed conversion to a Go type. */
function formatConversionError(value: Value, goType: string): string {
  if (value instanceof TypeValue) return "type conversion not supported for 'type'"
  if (value instanceof OptionalValue) return 'optional.none() dereference'
  if (value instanceof JsonPatchValue) return `cannot convert to native type: ${goType}`
  if (value instanceof ObjectValue) return `unable to convert to ${goType}`
  const type = typeNameOf(value)
  if (type === 'int' || type === 'uint') return `unsupported type conversion from '${type}' to ${goType}`
  if (type === 'kubernetes.variables') return `disallowed conversion from "${type}" to ""`
  return `type conversion error from ${formatSourceType(value, type)} to '${goType}'`
}

function formatSourceType(value: Value, type: string): string {
  if (value instanceof DurationValue) return "'Duration'"
  if (value instanceof TimestampValue) return "'Timestamp'"
  if (value instanceof Uint8Array) return 'Bytes'
  if (typeof value === 'number') return 'Double'
  const isUnquoted = typeof value === 'boolean' || value instanceof ListValue || value instanceof MapValue
  return isUnquoted ? type : `'${libraryTypeNames.get(type) ?? type}'`
}
