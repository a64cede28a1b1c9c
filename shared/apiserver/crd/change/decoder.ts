import { coerceEmbedded } from '#shared/apiserver/schema/coerce.ts'
import type { StructuralSchema } from '#shared/apiserver/schema/structuralSchema.ts'
import { isJsonObject, type Json, type JsonObject, maxJsonDepth } from '#shared/kube/index.ts'

export const resourceFields: readonly string[] = ['apiVersion', 'kind', 'metadata']

/** Returns undefined for a null that is dropped. */
export type Decoder = (value: Json) => Json | undefined

/**
 * Prunes and defaults like `CustomKind`, but in one pass that returns unchanged values themselves. Later
 * comparisons skip those values by identity, which makes checking many objects several times faster.
 */
export function createDecoder(
  schema: StructuralSchema,
  steps: { readonly prunes: boolean; readonly defaults: boolean },
  position: 'root' | 'preserved' | 'nested' = 'root',
): Decoder {
  const keepsUnknown = !steps.prunes || schema.preservesUnknown || position === 'preserved'
  const keep: Decoder = value => value
  const fields = new Map<string, Decoder>()
  const defaults: [string, Json][] = []
  for (const name of schema.properties.names) {
    const property = schema.properties.get(name)
    if (property) fields.set(name, createDecoder(property, steps, 'nested'))
    if (steps.defaults && property?.default !== undefined) defaults.push([name, property.default])
  }
  if (position === 'root' || schema.isEmbeddedResource)
    for (const name of resourceFields) {
      const property = schema.properties.get(name)
      fields.set(name, property ? createDecoder(property, { ...steps, prunes: false }, 'nested') : keep)
    }
  const pruneAll: Decoder = value => (steps.prunes ? withoutFields(value) : value)
  const decodeItem = schema.items
    ? createDecoder(schema.items, steps, keepsUnknown ? 'preserved' : 'nested')
    : keepsUnknown
      ? keep
      : pruneAll
  const decodeOther = schema.additional
    ? createDecoder(schema.additional, steps, 'nested')
    : schema.additional === null
      ? pruneAll
      : keepsUnknown
        ? keep
        : undefined

  function decodeFields(object: JsonObject): JsonObject {
    let source = object
    for (const [name, value] of defaults)
      if (!Object.hasOwn(source, name)) source = { ...source, [name]: value }
    let copy: Record<string, Json> | undefined
    for (const name in source) {
      const decoded = (fields.get(name) ?? decodeOther)?.(source[name] ?? null)
      if (decoded === source[name]) continue
      copy ??= { ...source }
      if (decoded === undefined) delete copy[name]
      else copy[name] = decoded
    }
    return copy ?? source
  }

  return function decode(value): Json | undefined {
    if (value === null && !schema.isNullable) {
      if (schema.default === undefined) return steps.prunes ? undefined : null
      return steps.defaults ? decode(schema.default) : null
    }
    if (Array.isArray(value)) {
      const items = value.map(item => decodeItem(item) ?? null)
      return items.every((item, index) => item === value[index]) ? value : items
    }
    if (!isJsonObject(value)) return value
    return schema.isEmbeddedResource && position !== 'root'
      ? coerceEmbedded(decodeFields(value), schema).value
      : decodeFields(value)
  }
}

/** A value without a schema keeps no fields. */
function withoutFields(value: Json, depth = 0): Json {
  if (Array.isArray(value) && depth < maxJsonDepth) return value.map(item => withoutFields(item, depth + 1))
  return isJsonObject(value) ? {} : value
}
