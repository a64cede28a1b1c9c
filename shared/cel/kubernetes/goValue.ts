import { quoteGo } from '#shared/text/index.ts'
import { ConcatList, isLiteralList, StringList } from '../values/containers.ts'
import { formatGoLiteral, formatGoPointer, formatGoQuoted, formatGoValue } from '../values/goFormat.ts'
import { goTypeName } from '../values/goTypes.ts'
import {
  CelError,
  DurationValue,
  ListValue,
  MapValue,
  OptionalValue,
  TimestampValue,
  TypeValue,
  typeNameOf,
  UintValue,
  unwrapOptional,
  type Value,
} from '../values/value.ts'
import { ObjectValue } from './patchTypes.ts'

/**
 * The Go value of a CEL value (cel-go's `Value()`), as stored in the fields of an `Object{…}`. Non-JSON
 * values are wrapped in `NonJsonValue`, and unsafe integers are bigints.
 */
export type GoValue = null | boolean | number | bigint | string | NonJsonValue | readonly GoValue[] | GoFields

/** Has no prototype, because the keys are untrusted. */
export interface GoFields {
  readonly [name: string]: GoValue
}

/** A Go value that is not JSON, such as a duration or a nested list literal. */
export class NonJsonValue {
  /** Go's `%T`, such as `time.Duration`. */
  readonly type: string
  /** An error if the value could not be converted. */
  readonly value: Value | CelError

  constructor(type: string, value: Value | CelError) {
    this.type = type
    this.value = value
  }

  /** Formats like Go's `%v`. */
  toString(): string {
    return this.value instanceof CelError ? this.value.message : formatGoValue(this.value)
  }

  /** Formats like Go's `%#v`. */
  get literal(): string {
    const { type, value } = this
    return value instanceof CelError || type.startsWith('*') ? formatGoPointer(type) : formatGoLiteral(value)
  }
}

const opaqueTypes: ReadonlyMap<string, string> = new Map([
  ['kubernetes.URL', '*url.URL'],
  ['kubernetes.Quantity', '*resource.Quantity'],
  ['kubernetes.Semver', 'semver.Version'],
  ['kubernetes.NamedFormat', 'cel.Format'],
  ['net.IP', 'netip.Addr'],
  ['net.CIDR', 'netip.Prefix'],
  ['JSONPatch', '*mutation.JSONPatchVal'],
])

const errorValue = (error: CelError): NonJsonValue => new NonJsonValue('*types.Err', error)

export function toGoValue(value: Value): GoValue {
  if (typeof value === 'string' || typeof value === 'boolean' || typeof value === 'number') return value
  if (typeof value === 'bigint') return narrowInteger(value)
  if (value === null) return new NonJsonValue('structpb.NullValue', null)
  if (value instanceof UintValue) return new NonJsonValue('uint64', value)
  if (value instanceof Uint8Array) return new NonJsonValue('[]uint8', value)
  if (value instanceof TimestampValue) return new NonJsonValue('time.Time', value)
  if (value instanceof DurationValue) return new NonJsonValue('time.Duration', value)
  if (value instanceof TypeValue) return value.name
  if (value instanceof OptionalValue) return value.value === undefined ? null : toGoValue(value.value)
  if (value instanceof ListValue) return convertList(value)
  if (value instanceof MapValue)
    return value.isNative ? convertNative(value) : new NonJsonValue('map[ref.Val]ref.Val', value)
  if (value instanceof ObjectValue) {
    const fields = toGoFields(value)
    return fields instanceof CelError ? errorValue(fields) : fields
  }
  const type = opaqueTypes.get(typeNameOf(value))
  // Authorizer values and the `variables` map have no Go representation.
  return type === undefined ? errorValue(new CelError('no such overload')) : new NonJsonValue(type, value)
}

const narrowInteger = (value: bigint): number | bigint =>
  Number.isSafeInteger(Number(value)) ? Number(value) : value

function convertList(list: ListValue): GoValue {
  if (list instanceof ConcatList) return Array.from(list, toGoValue)
  if (list.isNative) return convertNative(list)
  return new NonJsonValue(list instanceof StringList ? '[]string' : '[]ref.Val', list)
}

/** Recursion limit, far beyond any real object. Deeper values become null. */
const maxDepth = 1000

/** Converts JSON that passed through an expression unchanged. */
function convertNative(value: Value, depth = 0): GoValue {
  if (depth > maxDepth) return null
  if (value instanceof ListValue) return Array.from(value, item => convertNative(item, depth + 1))
  if (!(value instanceof MapValue)) return value === null ? null : toGoValue(value)
  const fields: Record<string, GoValue> = Object.create(null)
  for (const key of value.keys())
    if (typeof key === 'string') fields[key] = convertNative(value.get(key) ?? null, depth + 1)
  return fields
}

/** Converts list and map literals that are direct field values, but not nested ones. */
export function toGoFields({ fields }: ObjectValue): GoFields | CelError {
  const converted: Record<string, GoValue> = Object.create(null)
  for (const [name, value] of fields) {
    const goValue = convertField(value)
    if (goValue instanceof CelError)
      return new CelError(`fail to convert field ${quoteGo(name)}: ${goValue.message}`)
    converted[name] = goValue
  }
  return converted
}

function convertField(value: Value): GoValue | CelError {
  const unwrapped = unwrapOptional(value)
  if (isLiteralList(unwrapped)) return Array.from(unwrapped, toGoValue)
  if (!(unwrapped instanceof MapValue) || unwrapped.isNative) return toGoValue(value)
  const entries: Record<string, GoValue> = Object.create(null)
  for (const key of unwrapped.keys()) {
    const name = toGoValue(key)
    if (typeof name !== 'string')
      return new CelError(`map key ${formatGoQuoted(key)} is of type ${goTypeName(key)}, not string`)
    entries[name] = toGoValue(unwrapped.get(key) ?? null)
  }
  return entries
}
