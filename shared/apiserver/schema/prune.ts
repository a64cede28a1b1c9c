import { deepest } from '#shared/apiserver/go/index.ts'
import { isMapping, type Json } from '#shared/kube/index.ts'
import type { Structural } from './structural.ts'

const metaFields: ReadonlySet<string> = new Set(['apiVersion', 'kind', 'metadata'])

export interface Pruned {
  readonly value: Json
  /** Sorted paths of the removed fields, such as `spec.items[0].foo`. */
  readonly unknown: readonly string[]
}

/**
 * Removes fields that the schema does not declare, except in the metadata of the root and of embedded
 * resources. Source: `schema/pruning/algorithm.go`.
 */
export function prune(object: Json, schema: Structural): Pruned {
  const unknown: string[] = []
  const value = pruned(object, schema, { path: '', unknown, isResource: true, depth: 0 })
  return { value, unknown: unknown.sort() }
}

interface At {
  readonly path: string
  readonly unknown: string[]
  /** A resource's `apiVersion`, `kind` and `metadata` are never pruned. */
  readonly isResource: boolean
  readonly depth: number
}

/** @param schema If null, all fields are removed. */
function pruned(value: Json, schema: Structural | null, at: At): Json {
  if (at.depth > deepest) return value
  if (Array.isArray(value))
    return value.map((element: Json, index) => {
      const inside = { ...at, path: `${at.path}[${index}]`, isResource: false, depth: at.depth + 1 }
      // Elements inherit `x-kubernetes-preserve-unknown-fields` from their list.
      if (schema?.preservesUnknown === true) return kept(element, schema.items, inside)
      return pruned(element, schema?.items ?? null, inside)
    })
  if (!isMapping(value)) return value
  return fields(value as Readonly<Record<string, Json>>, schema, schema?.preservesUnknown === true, at)
}

/** Preserves unknown fields at this level, but still prunes inside declared fields. */
function kept(value: Json, schema: Structural | null, at: At): Json {
  if (schema === null || at.depth > deepest) return value
  if (Array.isArray(value))
    return value.map((element: Json, index) =>
      kept(element, schema.items, { ...at, path: `${at.path}[${index}]`, depth: at.depth + 1 }),
    )
  return isMapping(value) ? fields(value as Readonly<Record<string, Json>>, schema, true, at) : value
}

function fields(
  value: Readonly<Record<string, Json>>,
  schema: Structural | null,
  keepsUnknown: boolean,
  at: At,
): Json {
  const result: Record<string, Json> = Object.create(null)
  const isResource = at.isResource || schema?.isEmbeddedResource === true
  for (const [name, field] of Object.entries(value)) {
    const path = at.path === '' ? name : `${at.path}.${name}`
    const inside = { ...at, path, isResource: false, depth: at.depth + 1 }
    const declared = schema?.properties.get(name) ?? schema?.additional
    if (isResource && metaFields.has(name)) result[name] = field
    else if (declared !== undefined) result[name] = pruned(field, declared, inside)
    else if (keepsUnknown) result[name] = field
    else at.unknown.push(path)
  }
  return result
}
