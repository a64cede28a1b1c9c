import { maxJsonDepth } from '#shared/apiserver/go/index.ts'
import { isMapping, type Json, ownValue } from '#shared/kube/index.ts'
import { type ElementKey, getElementKey } from './elements.ts'
import type { ListShape, MapShape, Shape } from './shapes.ts'
import { narrowShape } from './validateShape.ts'

/** `undefined` means absent, which is distinct from null. */
type MergeValue = Json | undefined

/**
 * Merges two values that conform to `shape`, preferring `rhs`. Returns undefined if the result is empty.
 * Source: structured-merge-diff, `merge.go`.
 */
export function mergeValues(shape: Shape | null, lhs: MergeValue, rhs: MergeValue, depth = 0): MergeValue {
  if (shape === null || depth > maxJsonDepth) return rhs ?? lhs
  const { map, list, scalar } = narrowShape(shape, rhs === undefined ? lhs : rhs)
  if (map !== null) return mergeMaps(map, lhs, rhs, depth + 1)
  if (scalar !== null || list === null) return preferRight(lhs, rhs)
  return mergeLists(list, lhs, rhs, depth + 1)
}

const preferRight = (lhs: MergeValue, rhs: MergeValue): MergeValue => (rhs === undefined ? lhs : rhs)

function mergeMaps(map: MapShape, lhs: MergeValue, rhs: MergeValue, depth: number): MergeValue {
  const [left, right] = [isMapping(lhs) ? lhs : {}, isMapping(rhs) ? rhs : {}]
  const names = [...new Set([...Object.keys(left), ...Object.keys(right)])]
  if (map.isAtomic || names.length === 0) return preferRight(lhs, rhs)
  const result: Record<string, Json> = Object.create(null)
  for (const name of names) {
    const shape = map.field(name)?.shape ?? map.rest
    const value = mergeValues(shape?.() ?? null, getField(left, name), getField(right, name), depth)
    if (value !== undefined) result[name] = value
  }
  return Object.keys(result).length === 0 ? undefined : result
}

const getField = (fields: Readonly<Record<string, unknown>>, name: string): MergeValue =>
  ownValue(fields, name) as Json | undefined

function mergeLists(list: ListShape, lhs: MergeValue, rhs: MergeValue, depth: number): MergeValue {
  const [left, right] = [Array.isArray(lhs) ? lhs : [], Array.isArray(rhs) ? rhs : []]
  if (list.isAtomic || (left.length === 0 && right.length === 0)) return preferRight(lhs, rhs)
  const result = new ListMerge(list, left, right, depth).merge()
  return result.length === 0 ? undefined : result
}

interface Item {
  readonly name: ElementKey
  readonly value: Json
}

/** Merges associative lists, keeping the left order unless the right side reorders elements. */
class ListMerge {
  readonly #shape: Shape | null
  readonly #left: readonly Item[]
  readonly #right: readonly Item[]
  /** Keyed by identity. A duplicated element is stored as null. */
  readonly #leftValues: ReadonlyMap<string, Json>
  readonly #rightValues: ReadonlyMap<string, Json>
  readonly #depth: number
  /** Pending identities that occur on both sides, in right-side order. */
  readonly #shared: string[]
  readonly #merged = new Set<string>()
  readonly #result: Json[] = []

  constructor(list: ListShape, left: readonly Json[], right: readonly Json[], depth: number) {
    this.#shape = list.element()
    this.#left = toItems(list, left)
    this.#right = toItems(list, right)
    this.#leftValues = indexValues(this.#left)
    this.#rightValues = indexValues(this.#right)
    this.#depth = depth
    this.#shared = this.#right.map(item => item.name.identity).filter(id => this.#leftValues.has(id))
  }

  merge(): readonly Json[] {
    let [l, r] = [0, 0]
    while (l < this.#left.length || r < this.#right.length) {
      const [left, right] = [this.#left[l], this.#right[r]]
      const id = left?.name.identity
      if (left !== undefined && right !== undefined && id === right.name.identity) {
        this.#mergeItem(right)
        this.#shared.shift()
        l += 1
        r += 1
      } else if (left !== undefined && right !== undefined && this.#isOutOfOrder(left)) l += 1
      else if (left !== undefined && !this.#rightValues.has(left.name.identity)) {
        this.#append(left.value, undefined)
        l += 1
      } else {
        if (left !== undefined && this.#merged.has(left.name.identity)) l += 1
        if (right === undefined) continue
        this.#mergeItem(right)
        r += 1
        if (this.#shared[0] === right.name.identity) this.#shared.shift()
      }
    }
    return this.#result
  }

  /** Whether the item is on both sides but is not the next shared item. */
  #isOutOfOrder(left: Item): boolean {
    const { identity } = left.name
    const next = this.#shared[0]
    return next !== undefined && next !== identity && this.#rightValues.has(identity)
  }

  #mergeItem({ name, value }: Item): void {
    this.#merged.add(name.identity)
    this.#append(this.#leftValues.get(name.identity), value)
  }

  #append(lhs: MergeValue, rhs: MergeValue): void {
    const value = mergeValues(this.#shape, lhs, rhs, this.#depth)
    if (value !== undefined) this.#result.push(value)
  }
}

function toItems(list: ListShape, elements: readonly Json[]): readonly Item[] {
  return elements.flatMap(value => {
    const name = getElementKey(list, value)
    return typeof name === 'string' ? [] : [{ name, value }]
  })
}

function indexValues(items: readonly Item[]): ReadonlyMap<string, Json> {
  const values = new Map<string, Json>()
  for (const { name, value } of items) values.set(name.identity, values.has(name.identity) ? null : value)
  return values
}
