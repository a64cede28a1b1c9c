import { decodeUtf8 } from '#shared/text/index.ts'
import { types } from '../check/types.ts'
import type { FunctionDefinition } from '../run/functions.ts'
import { countCodePoints, firstArgumentCost } from '../run/sizes.ts'
import { printDouble } from '../values/numbers.ts'
import {
  createTimestamp,
  floorSeconds,
  formatCelDuration,
  formatTimestamp,
  parseDuration,
  parseTimestamp,
} from '../values/time.ts'
import {
  CelError,
  type DurationValue,
  ListValue,
  MapValue,
  type Result,
  type TimestampValue,
  TypeValue,
  typeNameOf,
  UintValue,
  type Value,
} from '../values/value.ts'
import { A, B, globalFunction, memberFunction } from './define.ts'
import { checkedInt, checkedUint } from './operators.ts'
import { missingTraitError } from './traits.ts'

const { bool, bytes, double, duration, dyn, int, string, timestamp, uint } = types

const conversionError = (from: string, to: string): CelError =>
  new CelError(`type conversion error from '${from}' to '${to}'`)

const fitsInt64 = (value: bigint): boolean => BigInt.asIntN(64, value) === value
const fitsUint64 = (value: bigint): boolean => BigInt.asUintN(64, value) === value

function stringToInt(text: string): Result {
  const value = /^[+-]?\d+$/.test(text) ? BigInt(text) : null
  return value !== null && fitsInt64(value) ? value : conversionError('string', 'int')
}

function stringToUint(text: string): Result {
  const value = /^\d+$/.test(text) ? BigInt(text) : null
  return value !== null && fitsUint64(value) ? new UintValue(value) : conversionError('string', 'uint')
}

function doubleToInt(value: number): Result {
  // Both bounds are exclusive, because doubles near the int64 limits are inexact.
  if (Number.isNaN(value) || value <= -(2 ** 63) || value >= 2 ** 63) return new CelError('integer overflow')
  return BigInt(Math.trunc(value))
}

function doubleToUint(value: number): Result {
  if (Number.isNaN(value) || value < 0 || value >= 2 ** 64) return new CelError('unsigned integer overflow')
  return new UintValue(BigInt(Math.trunc(value)))
}

