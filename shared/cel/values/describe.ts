import { printDouble } from './numbers.ts'
import { formatValue } from './show.ts'
import { formatCelDuration, formatTimestamp } from './time.ts'
import {
  DurationValue,
  ListValue,
  MapValue,
  OptionalValue,
  TimestampValue,
  UintValue,
  type Value,
} from './value.ts'

/** Longer descriptions are truncated. */
const maxLength = 60

/** Returns a short preview of a value for display next to an expression. Strings are quoted. */
export function describeValue(value: Value): string {
  const text = formatPreview(value, 0)
  const characters = [...text]
  return characters.length <= maxLength ? text : `${characters.slice(0, maxLength - 1).join('')}…`
}

/** Maximum number of list elements or map entries to show. */
const maxItems = 5
const maxDepth = 3

function formatPreview(value: Value, depth: number): string {
  if (typeof value === 'string') return JSON.stringify(value.slice(0, 2 * maxLength))
  if (typeof value === 'number') return printDouble(value)
  if (value instanceof UintValue) return `${value.value}u`
  if (value instanceof TimestampValue) return formatTimestamp(value)
  if (value instanceof DurationValue) return formatCelDuration(value)
  if (value instanceof OptionalValue)
    return value.value === undefined ? 'nothing' : formatPreview(value.value, depth)
  if (value instanceof Uint8Array) return `${value.length} bytes`
  if (value instanceof ListValue)
    return formatCollection('[', ']', value.size, depth, () => formatElements(value, depth))
  if (value instanceof MapValue)
    return formatCollection('{', '}', value.size, depth, () => formatEntries(value, depth))
  return formatValue(value)
}

function formatCollection(
  open: string,
  close: string,
  size: number,
  depth: number,
  formatItems: () => readonly string[],
): string {
  if (size === 0) return open + close
  if (depth >= maxDepth) return `${open}…${close}`
  return `${open}${formatItems().join(', ')}${size > maxItems ? `, … ${size} in all` : ''}${close}`
}

function formatElements(list: ListValue, depth: number): readonly string[] {
  const count = Math.min(list.size, maxItems)
  return Array.from({ length: count }, (_, index) => formatPreview(list.at(index), depth + 1))
}

function formatEntries(map: MapValue, depth: number): readonly string[] {
  const items: string[] = []
  for (const key of map.keys()) {
    if (items.length === maxItems) break
    items.push(`${formatPreview(key, depth + 1)}: ${formatPreview(map.get(key) ?? null, depth + 1)}`)
  }
  return items
}
