import { printDouble } from './numbers.ts'
import { formatGoDuration, formatGoTimestamp } from './time.ts'
import {
  CelError,
  DurationValue,
  ListValue,
  MapValue,
  OpaqueValue,
  OptionalValue,
  type Result,
  TimestampValue,
  TypeValue,
  UintValue,
  type Value,
} from './value.ts'

/** Formats a value as it appears in API server messages. */
export function formatValue(value: Value): string {
  if (value === null) return 'null'
  if (typeof value === 'string') return value
  if (typeof value === 'number') return printDouble(value)
  if (typeof value !== 'object') return String(value)
  if (value instanceof UintValue) return String(value.value)
  if (value instanceof Uint8Array) return `[${[...value].join(' ')}]`
  if (value instanceof TimestampValue) return formatGoTimestamp(value)
  if (value instanceof DurationValue) return formatGoDuration(value)
  if (value instanceof TypeValue) return value.name
  if (value instanceof ListValue)
    return `[${Array.from({ length: value.size }, (_, index) => formatElement(value.find(index))).join(', ')}]`
  if (value instanceof MapValue) {
    const entries = [...value.keys()].map(
      key => `${formatValue(key)}: ${formatElement(value.find(key) ?? null)}`,
    )
    return `{${entries.join(', ')}}`
  }
  if (value instanceof OptionalValue)
    return value.value === undefined ? 'optional.none()' : `optional(${formatValue(value.value)})`
  return value instanceof OpaqueValue ? value.toString() : ''
}

/** An element that violates its schema is shown as its error message. */
const formatElement = (result: Result): string =>
  result instanceof CelError ? `<${result.message}>` : formatValue(result)
