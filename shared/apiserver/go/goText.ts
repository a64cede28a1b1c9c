import { printDouble } from '#shared/cel/index.ts'
import { NonJsonValue } from '#shared/cel/kubernetes/index.ts'
import { byteLength, isMapping, isNumeric, type Json, maxJsonDepth, ownValue } from '#shared/kube/index.ts'
import { quoteGo } from '#shared/text/index.ts'

/** Formats values as Go does, to reproduce the API server's messages. */

/** Like `%v`: uses scientific notation if the exponent is below -4 or at least 21. */
export function formatGoNumber(value: number | bigint): string {
  if (typeof value === 'bigint' || isInt64(value)) return String(value)
  const magnitude = Math.abs(value)
  return magnitude >= 1e-4 && magnitude < 1e21 ? String(value) : printDouble(value)
}

/** Whether the API server decodes the number as an int64. */
export const isInt64 = (value: number): boolean => Number.isInteger(value) && Math.abs(value) < 2 ** 63

/** Formats like Go's `%v`. */
export function formatGoValue(value: unknown, depth = 0): string {
  if (depth > maxJsonDepth) return '…'
  if (value === null || value === undefined) return '<nil>'
  if (typeof value === 'number' || typeof value === 'bigint') return formatGoNumber(value)
  if (Array.isArray(value)) return `[${value.map(item => formatGoValue(item, depth + 1)).join(' ')}]`
  if (!isMapping(value) || value instanceof NonJsonValue) return String(value)
  const keys = Object.keys(value).sort(compareUtf8)
  return `map[${keys.map(name => `${name}:${formatGoValue(ownValue(value, name), depth + 1)}`).join(' ')}]`
}

/** Formats like Go's `%#v`. */
export function formatGoLiteral(value: unknown, depth = 0): string {
  if (depth > maxJsonDepth) return '…'
  if (value === null || value === undefined) return 'interface {}(nil)'
  if (typeof value === 'string') return quoteGo(value)
  if (Array.isArray(value))
    return `[]interface {}{${value.map(item => formatGoLiteral(item, depth + 1)).join(', ')}}`
  if (value instanceof NonJsonValue) return value.literal
  if (!isMapping(value)) return formatGoValue(value)
  const keys = Object.keys(value).sort(compareUtf8)
  return `map[string]interface {}{${keys.map(name => `${quoteGo(name)}:${formatGoLiteral(ownValue(value, name), depth + 1)}`).join(', ')}}`
}

/** Formats like Go's `%T`. */
export function formatGoType(value: unknown): string {
  if (value === null || value === undefined) return '<nil>'
  if (typeof value === 'string') return 'string'
  if (value instanceof NonJsonValue) return value.type
  if (typeof value === 'boolean') return 'bool'
  if (Array.isArray(value)) return '[]interface {}'
  if (typeof value === 'bigint') return 'int64'
  if (typeof value === 'number') return isInt64(value) ? 'int64' : 'float64'
  return 'map[string]interface {}'
}

/** Compares strings in UTF-8 byte order, which equals code point order. */
export function compareUtf8(a: string, b: string): number {
  const [left, right] = [[...a], [...b]]
  for (let index = 0; index < left.length && index < right.length; index += 1) {
    const difference = (left[index]?.codePointAt(0) ?? 0) - (right[index]?.codePointAt(0) ?? 0)
    if (difference !== 0) return difference
  }
  return left.length - right.length
}

/** Serializes like `encoding/json`, with sorted keys and escaped HTML characters. */
export function toGoJson(value: unknown, depth = 0): string {
  if (depth > maxJsonDepth) return 'null'
  if (value === undefined || value === null) return 'null'
  if (typeof value === 'string') return goStructJson(value)

  if (Array.isArray(value)) return `[${value.map(item => toGoJson(item, depth + 1)).join(',')}]`
  if (!isMapping(value)) return String(value)
  const keys = Object.keys(value).sort(compareUtf8)
  return `{${keys.map(name => `${goStructJson(name)}:${toGoJson(ownValue(value, name), depth + 1)}`).join(',')}}`
}

/** Serializes like a Go struct: fields keep their order and HTML characters are escaped. */
export const goStructJson = (value: unknown): string =>
  (JSON.stringify(value) ?? 'null').replace(
    /[<>&\u2028\u2029]/g,
    character => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )

/** The size of the value as compact JSON, encoded as Go does. */
export const jsonByteSize = (value: Json): number => byteLength(goStructJson(value))

/** The error of Go's JSON decoder for a value of the wrong type. `field` is `Struct.path`, if there is one. */
export function unmarshalError(value: unknown, type: string, field = ''): string {
  const actual = isNumeric(value) && /^u?int\d/.test(type) ? `number ${value}` : jsonKind(value)
  return `json: cannot unmarshal ${actual} into Go ${field ? `struct field ${field}` : 'value'} of type ${type}`
}

function jsonKind(value: unknown): string {
  if (value === null) return 'null'
  if (Array.isArray(value)) return 'array'
  if (typeof value === 'boolean') return 'bool'
  return isNumeric(value) ? 'number' : typeof value
}

/** Joins errors in the API server's aggregate format, removing duplicates. */
export function joinErrors(messages: readonly string[]): string {
  const distinct = [...new Set(messages)]
  return distinct.length === 1 ? (distinct[0] ?? '') : `[${distinct.join(', ')}]`
}
