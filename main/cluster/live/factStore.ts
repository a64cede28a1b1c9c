import type {
  ReceivedColumn,
  ReceivedItem,
  StoreFactory,
  WatchFormat,
  WatchStore,
} from '#main/cluster/watch/index.ts'
import type { Unsubscribe } from '#shared/async/index.ts'

/** String values such as Pod phases repeat often, so up to this many distinct strings are interned. */
const maxInterned = 1000

/** Returns a cell's text by lowercase column name, or '' if there is no such column. */
export type CellGetter = (column: string) => string

/**
 * Reduces an object to the small value (the "fact") to store, such as its phase. Returns null to skip the
 * object.
 */
export type FactExtractor<Fact> = (item: ReceivedItem, cell: CellGetter) => Fact | null

/** Stores one small value (a fact) per object instead of the whole object, to save memory. */
export class FactStore<Fact> implements WatchStore {
  readonly #extract: FactExtractor<Fact>
  readonly #maxSize: number
  readonly #facts = new Map<string, Fact>()
  readonly #counts = new Map<Fact, number>()
  /** Without interning, every parsed object would keep its own copy of a string. */
  readonly #interned = new Map<Fact, Fact>()
  readonly #listeners = new Set<(key?: string) => void>()
  #columns: ReadonlyMap<string, number> = new Map()
  #listedKeys: Set<string> | null = null
  #omitted = 0

  constructor(extract: FactExtractor<Fact>, maxSize = Number.POSITIVE_INFINITY) {
    this.#extract = extract
    this.#maxSize = maxSize
  }

  get size(): number {
    return this.#facts.size
  }

  /** The number of objects dropped because the store is full. */
  get omitted(): number {
    return this.#omitted
  }

  get facts(): ReadonlyMap<string, Fact> {
    return this.#facts
  }

  /** The number of objects with each value. Covers only string facts. */
  get counts(): ReadonlyMap<Fact, number> {
    return this.#counts
  }

  /** The listener receives the key of the changed fact, or nothing when a list completes. */
  subscribe(listener: (key?: string) => void): Unsubscribe {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  setColumns(columns: readonly ReceivedColumn[]): void {
    this.#columns = new Map(columns.map(({ name }, index) => [name.toLowerCase(), index]))
  }

  begin(): void {
    // An empty store has no stale keys to remove when the list completes.
    this.#listedKeys = this.#facts.size === 0 ? null : new Set()
    this.#omitted = 0
  }

  put(item: ReceivedItem): void {
    const key = `${item.namespace}/${item.name}`
    this.#listedKeys?.add(key)
    const extracted = this.#extract(item, column => cellText(item.cells[this.#columns.get(column) ?? -1]))
    const fact = typeof extracted === 'string' ? this.#intern(extracted) : extracted
    const isNew = !this.#facts.has(key)
    if (fact !== null && isNew && this.#facts.size >= this.#maxSize) {
      this.#omitted++
      return
    }
    this.#set(key, fact)
  }

  remove(namespace: string, name: string): void {
    this.#set(`${namespace}/${name}`, null)
  }

  commit(): void {
    const listedKeys = this.#listedKeys
    this.#listedKeys = null
    if (listedKeys !== null)
      for (const key of this.#facts.keys()) if (!listedKeys.has(key)) this.#set(key, null)
    this.#notify()
  }

  clear(): void {
    for (const key of this.#facts.keys()) this.#set(key, null)
    this.#notify()
  }

  #set(key: string, fact: Fact | null): void {
    const previous = this.#facts.get(key)
    if (previous === fact || (previous === undefined && fact === null)) return
    if (previous !== undefined) this.#count(previous, -1)
    if (fact === null) this.#facts.delete(key)
    else {
      this.#facts.set(key, fact)
      this.#count(fact, 1)
    }
    this.#notify(key)
  }

  #intern(value: Fact): Fact {
    const existing = this.#interned.get(value)
    if (existing === undefined && this.#interned.size < maxInterned) this.#interned.set(value, value)
    return existing ?? value
  }

  /** Only strings are counted, because other facts are all distinct objects. */
  #count(fact: Fact, delta: number): void {
    if (typeof fact !== 'string') return
    const count = (this.#counts.get(fact) ?? 0) + delta
    if (count > 0) this.#counts.set(fact, count)
    else this.#counts.delete(fact)
  }

  #notify(key?: string): void {
    for (const listener of this.#listeners) listener(key)
  }
}

function cellText(value: unknown): string {
  if (typeof value === 'string') return value
  return typeof value === 'number' || typeof value === 'boolean' ? String(value) : ''
}

/** Callers that pass the same factory instance to `watches.share` share one store. */
export function createFactStoreFactory<Fact>(
  format: WatchFormat,
  extract: FactExtractor<Fact>,
  maxSize?: number,
): StoreFactory<FactStore<Fact>> {
  return { format, create: () => new FactStore(extract, maxSize) }
}
