import {
  DurationValue,
  ListValue,
  MapValue,
  OpaqueValue,
  OptionalValue,
  TimestampValue,
  TypeValue,
  UintValue,
  type Value,
} from './value.ts'

/**
 * CEL equality. Numbers compare by value across types, other mixed types are unequal, and NaN never equals
 * itself.
 */
export function equal(a: Value, b: Value): boolean {
  if (a === null || b === null) return a === b
  const left = numberOf(a)
  if (left !== null) {
    const right = numberOf(b)
    return right !== null && compareNumbers(left, right) === 0
  }
  if (typeof a !== 'object') return a === b
  if (a instanceof ListValue) return b instanceof ListValue && a.equals(b, equal)
  if (a instanceof MapValue) return b instanceof MapValue && equalMaps(a, b)
  if (a instanceof Uint8Array) return b instanceof Uint8Array && compareBytes(a, b) === 0
  if (a instanceof TimestampValue) return b instanceof TimestampValue && a.nanoseconds === b.nanoseconds
  if (a instanceof DurationValue) return b instanceof DurationValue && a.nanoseconds === b.nanoseconds
  if (a instanceof TypeValue) return b instanceof TypeValue && a.name === b.name
  if (a instanceof OptionalValue) return b instanceof OptionalValue && equalOptionals(a, b)
  return a instanceof OpaqueValue && b instanceof OpaqueValue && a.equals(b)
}

function equalMaps(a: MapValue, b: MapValue): boolean {
  if (a.size !== b.size) return false
  for (const key of a.keys()) {
    const [left, right] = [a.get(key), b.get(key)]
    if (left === undefined || right === undefined || !equal(left, right)) return false
  }
  return true
}

function equalOptionals({ value: a }: OptionalValue, { value: b }: OptionalValue): boolean {
  return a === undefined || b === undefined ? a === b : equal(a, b)
}

/** Unwraps a numeric value, with integers as bigints. Returns null for other types. */
export function numberOf(value: Value): bigint | number | null {
  if (typeof value === 'bigint' || typeof value === 'number') return value
  return value instanceof UintValue ? value.value : null
}

/**
 * Returns -1, 0, 1, or NaN if either operand is NaN. Like the API server, compares an integer and a double as
 * doubles, which loses precision for large values.
 */
export function compareNumbers(a: bigint | number, b: bigint | number): number {
  if (typeof a === 'bigint' && typeof b === 'bigint') return a < b ? -1 : a > b ? 1 : 0
  const [left, right] = [Number(a), Number(b)]
  if (left < right) return -1
  if (left > right) return 1
  return left === right ? 0 : Number.NaN
}

export function compareBytes(a: Uint8Array, b: Uint8Array): number {
  const length = Math.min(a.length, b.length)
  for (let index = 0; index < length; index++) {
    const difference = (a[index] ?? 0) - (b[index] ?? 0)
    if (difference !== 0) return Math.sign(difference)
  }
  return Math.sign(a.length - b.length)
}

/** Compares by code point, which matches UTF-8 byte order. UTF-16 code unit order differs. */
export function compareStrings(a: string, b: string): number {
  const length = Math.min(a.length, b.length)
  for (let index = 0; index < length; index++) {
    const [left, right] = [a.charCodeAt(index), b.charCodeAt(index)]
    if (left === right) continue
    const [isLeftSurrogate, isRightSurrogate] = [isSurrogate(left), isSurrogate(right)]
    return isLeftSurrogate === isRightSurrogate ? Math.sign(left - right) : isLeftSurrogate ? 1 : -1
  }
  return Math.sign(a.length - b.length)
}

const isSurrogate = (unit: number): boolean => unit >= 0xd800 && unit <= 0xdfff
