import { goStructJson } from '#shared/apiserver/go/index.ts'
import { getOrCreate } from '#shared/async/index.ts'
import type { Json, JsonObject } from '#shared/kube/index.ts'
import { emptyFields, type Fields, isObject, readValue, rootLocation, type Value, zeroValue } from './read.ts'
import { defaultingRules } from './rules/index.ts'
import { type Field, type GoType, getStruct, type Struct } from './table.ts'

export interface WriteOptions {
  /** Applies defaults and the side effects of conversion to the server's internal types. */
  readonly withDefaults: boolean
  /** Collects notes on assumed defaults. */
  readonly assumptions: Set<string>
  /** Sorts map keys like encoding/json. Needed if the result is serialized. */
  readonly sortKeys?: boolean
}

/** Empty lists and maps count as absent for defaulting. */
function isAbsent(value: Value | undefined, type: GoType): boolean {
  if (value === undefined) return true
  if (type.kind === 'list') return Array.isArray(value) && value.length === 0
  if (type.kind === 'map' || type.kind === 'resources')
    return isObject(value) && Object.keys(value).length === 0
  return type.kind === 'bytes' && value === ''
}

/** Caches each struct's defaults, excluding fields that a defaulting rule sets. */
const staticDefaults = new Map<Struct, Struct['defaults']>()

function getStaticDefaults(struct: Struct): Struct['defaults'] {
  return getOrCreate(staticDefaults, struct, () => {
    const ruleFields = defaultingRules.get(struct.name)?.overrides ?? []
    return struct.defaults.filter(([field]) => !ruleFields.includes(field.name))
  })
}

/** Serializes a value like Go's encoding/json, without applying defaults. */
export function writeJson(value: Value, type: GoType): string {
  return goStructJson(
    writeValue(value, type, { withDefaults: false, assumptions: new Set(), sortKeys: true }),
  )
}

function applyDefaults(fields: Fields, struct: Struct, options: WriteOptions): void {
  for (const [field, note] of struct.assumptions) {
    if (fields[field] === undefined) options.assumptions.add(note)
  }
  for (const [{ name, type }, value] of getStaticDefaults(struct)) {
    if (isAbsent(fields[name], type)) fields[name] = readValue(value, type, rootLocation)
  }
  defaultingRules.get(struct.name)?.apply(fields, writeJson)
}

/**
 * Encodes a struct, mutating `fields`. Like the API server, it applies defaults from the outside in, so a
 * rule sees its own struct defaulted but not nested structs.
 */
export function writeStruct(fields: Fields, struct: Struct, options: WriteOptions): JsonObject {
  if (options.withDefaults) applyDefaults(fields, struct, options)
  const json = emptyFields()
  for (const field of struct.fields) {
    const value = writeField(fields[field.name], field, options)
    if (value !== undefined) json[field.name] = value
  }
  return json as JsonObject
}

/** Returns undefined if the field is omitted. */
function writeField(
  value: Value | undefined,
  { omitWhen, type }: Field,
  options: WriteOptions,
): Json | undefined {
  if (value !== undefined) {
    return omitWhen === 'empty' && isAbsent(value, type) ? undefined : writeValue(value, type, options)
  }
  if (omitWhen === 'zero') return undefined
  if (omitWhen === 'empty' && !isGoStruct(type)) return undefined
  return writeValue(zeroValue(type), type, options)
}

const goStructKinds = new Set(['struct', 'time', 'microTime', 'quantity', 'intOrString', 'raw'])
/** encoding/json never treats a struct as empty. */
const isGoStruct = (type: GoType): boolean => goStructKinds.has(type.kind)

function writeValue(value: Value, type: GoType, options: WriteOptions): Json {
  if (value === null) return null
  switch (type.kind) {
    case 'pointer':
      return writeValue(value, type.element, options)
    case 'list':
      return Array.isArray(value) ? value.map(item => writeValue(item, type.element, options)) : null
    case 'map': {
      if (!isObject(value)) return null
      const map = emptyFields()
      const keys = Object.keys(value)
      for (const key of options.sortKeys ? keys.sort() : keys)
        map[key] = writeValue(value[key] ?? null, type.element, options)
      return map as JsonObject
    }
    case 'struct':
      return isObject(value) ? writeStruct(value, getStruct(type.name), options) : null
    case 'schemaOrList':
    case 'schemaOrBool':
    case 'schemaOrStringArray':
      return writeSchemas(value, options)
    default:
      return value as Json
  }
}

function writeSchemas(value: Value, options: WriteOptions): Json {
  if (Array.isArray(value))
    return value.map(item => (isObject(item) ? writeSchemas(item, options) : (item as Json)))
  return isObject(value) ? writeStruct(value, getStruct('JSONSchemaProps'), options) : (value as Json)
}
