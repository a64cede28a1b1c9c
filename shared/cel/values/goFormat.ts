import { quoteGo } from '#shared/text/index.ts'
import { isLiteralList, StringList } from './containers.ts'
import { goTypeName } from './goTypes.ts'
import { formatValue } from './show.ts'
import { DurationValue, ListValue, MapValue, TimestampValue, UintValue, type Value } from './value.ts'

/** Formats values like Go's `fmt` package, to reproduce API server messages. */

/** Real addresses vary between runs, so this uses a fixed one. */
export const formatGoPointer = (type: string): string => `(${type})(0xc000000000)`

/** Formats like `%v`. */
export function formatGoValue(value: Value): string {
  if (value === null) return 'NULL_VALUE'
  if (value instanceof StringList || isLiteralList(value))
    return `[${Array.from(value, formatElement).join(' ')}]`
  if (!(value instanceof MapValue)) return formatValue(value)
  return `map[${formatEntries(value, formatElement).join(' ')}]`
}

// cel-go's null is a numeric type, so it prints as 0 inside a collection.
export const formatElement = (value: Value): string => (value === null ? '0' : formatValue(value))

const formatEntries = (map: MapValue, format: (value: Value) => string): readonly string[] =>
  Array.from(map.keys(), key => `${format(key)}:${format(map.get(key) ?? null)}`).sort()

/** Formats like `%#v`. */
export function formatGoLiteral(value: Value): string {
  if (value === null) return '0'
  if (value instanceof UintValue) return hex(value.value)
  if (value instanceof Uint8Array)
    return `[]uint8{${Array.from(value, byte => hex(BigInt(byte))).join(', ')}}`
  if (value instanceof DurationValue) return String(value.nanoseconds)
  if (value instanceof TimestampValue) return dateLiteral(value)
  if (value instanceof StringList) return `[]string{${Array.from(value, elementLiteral).join(', ')}}`
  if (value instanceof ListValue) return `[]ref.Val{${Array.from(value, elementLiteral).join(', ')}}`
  if (value instanceof MapValue)
    return `map[ref.Val]ref.Val{${formatEntries(value, elementLiteral).join(', ')}}`
  return elementLiteral(value)
}

const hex = (value: bigint): string => `0x${value.toString(16)}`

function elementLiteral(value: Value): string {
  if (typeof value === 'string') return quoteGo(value)
  if (value === null || typeof value !== 'object' || value instanceof UintValue)
    return value instanceof UintValue ? hex(value.value) : formatElement(value)
  return value instanceof DurationValue
    ? `types.Duration{Duration:${value.nanoseconds}}`
    : formatGoPointer(goTypeName(value))
}

function dateLiteral({ nanoseconds, offsetMinutes }: TimestampValue): string {
  const milliseconds = nanoseconds / 1_000_000n - (nanoseconds % 1_000_000n < 0n ? 1n : 0n)
  const date = new Date(Number(milliseconds) + offsetMinutes * 60_000)
  const month = date.toLocaleString('en', { month: 'long', timeZone: 'UTC' })
  const time = [date.getUTCHours(), date.getUTCMinutes(), date.getUTCSeconds()].join(', ')
  const fraction = ((nanoseconds % 1_000_000_000n) + 1_000_000_000n) % 1_000_000_000n
  const zone = offsetMinutes === 0 ? 'time.UTC' : 'time.Location("")'
  return `time.Date(${date.getUTCFullYear()}, time.${month}, ${date.getUTCDate()}, ${time}, ${fraction}, ${zone})`
}

/** Formats like `%q`, including the `%!q(…)` output for unsupported types. */
export function formatGoQuoted(value: Value): string {
  if (value === null) return quoteCharacter(0n)
  if (typeof value === 'bigint') return quoteCharacter(value)
  if (value instanceof UintValue) return quoteCharacter(value.value)
  if (typeof value === 'boolean' || typeof value === 'number')
    return `%!q(${goTypeName(value)}=${formatValue(value)})`
  return quoteGo(value instanceof Uint8Array ? new TextDecoder().decode(value) : formatValue(value))
}

function quoteCharacter(code: bigint): string {
  const isCharacter = code >= 0n && code <= 0x10ffffn && (code < 0xd800n || code > 0xdfffn)
  const character = isCharacter ? String.fromCodePoint(Number(code)) : '\ufffd'
  if (character === "'") return "'\\''"
  return `'${character === '"' ? character : quoteGo(character).slice(1, -1)}'`
}
