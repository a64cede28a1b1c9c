/** Edits one field of a manifest. The edits know types, not what any field means. */
import type { KubeObject } from '#shared/kube/index.ts'
import { pick } from '../random.ts'
import { type Change, type EditOperation, referenceTo } from './case.ts'
import { isGenerated } from './exclusions.ts'
import { type Field, listFields, type Schema } from './schema.ts'

const maxDepth = 7

/** Doubles one character, which keeps most names valid. */
function misspell(random: () => number, text: string): string {
  const index = Math.floor(random() * text.length)
  return text.slice(0, index + 1) + text.slice(index)
}

function createValue(random: () => number, schema: Schema, depth = 0): unknown {
  if (schema.enumValues.length > 0) return pick(random, schema.enumValues)
  switch (schema.type) {
    case 'boolean':
      return true
    case 'integer':
    case 'number':
    case 'IntOrString':
      return pick(random, [1, 3, 30])
    case 'Quantity':
      return pick(random, ['1', '500'])
    // `web` is the name of several objects, so some new references are valid.
    case 'string':
      return schema.isBase64 ? btoa('extra') : pick(random, ['extra', 'extra', 'web'])
    case 'array':
      return [createValue(random, schema.child('0'), depth + 1)]
    default: {
      const names = schema.isMap ? ['extra'] : schema.properties.filter(isGenerated)
      const optional = pick(random, names)
      const keys = names.filter(
        key => depth < maxDepth && (key === optional || key === 'name' || schema.required.includes(key)),
      )
      return Object.fromEntries(keys.map(key => [key, createValue(random, schema.child(key), depth + 1)]))
    }
  }
}

const isNumeric = ({ value }: Field): boolean =>
  typeof value !== 'object' && /^\d+(m|[MG]i)?$/.test(String(value))

const appliesTo: Record<EditOperation, (field: Field) => boolean> = {
  misspell: ({ value }) => typeof value === 'string',
  remove: ({ value }) => value !== undefined,
  zero: ({ value }) => value !== undefined,
  enlarge: isNumeric,
  add: ({ value }) => value === undefined,
}

function zeroOf(field: Field): unknown {
  if (typeof field.value === 'string') return isNumeric(field) ? '0' : ''
  if (typeof field.value === 'object') return Array.isArray(field.value) ? [] : {}
  return typeof field.value === 'number' ? 0 : false
}

function editValue(random: () => number, operation: EditOperation, field: Field): unknown {
  const { value, schema } = field
  switch (operation) {
    case 'remove':
      return undefined
    case 'zero':
      return zeroOf(field)
    case 'add':
      return createValue(random, schema)
    // Certificates differ in each run, so a typo in one would not be reproducible.
    case 'misspell':
      return schema.isBase64 ? btoa('misspelled') : misspell(random, String(value))
    // Replicas are real processes, so integers grow less than quantities.
    case 'enlarge':
      return typeof value === 'number'
        ? value * pick(random, [2, 5])
        : String(value).replace(/\d+/, digits => digits + pick(random, ['0', '0000']))
  }
}

/** Returns a copy with the field set, or removed if `value` is undefined. */
export function withField<Parent>(parent: Parent, [key, ...rest]: readonly string[], value: unknown): Parent {
  if (key === undefined) return value as Parent
  const entries = new Map<string, unknown>(Object.entries(parent ?? {}))
  if (rest.length === 0 && value === undefined) entries.delete(key)
  else entries.set(key, withField(entries.get(key), rest, value))
  return (Array.isArray(parent) ? [...entries.values()] : Object.fromEntries(entries)) as Parent
}

/** Returns undefined if the operation fits no field of the manifest. */
export function drawEdit(
  random: () => number,
  operation: EditOperation,
  manifest: KubeObject,
  schema: Schema,
): Change | undefined {
  const fields = listFields(schema, manifest).filter(
    item => appliesTo[operation](item) && isGenerated([manifest.kind, ...item.path].join('/')),
  )
  if (fields.length === 0) return undefined
  const field = pick(random, fields)
  const change = { operation, target: referenceTo(manifest), field: field.path.join('/') }
  if (operation === 'misspell' && field.isMapEntry && random() < 0.5) {
    const key = misspell(random, field.path.at(-1) ?? '')
    const renamed = withField(
      withField(manifest, field.path, undefined),
      field.path.with(-1, key),
      field.value,
    )
    return { ...change, value: { key }, manifests: [renamed] }
  }
  const value = editValue(random, operation, field)
  return { ...change, value, manifests: [withField(manifest, field.path, value)] }
}
