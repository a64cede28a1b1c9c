import { isMapping, type Json, maxJsonDepth, ownValue } from '#shared/kube/index.ts'
import { getElementKey } from './elements.ts'
import type { ListSchema, MapSchema, MergeSchema } from './shapeResolver.ts'
import { narrowSchema } from './validateShape.ts'

/** `undefined` means absent, which is distinct from null. */
type MergeValue = Json | undefined

/**
 * Merges two values that conform to `schema`, preferring `rhs`. Returns undefined if the result is empty.
 * Source: structured-merge-diff, `merge.go`.
 */
export function mergeValues(
  schema: MergeSchema | null,
  lhs: MergeValue,
  rhs: MergeValue,
  depth = 0,
): MergeValue {
  if (schema === null || depth > maxJsonDepth) return rhs ?? lhs
  const { map, list, scalar } = narrowSchema(schema, rhs === undefined ? lhs : rhs)
  if (map !== null) return mergeMaps(map, lhs, rhs, depth + 1)
  if (scalar !== null || list === null) return preferRight(lhs, rhs)
  return mergeLists(list, lhs, rhs, depth + 1)
}

const preferRight = (lhs: MergeValue, rhs: MergeValue): MergeValue => (rhs === undefined ? lhs : rhs)

function mergeMaps(map: MapSchema, lhs: MergeValue, rhs: MergeValue, depth: number): MergeValue {
  const [left, right] = [isMapping(lhs) ? lhs : {}, isMapping(rhs) ? rhs : {}]
  const names = [...new Set([...Object.keys(left), ...Object.keys(right)])]
  if (map.isAtomic || names.length === 0) return preferRight(lhs, rhs)
  const result: Record<string, Json> = Object.create(null)
  for (const name of names) {
    const getFieldSchema = map.field(name)?.shape ?? map.additional
    const value = mergeValues(getFieldSchema?.() ?? null, getField(left, name), getField(right, name), depth)
    if (value !== undefined) result[name] = value
  }
  return Object.keys(result).length === 0 ? undefined : result
}

const getField = (fields: Readonly<Record<string, unknown>>, name: string): MergeValue =>
  ownValue(fields, name) as Json | undefined

function mergeLists(list: ListSchema, lhs: MergeValue, rhs: MergeValue, depth: number): MergeValue {
  const [left, right] = [Array.isArray(lhs) ? lhs : [], Array.isArray(rhs) ? rhs : []]
  if (list.isAtomic || (left.length === 0 && right.length === 0)) return preferRight(lhs, rhs)
  const result = pairListItems(withKeys(list, left), withKeys(list, right))
    .map(([live, applied]) => mergeValues(list.element(), live, applied, depth))
    .filter(value => value !== undefined)
  return result.length === 0 ? undefined : result
}

type KeyedItems<Item> = readonly (readonly [key: string, item: Item])[]

function withKeys(list: ListSchema, elements: readonly Json[]): KeyedItems<Json> {
  return elements.flatMap(value => {
    const keyOrError = getElementKey(list, value)
    return typeof keyOrError === 'string' ? [] : [[keyOrError.identity, value] as const]
  })
}

/**
 * Pairs the items of two associative lists, in the applied order. Live-only items stay ahead of the item that
 * they preceded, and duplicated live items pair as null. Source: structured-merge-diff, visitListItems.
 */
export function pairListItems<Item>(live: KeyedItems<Item>, applied: KeyedItems<Item>) {
  const liveItems = new Map<string, Item | null>()
  for (const [key, item] of live) liveItems.set(key, liveItems.has(key) ? null : item)
  const appliedKeys = new Set(applied.map(([key]) => key))
  const sharedKeys = [...appliedKeys].filter(key => liveItems.has(key))
  const pairs: [live: Item | null | undefined, applied?: Item][] = []
  let [nextApplied, nextShared] = [0, 0]
  const emitAppliedUpTo = (lastKey?: string): void => {
    for (let entry = applied[nextApplied++]; entry !== undefined; entry = applied[nextApplied++]) {
      pairs.push([liveItems.get(entry[0]), entry[1]])
      if (entry[0] === lastKey) return
    }
  }
  for (const [key, item] of live) {
    if (!appliedKeys.has(key)) pairs.push([item])
    else if (key === sharedKeys[nextShared]) emitAppliedUpTo(sharedKeys[nextShared++])
    // As upstream does, emit one applied item for each live duplicate after the last shared item.
    else if (nextShared === sharedKeys.length) emitAppliedUpTo(applied[nextApplied]?.[0])
  }
  emitAppliedUpTo()
  return pairs
}
