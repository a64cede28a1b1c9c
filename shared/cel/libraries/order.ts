import { type Type, types } from '../check/types.ts'
import { compareBytes, compareNumbers, compareStrings, numberOf } from '../values/equality.ts'
import { DurationValue, TimestampValue, type Value } from '../values/value.ts'

const { bool, bytes, double, duration, int, string, timestamp, uint } = types

/** The types that have an order. */
export const comparableTypes: readonly Type[] = [int, uint, double, bool, duration, timestamp, string, bytes]

export const isComparable = (value: Value): boolean =>
  typeof value === 'string' ||
  typeof value === 'boolean' ||
  numberOf(value) !== null ||
  value instanceof Uint8Array ||
  value instanceof TimestampValue ||
  value instanceof DurationValue

/** Returns -1, 0 or 1, or NaN if the values are not comparable. Numeric types can be mixed. */
export function compareValues(a: Value, b: Value): number {
  if (typeof a === 'string' && typeof b === 'string') return compareStrings(a, b)
  if (typeof a === 'boolean' && typeof b === 'boolean') return Math.sign(Number(a) - Number(b))
  if (a instanceof Uint8Array && b instanceof Uint8Array) return compareBytes(a, b)
  if (
    (a instanceof TimestampValue && b instanceof TimestampValue) ||
    (a instanceof DurationValue && b instanceof DurationValue)
  )
    return compareNumbers(a.nanoseconds, b.nanoseconds)
  const [left, right] = [numberOf(a), numberOf(b)]
  return left === null || right === null ? Number.NaN : compareNumbers(left, right)
}
