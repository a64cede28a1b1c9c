import { isJsonObject, type Json, maxJsonDepth } from '#shared/kube/index.ts'
import { childPath, type StructuralSchema } from './structuralSchema.ts'

const metaFields: ReadonlySet<string> = new Set(['apiVersion', 'kind', 'metadata'])

export interface PruneResult {
  readonly value: Json
  /** Sorted paths of the removed fields, such as `spec.items[0].foo`. */
  readonly prunedPaths: readonly string[]
}

/**
 * Removes fields that the schema does not declare, except in the metadata of the root and of embedded
 * resources. Source: `schema/pruning/algorithm.go`.
 */
export function prune(object: Json, root: StructuralSchema, isResourceRoot = true): PruneResult {
  const prunedPaths: string[] = []
  /** Items inherit `x-kubernetes-preserve-unknown-fields` from their list, but fields do not. */
  function visit(
    value: Json,
    schema: StructuralSchema | null,
    path: string,
    depth: number,
    listPreservesUnknown = false,
  ): Json {
    if (depth > maxJsonDepth) return value
    const preservesUnknown = listPreservesUnknown || schema?.preservesUnknown === true
    if (Array.isArray(value))
      return value.map((item, index) =>
        visit(item, schema?.items ?? null, `${path}[${index}]`, depth + 1, preservesUnknown),
      )
    if (!isJsonObject(value)) return value
    const result: Record<string, Json> = Object.create(null)
    const isResource = (depth === 0 && isResourceRoot) || schema?.isEmbeddedResource === true
    for (const [name, field] of Object.entries(value)) {
      const childSchema = schema?.properties.get(name) ?? schema?.additional
      if (isResource && metaFields.has(name)) result[name] = field
      else if (childSchema !== undefined)
        result[name] = visit(field, childSchema, childPath(path, name), depth + 1)
      else if (preservesUnknown) result[name] = field
      else prunedPaths.push(childPath(path, name))
    }
    return result
  }
  return { value: visit(object, root, '', 0), prunedPaths: prunedPaths.sort() }
}