/** Go float syntax, which allows underscores between digits and hex floats with a binary exponent. */
const decimalPattern = /^[+-]?(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?$/
const hexPattern = /^([+-]?)0[xX]([0-9a-fA-F]*)\.?([0-9a-fA-F]*)[pP]([+-]?\d+)$/
const digitSeparator = /(?<=[0-9a-fA-FxX])_(?=[0-9a-fA-F])/g

function stringToDouble(text: string): Result {
  const nonFinite = /^([+-]?)(inf(?:inity)?|nan)$/i.exec(text)
  if (nonFinite !== null) {
    if (/nan/i.test(nonFinite[2] ?? ''))
      return nonFinite[1] === '' ? Number.NaN : conversionError('string', 'double')
    return nonFinite[1] === '-' ? Number.NEGATIVE_INFINITY : Number.POSITIVE_INFINITY
  }
  const normalized = text.replaceAll(digitSeparator, '')
  const value = decimalPattern.test(normalized) ? Number(normalized) : parseHexFloat(normalized)
  return Number.isFinite(value) ? value : conversionError('string', 'double')
}

function parseHexFloat(text: string): number {
  const [, sign = '', integer = '', fraction = '', exponent = ''] = hexPattern.exec(text) ?? []
  if (integer + fraction === '') return Number.NaN
  const mantissa = Number(BigInt(`0x${integer}${fraction}`))
  return (sign === '-' ? -mantissa : mantissa) * 2 ** (Number(exponent) - 4 * fraction.length)
}

const booleanStrings = new Map([
  ...['1', 't', 'T', 'TRUE', 'true', 'True'].map(text => [text, true] as const),
  ...['0', 'f', 'F', 'FALSE', 'false', 'False'].map(text => [text, false] as const),
])

function bytesToString(value: Uint8Array): Result {
  return decodeUtf8(value) ?? new CelError('invalid UTF-8 in bytes, cannot convert to string')
}

const identity = (value: Value): Value => value

const sizeOptions = { singletonBinding: ([value = null]: readonly Value[]) => sizeOfValue(value) }

export const conversionLibrary: readonly FunctionDefinition[] = [
  globalFunction('type', [A], types.type(A), (value: Value) => new TypeValue(typeNameOf(value))),
  globalFunction('dyn', [A], dyn, identity),
  globalFunction('bool', [bool], bool, identity),
  globalFunction(
    'bool',
    [string],
    bool,
    (text: string) => booleanStrings.get(text) ?? conversionError('string', 'bool'),
  ),
  globalFunction('bytes', [bytes], bytes, identity),
  globalFunction('bytes', [string], bytes, (text: string) => new TextEncoder().encode(text), {
    cost: firstArgumentCost,
  }),
  globalFunction('double', [double], double, identity),
  globalFunction('double', [int], double, (value: bigint) => Number(value)),
  globalFunction('double', [string], double, stringToDouble),
  globalFunction('double', [uint], double, ({ value }: UintValue) => Number(value)),
  globalFunction('duration', [duration], duration, identity),
  // This overload is declared but always fails at run time.
  globalFunction('duration', [int], duration, () => conversionError('int', 'google.protobuf.Duration')),
  globalFunction(
    'duration',
    [string],
    duration,
    (text: string) => parseDuration(text) ?? conversionError('string', 'google.protobuf.Duration'),
  ),
  globalFunction('int', [int], int, identity),
  globalFunction('int', [double], int, doubleToInt),
  globalFunction('int', [duration], int, ({ nanoseconds }: DurationValue) => nanoseconds),
  globalFunction('int', [string], int, stringToInt),
  globalFunction('int', [timestamp], int, ({ nanoseconds }: TimestampValue) => floorSeconds(nanoseconds)),
  globalFunction('int', [uint], int, ({ value }: UintValue) => checkedInt(value)),
  globalFunction('string', [string], string, identity),
  globalFunction('string', [bool], string, (value: boolean) => String(value)),
  globalFunction('string', [bytes], string, bytesToString, { cost: firstArgumentCost }),
  globalFunction('string', [double], string, printDouble),
  globalFunction('string', [duration], string, formatCelDuration),
  globalFunction('string', [int], string, (value: bigint) => String(value)),
  globalFunction('string', [timestamp], string, formatTimestamp),
  globalFunction('string', [uint], string, ({ value }: UintValue) => String(value)),
  globalFunction('timestamp', [timestamp], timestamp, identity),
  globalFunction('timestamp', [int], timestamp, (value: bigint) => createTimestamp(value * 1_000_000_000n)),
  globalFunction(
    'timestamp',
    [string],
    timestamp,
    (text: string) => parseTimestamp(text) ?? conversionError('string', 'google.protobuf.Timestamp'),
  ),
  globalFunction('uint', [uint], uint, identity),
  globalFunction('uint', [double], uint, doubleToUint),
  globalFunction('uint', [int], uint, checkedUint),
  globalFunction('uint', [string], uint, stringToUint),
  ...[bytes, types.list(A), types.map(A, B), string].flatMap(type => [
    globalFunction('size', [type], int, sizeOfValue, sizeOptions),
    memberFunction('size', [type], int, sizeOfValue, sizeOptions),
  ]),
]

function sizeOfValue(value: Value): Result {
  if (typeof value === 'string') return BigInt(countCodePoints(value))
  if (value instanceof Uint8Array) return BigInt(value.length)
  return value instanceof ListValue || value instanceof MapValue
    ? BigInt(value.size)
    : missingTraitError('size', value)
}
