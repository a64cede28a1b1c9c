import { runtimeTypeName, type Type, types } from '../check/types.ts'

/**
 * A CEL value. `int` is a bigint and `double` a number, to distinguish `1` from `1.0`. Types with no
 * JavaScript equivalent are classes.
 */
export type Value =
  | null
  | boolean
  | bigint
  | number
  | string
  | UintValue
  | Uint8Array
  | ListValue
  | MapValue
  | TimestampValue
  | DurationValue
  | TypeValue
  | OptionalValue
  | OpaqueValue

/** An evaluation result. Errors propagate as values so that logical operators can absorb them. */
export type Result = Value | CelError

/** An evaluation error. */
export class CelError {
  readonly message: string
  /** ID of the AST node that failed; null until assigned. */
  readonly nodeId: number | null

  constructor(message: string, nodeId: number | null = null) {
    this.message = message
    this.nodeId = nodeId
  }
}

/** Models a Go panic in the API server. Aborts evaluation, and no cost is reported. */
export class ServerPanic extends Error {
  readonly reason: string

  constructor(reason: string) {
    super(`internal error: ${reason}`)
    this.name = 'ServerPanic'
    this.reason = reason
  }
}

export const unhashablePanic = (): ServerPanic =>
  new ServerPanic('runtime error: hash of unhashable type types.Bytes')

export const isError = (result: Result): result is CelError => result instanceof CelError

export class UintValue {
  /** Between 0 and 2⁶⁴ − 1. */
  readonly value: bigint

  constructor(value: bigint) {
    this.value = value
  }
}

/** A timestamp in nanoseconds since the epoch. */
export class TimestampValue {
  readonly nanoseconds: bigint
  /** The original UTC offset, preserved for formatting. */
  readonly offsetMinutes: number

  constructor(nanoseconds: bigint, offsetMinutes = 0) {
    this.nanoseconds = nanoseconds
    this.offsetMinutes = offsetMinutes
  }
}

export class DurationValue {
  readonly nanoseconds: bigint

  constructor(nanoseconds: bigint) {
    this.nanoseconds = nanoseconds
  }
}

export class TypeValue {
  readonly name: string

  constructor(name: string) {
    this.name = name
  }
}

export class OptionalValue {
  static readonly none = new OptionalValue(undefined)
  /** Undefined for `optional.none()`. */
  readonly value: Value | undefined

  private constructor(value: Value | undefined) {
    this.value = value
  }

  static of(value: Value): OptionalValue {
    return new OptionalValue(value)
  }
}

/** Unwraps nested optionals. An empty optional is returned as is. */
export function unwrapOptional(value: Value): Value {
  let inner = value
  while (inner instanceof OptionalValue && inner.value !== undefined) inner = inner.value
  return inner
}

/** Thrown to abort evaluation when iteration reaches an element that violates its schema. */
export class InvalidElementError extends Error {
  readonly error: CelError

  constructor(error: CelError) {
    super(error.message)
    this.name = 'InvalidElementError'
    this.error = error
  }
}

export abstract class ListValue implements Iterable<Value> {
  abstract readonly size: number
  /** `index` must be in bounds. */
  abstract at(index: number): Value

  *[Symbol.iterator](): Generator<Value> {
    for (let index = 0; index < this.size; index++) yield this.at(index)
  }

  /** Like `at`, but returns an error for an invalid element. */
  find(index: number): Result {
    return this.at(index)
  }

  /** Abstract because schema-typed lists have their own equality rules. */
  abstract equals(other: ListValue, equal: (left: Value, right: Value) => boolean): boolean
  /** True if the list wraps raw JSON. */
  get isNative(): boolean {
    return false
  }

  /** `this + other`. */
  abstract concat(other: ListValue): ListValue | CelError
}

export abstract class MapValue {
  /** True if the map wraps raw JSON. */
  get isNative(): boolean {
    return false
  }

  abstract readonly size: number
  /** Returns undefined if the key is missing. */
  abstract get(key: Value): Value | undefined

  /** Like `get`, but returns an error for an invalid value. */
  find(key: Value): Result | undefined {
    return this.get(key)
  }

  abstract keys(): Iterable<Value>

  has(key: Value): boolean {
    return this.get(key) !== undefined
  }
}

/** A value of a library-defined type, such as a URL, quantity or authorizer. */
export abstract class OpaqueValue {
  abstract readonly type: Type
  abstract equals(other: OpaqueValue): boolean

  /** The size used in cost calculations. */
  get size(): number {
    return 1
  }

  /** The cost of `==` with this value on the left; null if it depends on operand sizes. */
  get equalityCost(): number | null {
    return 1
  }

  /** The API server does not define equality between an opaque value and another type. */
  isComparableWith(other: Value): boolean {
    return other instanceof OpaqueValue && typeNameOf(other) === typeNameOf(this)
  }

  /** Whether the field was set explicitly. An unset field can still have a default value. */
  isSet(name: string): boolean {
    return this.field(name) !== undefined
  }

  /** Returns a field of a struct-like value, or undefined if there is no such field. */
  field(_name: string): Result | undefined {
    return undefined
  }
}

/** Returns the runtime type name used in error messages. */
export const typeNameOf = (value: Value): string => runtimeTypeName(runtimeType(value))

/** Returns the value's runtime type. Container elements are typed as `dyn`. */
export function runtimeType(value: Value): Type {
  if (value === null) return types.null
  switch (typeof value) {
    case 'boolean':
      return types.bool
    case 'bigint':
      return types.int
    case 'number':
      return types.double
    case 'string':
      return types.string
    default:
      break
  }
  if (value instanceof UintValue) return types.uint
  if (value instanceof Uint8Array) return types.bytes
  if (value instanceof ListValue) return types.list(types.dyn)
  if (value instanceof MapValue) return types.map(types.dyn, types.dyn)
  if (value instanceof TimestampValue) return types.timestamp
  if (value instanceof DurationValue) return types.duration
  if (value instanceof TypeValue) return types.type(null)
  if (value instanceof OptionalValue) return types.optional(types.dyn)
  return value.type
}

/** Whether the value fits a parameter type. Like cel-go, checks only a container's first element. */
export function matchesType(type: Type, value: Value): boolean {
  switch (type.kind) {
    case 'dyn':
    case 'param':
    case 'error':
      return true
    case 'string':
      return typeof value === 'string'
    case 'list': {
      if (!(value instanceof ListValue)) return false
      return value.size === 0 || matchesType(type.element, value.at(0))
    }
    case 'map': {
      if (!(value instanceof MapValue)) return false
      for (const key of value.keys()) {
        const entry = value.get(key)
        return matchesType(type.key, key) && (entry === undefined || matchesType(type.value, entry))
      }
      return true
    }
    case 'opaque': {
      if (type.name === 'optional_type') return value instanceof OptionalValue
      const actual = value instanceof OpaqueValue ? value.type : null
      return actual?.kind === 'opaque' && actual.name === type.name
    }
    case 'struct':
      return value instanceof OpaqueValue && value.type.kind === 'struct' && value.type.name === type.name
    default:
      return runtimeType(value).kind === type.kind
  }
}
