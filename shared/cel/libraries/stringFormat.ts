import { decodeUtf8, quoteGo } from '#shared/text/index.ts'
import { types } from '../check/types.ts'
import type { FunctionDefinition } from '../run/functions.ts'
import { compareStrings } from '../values/equality.ts'
import { printDouble } from '../values/numbers.ts'
import { formatValue } from '../values/show.ts'
import { formatCelDuration, formatTimestamp } from '../values/time.ts'
import {
  CelError,
  DurationValue,
  isError,
  ListValue,
  MapValue,
  OpaqueValue,
  OptionalValue,
  type Result,
  TimestampValue,
  typeNameOf,
  UintValue,
  type Value,
} from '../values/value.ts'
import { oneTraversalCost } from './costs.ts'
import { memberFunction } from './define.ts'
import { type Clause, clauseTypeErrors, tokenizeFormat } from './formatTemplate.ts'
import { formatFixed, formatGroupedFixed, formatScientific } from './localeNumbers.ts'

/** `string.format` from cel-go's strings library, version 2. In en_US, `%f` groups thousands. */
function format(template: string, list: ListValue): Result {
  let text = ''
  for (const part of tokenizeFormat(template, list.size, 'runtime')) {
    if (part instanceof CelError) return part
    if (typeof part === 'string') {
      text += part
      continue
    }
    const formatted = formatClause(part.clause, list.at(part.index))
    if (isError(formatted)) return new CelError(`error during formatting: ${formatted.message}`)
    text += formatted
  }
  return text
}

type FormatResult = string | CelError

function formatClause({ verb, precision }: Clause, value: Value): FormatResult {
  switch (verb) {
    case 's':
      return formatString(value)
    case 'd':
      return formatDecimal(value)
    case 'f':
      return formatFloat(value, verb, number => formatGroupedFixed(number, precision ?? defaultPrecision))
    case 'e':
      return formatFloat(value, verb, number => formatScientific(number, precision ?? defaultPrecision))
    case 'b':
      return typeof value === 'boolean' ? (value ? '1' : '0') : formatInteger(value, verb, 2)
    case 'o':
      return formatInteger(value, verb, 8)
    case 'x':
      return formatHex(value)
    case 'X': {
      const text = formatHex(value)
      return typeof text === 'string' ? text.toUpperCase() : text
    }
  }
}

const defaultPrecision = 6

const typeError = (verb: Clause['verb'], value: Value): CelError =>
  new CelError(`${clauseTypeErrors[verb]}, was given ${typeNameOf(value)}`)

function formatInteger(value: Value, verb: Clause['verb'], base: number): FormatResult {
  if (typeof value === 'bigint') return value.toString(base)
  return value instanceof UintValue ? value.value.toString(base) : typeError(verb, value)
}

const formatDecimal = (value: Value): FormatResult => formatInteger(value, 'd', 10)

const bytesToHex = (bytes: Uint8Array): string =>
  [...bytes].map(byte => byte.toString(16).padStart(2, '0')).join('')

function formatHex(value: Value): FormatResult {
  if (typeof value === 'string') return bytesToHex(new TextEncoder().encode(value))
  return value instanceof Uint8Array ? bytesToHex(value) : formatInteger(value, 'x', 16)
}

/** Strings that float clauses accept as numbers. */
const namedNumbers: ReadonlyMap<string, number> = new Map([
  ['NaN', Number.NaN],
  ['Infinity', Number.POSITIVE_INFINITY],
  ['-Infinity', Number.NEGATIVE_INFINITY],
])

function formatFloat(value: Value, verb: Clause['verb'], formatter: (value: number) => string): FormatResult {
  const number = typeof value === 'string' ? namedNumbers.get(value) : value
  return typeof number === 'number' ? formatter(number) : typeError(verb, value)
}

function formatString(value: Value): FormatResult {
  if (value instanceof ListValue) return formatList(value)
  if (value instanceof MapValue) return formatMap(value)
  if (value instanceof TimestampValue) return formatTimestamp(value)
  if (value instanceof DurationValue) return formatCelDuration(value)
  if (value instanceof Uint8Array) return decode(value)
  return value instanceof OptionalValue || value instanceof OpaqueValue
    ? typeError('s', value)
    : formatValue(value)
}

function decode(bytes: Uint8Array): FormatResult {
  return (
    decodeUtf8(bytes) ??
    new CelError('could not convert argument "invalid UTF-8 in bytes, cannot convert to string" to string')
  )
}

/** Formats a list element or map entry. Strings are quoted. */
function formatElement(value: Value): FormatResult {
  if (typeof value === 'number')
    return Number.isFinite(value) ? formatFixed(value, defaultPrecision) : quoteGo(printDouble(value))
  if (typeof value === 'string') return quoteGo(value)
  if (value instanceof TimestampValue) return `timestamp(${quoteGo(formatTimestamp(value))})`
  if (value instanceof DurationValue) return `duration(${quoteGo(formatCelDuration(value))})`
  const text = formatString(value)
  if (isError(text))
    return hasFormatter(value) ? text : new CelError(`no formatting function for ${typeNameOf(value)}`)
  return value instanceof Uint8Array ? `b${quoteGo(text)}` : text
}

const hasFormatter = (value: Value): boolean =>
  value instanceof ListValue || value instanceof MapValue || value instanceof Uint8Array

function formatList(list: ListValue): FormatResult {
  const parts: string[] = []
  for (const element of list) {
    const text = formatElement(element)
    if (isError(text)) return text
    parts.push(text)
  }
  return `[${parts.join(', ')}]`
}

/** Entries are sorted by formatted key. */
function formatMap(map: MapValue): FormatResult {
  const entries: (readonly [key: string, value: string])[] = []
  for (const key of map.keys()) {
    const keyText = formatKey(key)
    if (isError(keyText)) return keyText
    const text = formatElement(map.get(key) ?? null)
    if (isError(text)) return text
    entries.push([keyText, text])
  }
  entries.sort(([a], [b]) => compareStrings(a, b))
  return `{${entries.map(([key, text]) => `${key}:${text}`).join(', ')}}`
}

function formatKey(key: Value): FormatResult {
  if (typeof key === 'number') return new CelError('no formatting function for map key of type double')
  return formatElement(key)
}

export const formatFunction: FunctionDefinition = memberFunction(
  'format',
  [types.string, types.list(types.dyn)],
  types.string,
  format,
  { cost: oneTraversalCost.cost },
)
