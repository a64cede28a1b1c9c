import type { SchemaSet } from '#shared/diff/index.ts'
import { at, isEqual, isMapping, type Json, type JsonObject, objectOf, ownValue } from '#shared/kube/index.ts'
import { toText } from '../../tables/index.ts'
import { badRequest } from '../status.ts'

/**
 * Applies a strategic merge patch using the OpenAPI schema. Objects are merged. Lists with the `merge`
 * strategy are merged by key or as sets, and other lists are replaced. Supports `$patch`,
 * `$deleteFromPrimitiveList`, `$setElementOrder` and `$retainKeys`. Source: apimachinery,
 * strategicpatch/patch.go.
 * @throws StatusError 400 for an invalid directive
 */
export function strategicMerge(object: JsonObject, patch: JsonObject, schemaSet: SchemaSet): JsonObject {
  return new Merger(schemaSet).mergeObject(object, patch, ownValue(schemaSet.schemas, schemaSet.root))
}

const setOrderPrefix = '$setElementOrder/'
const deleteFromPrefix = '$deleteFromPrimitiveList/'

class Merger {
  readonly #schemaSet: SchemaSet

  constructor(schemaSet: SchemaSet) {
    this.#schemaSet = schemaSet
  }

  mergeObject(original: JsonObject, patch: JsonObject, schema: unknown): JsonObject {
    const directive = ownValue(patch, '$patch')
    if (directive === 'replace') return withoutDirectives(patch)
    if (directive === 'delete') return {}
    if (directive !== undefined && directive !== 'merge')
      throw badRequest(`Unknown patch type: ${JSON.stringify(directive)}`)
    const result: Record<string, Json> = Object.assign(Object.create(null), applyRetainKeys(original, patch))
    for (const [name, value] of Object.entries(patch)) {
      if (name.startsWith(deleteFromPrefix)) {
        const field = name.slice(deleteFromPrefix.length)
        result[field] = listOf(result[field]).filter(item => !includesEqual(listOf(value), item))
      } else if (!name.startsWith('$'))
        this.#mergeField(result, name, value, this.#getPropertySchema(schema, name))
    }
    for (const [name, order] of Object.entries(patch)) {
      if (!name.startsWith(setOrderPrefix)) continue
      const field = name.slice(setOrderPrefix.length)
      const mergeKey = mergeKeyOf(this.#getPropertySchema(schema, field))
      if (Array.isArray(result[field]))
        result[field] = applyElementOrder(listOf(result[field]), listOf(order), mergeKey)
    }
    return result
  }

  #mergeField(result: Record<string, Json>, name: string, value: Json, schema: unknown): void {
    const original = result[name]
    if (value === null) delete result[name]
    else if (Array.isArray(value)) result[name] = this.#mergeList(listOf(original), value, schema)
    else if (isMapping(value)) {
      if (ownValue(value, '$patch') === 'delete') delete result[name]
      else result[name] = this.mergeObject(objectOf(original), objectOf(value), this.#resolveRef(schema))
    } else result[name] = value
  }

  #mergeList(original: readonly Json[], patch: readonly Json[], schema: unknown): readonly Json[] {
    const hasMergeStrategy = toText(at(schema, 'x-kubernetes-patch-strategy')).split(',').includes('merge')
    if (!hasMergeStrategy || patch.some(item => isMapping(item) && ownValue(item, '$patch') === 'replace'))
      return patch
        .filter(item => !(isMapping(item) && ownValue(item, '$patch') !== undefined))
        .map(item => (isMapping(item) ? withoutDirectives(item as JsonObject) : item))
    const mergeKey = mergeKeyOf(schema)
    if (mergeKey === '') return [...original, ...patch.filter(item => !includesEqual(original, item))]
    return this.#mergeByKey(original, patch, mergeKey, this.#resolveRef(at(schema, 'items')))
  }

  #mergeByKey(
    original: readonly Json[],
    patch: readonly Json[],
    mergeKey: string,
    schema: unknown,
  ): readonly Json[] {
    const result: Json[] = [...original]
    for (const element of patch) {
      const value = isMapping(element) ? ownValue(element, mergeKey) : undefined
      if (!isMapping(element) || value === undefined)
        throw badRequest(`map: ${JSON.stringify(element)} does not contain declared merge key: ${mergeKey}`)
      const index = result.findIndex(item => isMapping(item) && isEqual(ownValue(item, mergeKey), value))
      const existing = result[index]
      const directive = ownValue(element, '$patch')
      if (directive === 'delete') {
        if (index >= 0) result.splice(index, 1)
      } else if (existing === undefined) result.push(this.mergeObject({}, element as JsonObject, schema))
      else result[index] = this.mergeObject(existing as JsonObject, element as JsonObject, schema)
    }
    return result
  }

  #getPropertySchema(schema: unknown, name: string): unknown {
    const property = at(schema, 'properties', name) ?? at(schema, 'additionalProperties')
    return property === true || property === undefined ? undefined : property
  }

  /** Resolves a `$ref`, which may be wrapped in a single-item `allOf`. */
  #resolveRef(schema: unknown): unknown {
    const [first] = (at(schema, 'allOf') as readonly unknown[] | undefined) ?? []
    const reference = toText(at(schema, '$ref')) || toText(at(first, '$ref'))
    if (reference === '') return schema
    return ownValue(this.#schemaSet.schemas, reference.slice(reference.lastIndexOf('/') + 1))
  }
}

const mergeKeyOf = (schema: unknown): string => toText(at(schema, 'x-kubernetes-patch-merge-key'))

const listOf = (value: Json | undefined): readonly Json[] => (Array.isArray(value) ? value : [])

const includesEqual = (values: readonly Json[], value: Json): boolean =>
  values.some(item => isEqual(item, value))

/** Drops the fields that `$retainKeys` does not list. */
function applyRetainKeys(original: JsonObject, patch: JsonObject): JsonObject {
  const retainKeys = ownValue(patch, '$retainKeys')
  if (!Array.isArray(retainKeys)) return original
  return Object.fromEntries(Object.entries(original).filter(([name]) => retainKeys.includes(name)))
}

function withoutDirectives(patch: JsonObject): JsonObject {
  return Object.fromEntries(Object.entries(patch).filter(([name]) => !name.startsWith('$')))
}

/** Sorts elements into the given order. An unlisted element stays before its next listed neighbor. */
function applyElementOrder(
  elements: readonly Json[],
  order: readonly Json[],
  mergeKey: string,
): readonly Json[] {
  const keyOf = (element: Json): unknown => (isMapping(element) ? ownValue(element, mergeKey) : element)
  const rankOf = (element: Json): number => order.findIndex(item => isEqual(keyOf(item), keyOf(element)))
  let nextRank = Number.POSITIVE_INFINITY
  const ranked = elements.map(element => ({ element, rank: rankOf(element) }))
  const ranks: number[] = []
  for (const { rank } of ranked.toReversed()) {
    if (rank >= 0) nextRank = rank
    ranks.unshift(rank >= 0 ? rank : nextRank - 0.5)
  }
  return ranked
    .map(({ element }, index) => ({ element, rank: ranks[index] ?? nextRank, index }))
    .sort((a, b) => (a.rank === b.rank ? a.index - b.index : a.rank < b.rank ? -1 : 1))
    .map(({ element }) => element)
}
