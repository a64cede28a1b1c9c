import type { Json, JsonObject } from '#shared/kube/index.ts'
import { ConcatList } from '../values/containers.ts'
import { showValue } from '../values/show.ts'
import { printDuration, printTimestamp } from '../values/time.ts'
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
import { ForeignValue, type GoFields, type GoValue, toGoFields, toGoValue } from './goValue.ts'
import { JsonPatchValue, ObjectValue } from './patchTypes.ts'

/**
 * Converts a JSONPatch value to JSON. The API server panics on an `Object{…}` in a top-level list or map,
 * unless the list was concatenated. Some builds print a non-breaking space after `proto:`. Source:
 * kubernetes/kubernetes#142181; cel-go, `ConvertToNative`; apiserver, pkg/cel/mutation/dynamic/objects.go.
 */
export function patchJson(value: Value): Json | Fault {
  const json = converted(value)
  if (isFault(json)) return json
  const odd = notFinite(json)
  if (odd === null) return json
  const type = unwrapOptional(value) instanceof ObjectValue ? 'Struct' : 'Value'
  return new CelError(
    `json: error calling MarshalJSON for type *structpb.${type}: proto: google.protobuf.Value.number_value: invalid ${odd} value`,
  )
}

type Fault = CelError | ServerPanic

const isFault = (json: Json | Fault): json is Fault => json instanceof CelError || json instanceof ServerPanic

/** Returns Go's name for the first NaN or infinite number, or null. */
function notFinite(json: Json): string | null {
  if (typeof json === 'number' && !Number.isFinite(json))
    return Number.isNaN(json) ? 'NaN' : json > 0 ? '+Inf' : '-Inf'
  if (typeof json !== 'object' || json === null) return null
  for (const part of Array.isArray(json) ? json : Object.values(json)) {
    const odd = notFinite(part)
    if (odd !== null) return odd
  }
  return null
}

const target = '*structpb.Value'

function converted(value: Value): Json | Fault {
  if (value === null || typeof value === 'boolean' || typeof value === 'string' || typeof value === 'number')
    return value
  if (typeof value === 'bigint') return whole(value)
  if (value instanceof UintValue) return whole(value.value)
  if (value instanceof Uint8Array) return base64(value)
  if (value instanceof TimestampValue) return printTimestamp(value)
  if (value instanceof DurationValue) return printDuration(value)
  if (value instanceof ListValue)
    return value.isNative || value instanceof ConcatList ? again(toGoValue(value)) : listed(value, item)
  if (value instanceof MapValue) return value.isNative ? again(toGoValue(value)) : entries(value)
  if (value instanceof OptionalValue && value.value !== undefined) return converted(value.value)
  if (!(value instanceof ObjectValue)) return new CelError(faultOf(value, target))
  const fields = toGoFields(value)
  return fields instanceof CelError ? fields : named(fields, part)
}

/** Integers that a double cannot represent exactly become strings. */
const whole = (value: bigint): Json => (Number.isSafeInteger(Number(value)) ? Number(value) : String(value))

const base64 = (bytes: Uint8Array): string =>
  btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(''))

/** Stops at the first error. */
function listed<T>(values: Iterable<T>, convert: (value: T) => Json | Fault): readonly Json[] | Fault {
  const items: Json[] = []
  for (const value of values) {
    const json = convert(value)
    if (isFault(json)) return json
    items.push(json)
  }
  return items
}

function named(fields: GoFields, convert: (value: GoValue) => Json | Fault): JsonObject | Fault {
  const made: Record<string, Json> = Object.create(null)
  for (const [name, value] of Object.entries(fields)) {
    const json = convert(value)
    if (isFault(json)) return json
    made[name] = json
  }
  return made
}

/** A conversion error takes precedence over the panic. */
function item(value: Value): Json | Fault {
  const json = converted(value)
  return !isFault(json) && unwrapOptional(value) instanceof ObjectValue
    ? new ServerPanic('reflect.Set: value of type *structpb.Struct is not assignable to type *structpb.Value')
    : json
}

function entries(map: MapValue): Json | Fault {
  const fields: Record<string, Json> = Object.create(null)
  for (const key of map.keys()) {
    const bare = unwrapOptional(key)
    if (typeof bare !== 'string') return new CelError(faultOf(bare, 'string'))
    const json = item(map.get(key) ?? null)
    if (isFault(json)) return json
    fields[bare] = json
  }
  return fields
}

/** Inside an object, integers become doubles even if they lose precision. */
function part(value: GoValue): Json | Fault {
  if (typeof value === 'bigint') return Number(value)
  if (typeof value !== 'object' || value === null) return value
  if (value instanceof ForeignValue) {
    const { value: held } = value
    if (held instanceof Uint8Array) return base64(held)
    return held instanceof UintValue ? Number(held.value) : new CelError(`proto: invalid type: ${value.type}`)
  }
  return isList(value) ? listed(value, part) : named(value, part)
}

const isList = (value: GoFields | readonly GoValue[]): value is readonly GoValue[] => Array.isArray(value)

/** Values from concatenated lists or the request are re-wrapped as CEL, so objects become maps. */
function again(value: GoValue): Json | Fault {
  if (typeof value === 'bigint') return whole(value)
  if (typeof value !== 'object' || value === null) return value
  if (value instanceof ForeignValue) return foreign(value)
  return isList(value) ? listed(value, again) : named(value, again)
}

function foreign({ type, value }: ForeignValue): Json | Fault {
  if (value instanceof CelError) return value
  return shortNames.has(typeNameOf(value)) && type !== 'cel.Format'
    ? new CelError(`unsupported conversion to ref.Val: (${type})${showValue(value)}`)
    : converted(value)
}

/** The type names that library values use in conversion errors. */
const shortNames: ReadonlyMap<string, string> = new Map([
  ['kubernetes.URL', 'URL'],
  ['kubernetes.Quantity', 'Quantity'],
  ['kubernetes.Semver', 'Semver'],
  ['kubernetes.NamedFormat', 'Format'],
  ['net.IP', 'IP'],
  ['net.CIDR', 'CIDR'],
])

/** Returns the error message for a failed conversion to a Go type. */
function faultOf(value: Value, to: string): string {
  if (value instanceof TypeValue) return "type conversion not supported for 'type'"
  if (value instanceof OptionalValue) return 'optional.none() dereference'
  if (value instanceof JsonPatchValue) return `cannot convert to native type: ${to}`
  if (value instanceof ObjectValue) return `unable to convert to ${to}`
  const type = typeNameOf(value)
  if (type === 'int' || type === 'uint') return `unsupported type conversion from '${type}' to ${to}`
  if (type === 'kubernetes.variables') return `disallowed conversion from "${type}" to ""`
  return `type conversion error from ${sourceOf(value, type)} to '${to}'`
}

function sourceOf(value: Value, type: string): string {
  if (value instanceof DurationValue) return "'Duration'"
  if (value instanceof TimestampValue) return "'Timestamp'"
  if (value instanceof Uint8Array) return 'Bytes'
  if (typeof value === 'number') return 'Double'
  const isPlain = typeof value === 'boolean' || value instanceof ListValue || value instanceof MapValue
  return isPlain ? type : `'${shortNames.get(type) ?? type}'`
}
