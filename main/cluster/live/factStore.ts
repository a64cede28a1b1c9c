import type { Form, Received, ReceivedColumn, StoreKind, WatchStore } from '#main/cluster/watch/index.ts'
import type { Unsubscribe } from '#shared/async/index.ts'

/** There are usually few distinct states. Strings beyond this limit are not interned. */
const mostWords = 1000

/** Returns a cell's text by lowercase column name, or '' if there is no such column. */
export type CellsOf = (column: string) => string

/** Extracts the needed fields from an object. Returns null to skip the object. */
export type ReadFact<Fact> = (item: Received, cell: CellsOf) => Fact | null

/** Stores one small value (a fact) per object instead of the whole object, to save memory. */
export class FactStore<Fact> implements WatchStore {
  readonly #read: ReadFact<Fact>
  readonly #most: number
  readonly #facts = new Map<string, Fact>()
  readonly #counts = new Map<Fact, number>()
  /** Without interning, every parsed object would keep its own copy of a string. */
  readonly #words = new Map<Fact, Fact>()
  readonly #listeners = new Set<(key?: string) => void>()
  #columns: ReadonlyMap<string, number> = new Map()
  #listed: Set<string> | null = null
  #left = 0

  constructor(read: ReadFact<Fact>, most = Number.POSITIVE_INFINITY) {
    this.#read = read
    this.#most = most
  }

  get size(): number {
    return this.#facts.size
  }

  /** The number of objects dropped because the store is full. */
  get omitted(): number {
    return this.#left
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
    this.#listed = this.#facts.size === 0 ? null : new Set()
    this.#left = 0
  }

  put(item: Received): void {
    const key = `${item.namespace}/${item.name}`
    this.#listed?.add(key)
    const read = this.#read(item, column => cellText(item.cells[this.#columns.get(column) ?? -1]))
    const fact = typeof read === 'string' ? this.#wordOf(read) : read
    const isNew = !this.#facts.has(key)
    if (fact !== null && isNew && this.#facts.size >= this.#most) {
      this.#left++
      return
    }
    this.#set(key, fact)
  }

  remove(namespace: string, name: string): void {
    this.#set(`${namespace}/${name}`, null)
  }

  commit(): void {
    const listed = this.#listed
    this.#listed = null
    if (listed !== null) for (const key of this.#facts.keys()) if (!listed.has(key)) this.#set(key, null)
    this.#announce()
  }

  clear(): void {
    for (const key of this.#facts.keys()) this.#set(key, null)
    this.#announce()
  }

  #set(key: string, fact: Fact | null): void {
    const before = this.#facts.get(key)
    if (before === fact || (before === undefined && fact === null)) return
    if (before !== undefined) this.#count(before, -1)
    if (fact === null) this.#facts.delete(key)
    else {
      this.#facts.set(key, fact)
      this.#count(fact, 1)
    }
    this.#announce(key)
  }

  #wordOf(word: Fact): Fact {
    const known = this.#words.get(word)
    if (known === undefined && this.#words.size < mostWords) this.#words.set(word, word)
    return known ?? word
  }

  /** Only strings are counted, because other facts are all distinct objects. */
  #count(fact: Fact, change: number): void {
    if (typeof fact !== 'string') return
    const count = (this.#counts.get(fact) ?? 0) + change
    if (count > 0) this.#counts.set(fact, count)
    else this.#counts.delete(fact)
  }

  #announce(key?: string): void {
    for (const listener of this.#listeners) listener(key)
  }
}

function cellText(value: unknown): string {
  if (typeof value === 'string') return value
  return typeof value === 'number' || typeof value === 'boolean' ? String(value) : ''
}

/** Creates a store type. Callers that pass the same instance to `watches.share` share one store. */
export function factStores<Fact>(
  form: Form,
  read: ReadFact<Fact>,
  most?: number,
): StoreKind<FactStore<Fact>> {
  return { form, create: () => new FactStore(read, most) }
}
