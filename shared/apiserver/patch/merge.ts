import { deepest } from '#shared/apiserver/go/index.ts'
import { isMapping, type Json, ownValue } from '#shared/kube/index.ts'
import { shapeOf } from './conform.ts'
import { type ElementName, elementName } from './elements.ts'
import type { ListShape, MapShape, Shape } from './shapes.ts'

/** `undefined` means absent, which is distinct from null. */
type Side = Json | undefined

/**
 * Merges two values that conform to `shape`, preferring `rhs`. Returns undefined if the result is empty.
 * Source: structured-merge-diff, `merge.go`.
 */
export function merged(shape: Shape | null, one: Side, other: Side, depth = 0): Side {
  if (shape === null || depth > deepest) return other ?? one
  const { map, list, scalar } = shapeOf(shape, other === undefined ? one : other)
  if (map !== null) return mergedMap(map, one, other, depth + 1)
  if (scalar !== null || list === null) return kept(one, other)
  return mergedList(list, one, other, depth + 1)
}

const kept = (one: Side, other: Side): Side => (other === undefined ? one : other)

function mergedMap(map: MapShape, one: Side, other: Side, depth: number): Side {
  const [left, right] = [isMapping(one) ? one : {}, isMapping(other) ? other : {}]
  const names = [...new Set([...Object.keys(left), ...Object.keys(right)])]
  if (map.isAtomic || names.length === 0) return kept(one, other)
  const result: Record<string, Json> = Object.create(null)
  for (const name of names) {
    const shape = map.field(name)?.shape ?? map.rest
    const value = merged(shape?.() ?? null, side(left, name), side(right, name), depth)
    if (value !== undefined) result[name] = value
  }
  return Object.keys(result).length === 0 ? undefined : result
}

const side = (fields: Readonly<Record<string, unknown>>, name: string): Side =>
  ownValue(fields, name) as Json | undefined

function mergedList(list: ListShape, one: Side, other: Side, depth: number): Side {
  const [left, right] = [Array.isArray(one) ? one : [], Array.isArray(other) ? other : []]
  if (list.isAtomic || (left.length === 0 && right.length === 0)) return kept(one, other)
  const result = new ListMerge(list, left, right, depth).merge()
  return result.length === 0 ? undefined : result
}

interface Item {
  readonly name: ElementName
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
  readonly #done = new Set<string>()
  readonly #result: Json[] = []

  constructor(list: ListShape, left: readonly Json[], right: readonly Json[], depth: number) {
    this.#shape = list.element()
    this.#left = itemsOf(list, left)
    this.#right = itemsOf(list, right)
    this.#leftValues = valuesOf(this.#left)
    this.#rightValues = valuesOf(this.#right)
    this.#depth = depth
    this.#shared = this.#right.map(item => item.name.identity).filter(id => this.#leftValues.has(id))
  }

  merge(): readonly Json[] {
    let [l, r] = [0, 0]
    while (l < this.#left.length || r < this.#right.length) {
      const [left, right] = [this.#left[l], this.#right[r]]
      const id = left?.name.identity
      if (left !== undefined && right !== undefined && id === right.name.identity) {
        this.#take(right)
        this.#shared.shift()
        l += 1
        r += 1
      } else if (left !== undefined && right !== undefined && this.#isOutOfTurn(left)) l += 1
      else if (left !== undefined && !this.#rightValues.has(left.name.identity)) {
        this.#put(left.value, undefined)
        l += 1
      } else {
        if (left !== undefined && this.#done.has(left.name.identity)) l += 1
        if (right === undefined) continue
        this.#take(right)
        r += 1
        if (this.#shared[0] === right.name.identity) this.#shared.shift()
      }
    }
    return this.#result
  }

  /** Whether the item is on both sides but is not the next shared item. */
  #isOutOfTurn(left: Item): boolean {
    const { identity } = left.name
    const next = this.#shared[0]
    return next !== undefined && next !== identity && this.#rightValues.has(identity)
  }

  #take({ name, value }: Item): void {
    this.#done.add(name.identity)
    this.#put(this.#leftValues.get(name.identity), value)
  }

  #put(one: Side, other: Side): void {
    const value = merged(this.#shape, one, other, this.#depth)
    if (value !== undefined) this.#result.push(value)
  }
}

function itemsOf(list: ListShape, elements: readonly Json[]): readonly Item[] {
  return elements.flatMap(value => {
    const name = elementName(list, value)
    return typeof name === 'string' ? [] : [{ name, value }]
  })
}

function valuesOf(items: readonly Item[]): ReadonlyMap<string, Json> {
  const values = new Map<string, Json>()
  for (const { name, value } of items) values.set(name.identity, values.has(name.identity) ? null : value)
  return values
}
