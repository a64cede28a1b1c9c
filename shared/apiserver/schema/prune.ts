import { maxJsonDepth } from '#shared/apiserver/go/index.ts'
import { isMapping, type Json } from '#shared/kube/index.ts'
import type { Structural } from './structural.ts'

const metaFields: ReadonlySet<string> = new Set(['apiVersion', 'kind', 'metadata'])

export interface PruneResult {
  readonly value: Json
  /** Sorted paths of the removed fields, such as `spec.items[0].foo`. */
  readonly unknown: readonly string[]
}

/**
 * Removes fields that the schema does not declare, except in the metadata of the root and of embedded
 * resources. Source: `schema/pruning/algorithm.go`.
 */
export function prune(object: Json, schema: Structural): PruneResult {
  const unknown: string[] = []
  const value = pruneValue(object, schema, { path: '', unknown, isResource: true, depth: 0 })
  return { value, unknown: unknown.sort() }
}

interface PruneContext {
  readonly path: string
  readonly unknown: string[]
  /** A resource's `apiVersion`, `kind` and `metadata` are never pruned. */
  readonly isResource: boolean
  readonly depth: number
}

/** @param schema If null, all fields are removed. */
function pruneValue(value: Json, schema: Structural | null, context: PruneContext): Json {
  if (context.depth > maxJsonDepth) return value
  if (Array.isArray(value))
    return value.map((element: Json, index) => {
      const childContext = {
        ...context,
        path: `${context.path}[${index}]`,
        isResource: false,
        depth: context.depth + 1,
      }
      // Elements inherit `x-kubernetes-preserve-unknown-fields` from their list.
      if (schema?.preservesUnknown === true)
        return prunePreservingUnknown(element, schema.items, childContext)
      return pruneValue(element, schema?.items ?? null, childContext)
    })
  if (!isMapping(value)) return value
  return pruneFields(
    value as Readonly<Record<string, Json>>,
    schema,
    schema?.preservesUnknown === true,
    context,
  )
}

/** Preserves unknown fields at this level, but still prunes inside declared fields. */
function prunePreservingUnknown(value: Json, schema: Structural | null, context: PruneContext): Json {
  if (schema === null || context.depth > maxJsonDepth) return value
  if (Array.isArray(value))
    return value.map((element: Json, index) =>
      prunePreservingUnknown(element, schema.items, {
        ...context,
        path: `${context.path}[${index}]`,
        depth: context.depth + 1,
      }),
    )
  return isMapping(value)
    ? pruneFields(value as Readonly<Record<string, Json>>, schema, true, context)
    : value
}

function pruneFields(
  value: Readonly<Record<string, Json>>,
  schema: Structural | null,
  preserveUnknown: boolean,
  context: PruneContext,
): Json {
  const result: Record<string, Json> = Object.create(null)
  const isResource = context.isResource || schema?.isEmbeddedResource === true
  for (const [name, field] of Object.entries(value)) {
    const path = context.path === '' ? name : `${context.path}.${name}`
    const childContext = { ...context, path, isResource: false, depth: context.depth + 1 }
    const fieldSchema = schema?.properties.get(name) ?? schema?.additional
    if (isResource && metaFields.has(name)) result[name] = field
    else if (fieldSchema !== undefined) result[name] = pruneValue(field, fieldSchema, childContext)
    else if (preserveUnknown) result[name] = field
    else context.unknown.push(path)
  }
  return result
}
