import { once } from '#shared/async/index.ts'
import { isJsonObject } from '#shared/kube/index.ts'
import { valueHashKey } from '../values/containers.ts'
import { parseDuration, parseTimestamp } from '../values/time.ts'
import {
  CelError,
  DurationValue,
  InvalidElementError,
  ListValue,
  MapValue,
  type Result,
  TimestampValue,
  type Value,
} from '../values/value.ts'
import { escapeName, unescapeName } from './fieldNames.ts'
import { type Schema, withResourceFields } from './schema.ts'

/**
 * Converts JSON to a CEL value using its schema. A mismatch becomes an error when it is accessed. Source:
 * apiserver, `pkg/cel/common/valuesunstructured.go`.
 */
export function toTypedValue(json: unknown, schema: Schema): Result {
  if (json === null || json === undefined)
    return schema.isNullable ? null : new CelError('invalid data, got null for schema with nullable=false')
  if (schema.isIntOrString) {
    if (typeof json === 'string') return json
    return toInteger(json) ?? invalidDataError('expected XIntOrString value to be either a string or integer')
  }
  switch (schema.type) {
    case 'object':
      return isJsonObject(json)
        ? new SchemaMap(json, schema.isEmbeddedResource ? withResourceFields(schema) : schema)
        : invalidDataError('expected a map for the provided schema with type=object')
    case 'array':
      return toTypedList(json, schema)
    case 'string':
      return typeof json === 'string' ? toTypedString(json, schema.format) : typeMismatch('string', json)
    case 'number':
      return typeof json === 'number' || typeof json === 'bigint' ? Number(json) : typeMismatch('float', json)
    case 'integer':
      return toInteger(json) ?? typeMismatch('int', json)
    case 'boolean':
      return typeof json === 'boolean' ? json : typeMismatch('bool', json)
    default:
      return new CelError(
        `invalid type, expected object, array, number, integer, boolean or string, or no type with x-kubernetes-int-or-string or x-kubernetes-preserve-unknown-fields is true, got ${schema.type}`,
      )
  }
}

const invalidDataError = (detail: string): CelError => new CelError(`invalid data, ${detail}`)

const typeMismatch = (typeName: string, json: unknown): CelError =>
  invalidDataError(`expected ${typeName}, got ${goType(json)}`)

function goType(json: unknown): string {
  if (typeof json === 'string') return 'string'
  if (typeof json === 'boolean') return 'bool'
  if (Array.isArray(json)) return '[]interface {}'
  if (typeof json === 'object') return 'map[string]interface {}'
  return toInteger(json) === null ? 'float64' : 'int64'
}

function toInteger(json: unknown): bigint | null {
  if (typeof json === 'bigint') return json
  return typeof json === 'number' && Number.isInteger(json) && Math.abs(json) < 2 ** 63 ? BigInt(json) : null
}

type JsonObject = Readonly<Record<string, unknown>>

function toTypedString(text: string, format: string): Result {
  switch (format) {
    case 'duration':
      return toDuration(text)
    case 'date': {
      const time = /^\d{4}-\d{2}-\d{2}$/.test(text) ? parseTimestamp(`${text}T00:00:00Z`) : null
      return time ?? new CelError(`Invalid date formatted string ${text}`)
    }
    case 'date-time': {
      if (text === '') return new TimestampValue(0n)
      const lacksTimeZone = /^\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2}$/.test(text)
      return (
        parseTimestamp(lacksTimeZone ? `${text}Z` : text) ??
        new CelError(`Invalid date-time formatted string ${text}`)
      )
    }
    case 'byte':
      return decodeBytes(text)
    default:
      return text
  }
}

/** Unit names in addition to Go's syntax. The last name in each row matches as a prefix. */
export const durationUnits: readonly (readonly [nanoseconds: bigint, names: readonly string[]])[] = [
  [1n, ['ns', 'nano']],
  [1000n, ['us', 'µs', 'micro']],
  [1_000_000n, ['ms', 'milli']],
  [1_000_000_000n, ['s', 'sec']],
  [60_000_000_000n, ['m', 'min']],
  [3_600_000_000_000n, ['h', 'hr', 'hour']],
  [86_400_000_000_000n, ['d', 'day']],
  [604_800_000_000_000n, ['w', 'wk', 'week']],
]

/** Parses a Go duration or text such as `2 days`. */
function toDuration(text: string): Result {
  const goDuration = parseDuration(text)
  if (goDuration !== null) return goDuration
  let total: bigint | null = null
  for (const [, number = '', word = ''] of text.matchAll(/(\d+)\s*([A-Za-zµ]+)/g)) {
    const unit = word.toLowerCase()
    for (const [nanoseconds, names] of durationUnits)
      if (names.includes(unit) || unit.startsWith(names.at(-1) ?? ''))
        total = (total ?? 0n) + BigInt(number) * nanoseconds
  }
  return total === null
    ? new CelError(`Invalid duration ${text}: unable to parse ${text} as duration`)
    : new DurationValue(BigInt.asIntN(64, total))
}

