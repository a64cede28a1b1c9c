import { formatValue } from './show.ts'
import { CelError, ListValue, MapValue, UintValue, unhashablePanic, type Value } from './value.ts'

/**
 * Maximum size of a concatenated list. Concatenation does not copy, so a few additions can produce a list too
 * large for memory. Realistic lists are far smaller.
 */
const maxListSize = 2 ** 22

/** A list without a schema. It compares elements in order, and `+` concatenates it lazily. */
export abstract class PlainList extends ListValue {
  equals(other: ListValue, equalElements: (left: Value, right: Value) => boolean): boolean {
    if (this.size !== other.size) return false
    for (let index = 0; index < this.size; index++)
      if (!equalElements(this.at(index), other.at(index))) return false
    return true
  }

  concat(other: ListValue): ListValue | CelError {
    if (this.size === 0) return other
    if (other.size === 0) return this
    if (this.size + other.size > maxListSize)
      return new CelError(`list exceeds the Gatehouse limit of ${maxListSize} elements`)
    return new ConcatList(this, other)
  }
}

export class ArrayList extends PlainList {
  readonly #elements: readonly Value[]

  constructor(elements: readonly Value[]) {
    super()
    this.#elements = elements
  }

  get size(): number {
    return this.#elements.length
  }

  at(index: number): Value {
    return this.#elements[index] ?? null
  }
}

/** A library function result that the API server stores as `[]string` rather than CEL values. */
export class StringList extends ArrayList {
  constructor(strings: readonly string[]) {
    super(strings)
  }
}

/** Whether the value is a list created by a literal or a comprehension. */
export const isLiteralList = (value: Value): value is ListValue =>
  value instanceof ListValue &&
  !value.isNative &&
  !(value instanceof ConcatList) &&
  !(value instanceof StringList)

/** A lazy concatenation, which makes appending to a long list cheap. */
export class ConcatList extends PlainList {
  readonly #first: ListValue
  readonly #second: ListValue
  readonly size: number

  constructor(first: ListValue, second: ListValue) {
    super()
    this.#first = first
    this.#second = second
    this.size = first.size + second.size
  }

  at(index: number): Value {
    let list: ListValue = this
    let offset = index
    while (list instanceof ConcatList) {
      const firstSize: number = list.#first.size
      const isFirst = offset < firstSize
      if (!isFirst) offset -= firstSize
      list = isFirst ? list.#first : list.#second
    }
    return list.at(offset)
  }
}

/** A comprehension's list accumulator. Only the macro can access it, so `plus` mutates in place. */
export class MutableList extends PlainList {
  readonly #elements: Value[] = []

  get size(): number {
    return this.#elements.length
  }

  at(index: number): Value {
    return this.#elements[index] ?? null
  }

  override concat(other: ListValue): ListValue | CelError {
    const size = other.size
    if (this.#elements.length + size > maxListSize)
      return new CelError(`list exceeds the Gatehouse limit of ${maxListSize} elements`)
    for (let index = 0; index < size; index++) this.#elements.push(other.at(index))
    return this
  }

  build(): ListValue {
    return new ArrayList(this.#elements)
  }
}

/** Returns a hash key that is the same for equal numbers of any type, or null if unhashable. */
export function valueHashKey(value: Value): string | null {
  if (typeof value === 'string') return `s${value}`
  if (typeof value === 'bigint') return `n${value}`
  if (value instanceof UintValue) return `n${value.value}`
  if (typeof value === 'boolean') return `b${value}`
  return typeof value === 'number' && Number.isInteger(value) ? `n${BigInt(value)}` : null
}

/** Returns a type-specific hash key, since a map can contain `1`, `1u` and `1.0` together. */
export function typedHashKey(value: Value): string | null {
  if (typeof value === 'string') return `s${value}`
  if (typeof value === 'bigint') return `i${value}`
  if (value instanceof UintValue) return `u${value.value}`
  if (typeof value === 'boolean') return `b${value}`
  // Adding 0 normalizes -0. NaN never equals anything.
  return typeof value === 'number' && !Number.isNaN(value) ? `d${value + 0}` : null
}

/** Returns the int and uint keys to try when a number has no entry under its own type. */
function numericFallbackKeys(value: Value): readonly string[] {
  const integer =
    typeof value === 'bigint'
      ? value
      : value instanceof UintValue
        ? value.value
        : typeof value === 'number' && Number.isInteger(value)
          ? BigInt(value)
          : null
  return integer === null ? [] : [`i${integer}`, `u${integer}`]
}

type Entries = Map<string, readonly [key: Value, value: Value]>

function findValue(entries: Entries, key: Value): Value | undefined {
  const hashKey = typedHashKey(key)
  if (hashKey === null) return findByIdentity(entries, key)
  const found = entries.get(hashKey)
  if (found !== undefined || typeof key === 'string') return found?.[1]
  for (const fallbackKey of numericFallbackKeys(key)) {
    const entry = entries.get(fallbackKey)
    if (entry !== undefined) return entry[1]
  }
  return undefined
}

/** Unhashable keys are compared by identity. */
function findByIdentity(entries: Entries, key: Value): Value | undefined {
  if (key instanceof Uint8Array && entries.size > 0) throw unhashablePanic()
  for (const [existingKey, value] of entries.values()) if (existingKey === key) return value
  return undefined
}

export class EntriesMap extends MapValue {
  protected readonly entries: Entries

  constructor(entries: Entries = new Map()) {
    super()
    this.entries = entries
  }

  /** The last duplicate key wins. Unhashable keys can only be looked up by identity. */
  static of(entries: Iterable<readonly [key: Value, value: Value]>): EntriesMap {
    const builder = new MutableMap()
    for (const [key, value] of entries) builder.set(key, value)
    return builder.build()
  }

  get size(): number {
    return this.entries.size
  }

  get(key: Value): Value | undefined {
    return findValue(this.entries, key)
  }

  *keys(): Generator<Value> {
    for (const [key] of this.entries.values()) yield key
  }
}

/** Builds a map literal, or serves as a comprehension's map accumulator. */
export class MutableMap extends EntriesMap {
  /** @throws ServerPanic for a bytes key, which the API server cannot hash */
  set(key: Value, value: Value): void {
    if (key instanceof Uint8Array) throw unhashablePanic()
    // Each unhashable key gets its own entry, like a Go pointer.
    this.entries.set(typedHashKey(key) ?? `?${this.entries.size}`, [key, value])
  }

  remove(key: Value): void {
    if (key instanceof Uint8Array) throw unhashablePanic()
    const hashKey = typedHashKey(key)
    if (hashKey !== null) this.entries.delete(hashKey)
  }

  build(): EntriesMap {
    return new EntriesMap(this.entries)
  }
}

/** Returns the map with the entry added, or an error if the key already exists. */
export function insertEntry(map: MapValue, key: Value, value: Value): MapValue | CelError {
  if (map.has(key)) return new CelError(`insert failed: key ${formatValue(key)} already exists`)
  if (map instanceof MutableMap) {
    map.set(key, value)
    return map
  }
  const entries = [...map.keys()].map(existingKey => [existingKey, map.get(existingKey) ?? null] as const)
  return EntriesMap.of([...entries, [key, value]])
}