/** The API server decodes URL-safe base64 here, although it encodes standard base64. */
function decodeBytes(text: string): Result {
  const stripped = text.replace(/[\r\n]/g, '')
  const invalidIndex = stripped.search(/[^A-Za-z0-9\-_=]/)
  if (invalidIndex >= 0 || stripped.length % 4 !== 0 || !/^[^=]*={0,2}$/.test(stripped)) {
    const position = invalidIndex >= 0 ? invalidIndex : stripped.length - (stripped.length % 4)
    return new CelError(
      `Invalid byte formatted string ${text}: illegal base64 data at input byte ${position}`,
    )
  }
  const base64 = stripped.replaceAll('-', '+').replaceAll('_', '/')
  return Uint8Array.from(atob(base64), character => character.charCodeAt(0))
}

/** An object or a map. Object fields use escaped names, while map keys are not escaped. */
export class SchemaMap extends MapValue {
  readonly json: JsonObject
  readonly #schema: Schema
  readonly #cache = new Map<string, Result>()

  constructor(json: JsonObject, schema: Schema) {
    super()
    this.json = json
    this.#schema = schema
  }

  /** Includes fields that the schema does not declare. */
  get size(): number {
    return Object.keys(this.json).length
  }

  #schemaOf(name: string): Schema | undefined {
    const { properties, additional } = this.#schema
    return properties === null ? (additional ?? undefined) : properties.get(name)
  }

  override find(key: Value): Result | undefined {
    if (typeof key !== 'string') return new CelError('no such overload')
    const isStruct = this.#schema.properties !== null
    const name = isStruct ? unescapeName(key) : key
    if (name === null || !Object.hasOwn(this.json, name)) return undefined
    const cached = this.#cache.get(name)
    if (cached !== undefined) return cached
    const json = this.json[name]
    const schema = this.#schemaOf(name)
    // A null object field counts as absent, but a null map entry does not.
    if (schema === undefined || (isStruct && json === null)) return undefined
    const value = toTypedValue(json, schema)
    this.#cache.set(name, value)
    return value
  }

  get(key: Value): Value | undefined {
    const found = this.find(key)
    if (found instanceof CelError) throw new InvalidElementError(found)
    return found
  }

  *keys(): Generator<Value> {
    const isStruct = this.#schema.properties !== null
    for (const name of Object.keys(this.json)) {
      if (this.#schemaOf(name) === undefined || (isStruct && this.json[name] === null)) continue
      yield isStruct ? (escapeName(name) ?? name) : name
    }
  }
}

function toTypedList(json: unknown, { items, listType, listKeys }: Schema): Result {
  if (!Array.isArray(json))
    return invalidDataError('expected an array for the provided schema with type=array')
  if (items === null) return new CelError('invalid array type, expected Items with a non-empty Schema')
  const elements = json.map((element: unknown) => once(() => toTypedValue(element, items)))
  switch (listType) {
    case '':
    case 'atomic':
      return new SchemaList(elements, byPosition)
    case 'set':
      return new SchemaList(elements, byValue)
    case 'map':
      return new SchemaList(elements, byKeys(listKeys.map(key => escapeName(key) ?? key)))
    default:
      return new CelError(
        `invalid x-kubernetes-list-type, expected 'map', 'set' or 'atomic' but got ${listType}`,
      )
  }
}

type LazyElement = () => Result

/** Computes an element's key. Null for atomic lists, which compare by position. */
type KeyFunction = ((value: Value) => string) | null

const byPosition: KeyFunction = null
const byValue: KeyFunction = value => valueHashKey(value) ?? JSON.stringify(String(value))
const byKeys =
  (names: readonly string[]): KeyFunction =>
  value =>
    JSON.stringify(
      names.map(name => (value instanceof MapValue ? (valueHashKey(value.get(name) ?? null) ?? '') : '')),
    )

/** A list whose equality and `+` depend on `x-kubernetes-list-type`. */
class SchemaList extends ListValue {
  readonly #elements: readonly LazyElement[]
  readonly #getKey: KeyFunction

  constructor(elements: readonly LazyElement[], getKey: KeyFunction) {
    super()
    this.#elements = elements
    this.#getKey = getKey
  }

  get size(): number {
    return this.#elements.length
  }

  override find(index: number): Result {
    return this.#elements[index]?.() ?? null
  }

  at(index: number): Value {
    const value = this.find(index)
    if (value instanceof CelError) throw new InvalidElementError(value)
    return value
  }

  equals(other: ListValue, equal: (value: Value, other: Value) => boolean): boolean {
    if (this.size !== other.size) return false
    const getKey = this.#getKey
    if (getKey === null) return [...this].every((value, index) => equal(value, other.at(index)))
    const byKey = new Map([...this].map(value => [getKey(value), value] as const))
    for (const value of other) {
      const match = byKey.get(getKey(value))
      if (match === undefined || !equal(match, value)) return false
    }
    return true
  }

  concat(other: ListValue): ListValue {
    const added = [...other].map(value => () => value)
    const getKey = this.#getKey
    if (getKey === null) return new SchemaList([...this.#elements, ...added], getKey)
    const elements = [...this.#elements]
    const positions = new Map([...this].map((value, index) => [getKey(value), index] as const))
    for (const element of added) {
      const key = getKey(element())
      const position = positions.get(key)
      // For equal keys, the right element replaces the left one.
      if (position !== undefined) elements[position] = element
      else positions.set(key, elements.push(element) - 1)
    }
    return new SchemaList(elements, getKey)
  }
}
