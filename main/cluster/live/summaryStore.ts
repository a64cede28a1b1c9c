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

/** Reduces an object to the small value to store, such as its phase. Returns null to skip the object. */
export type SummaryExtractor<Summary> = (item: ReceivedItem, cell: CellGetter) => Summary | null

/** Stores a small summary of each object instead of the whole object, to save memory. */
export class SummaryStore<Summary> implements WatchStore {
  readonly #extract: SummaryExtractor<Summary>
  readonly #maxSize: number
  readonly #summaries = new Map<string, Summary>()
  readonly #counts = new Map<Summary, number>()
  /** Without interning, every parsed object would keep its own copy of a string. */
  readonly #interned = new Map<Summary, Summary>()
  readonly #listeners = new Set<(key?: string) => void>()
  #columns: ReadonlyMap<string, number> = new Map()
  #listedKeys: Set<string> | null = null
  #omittedCount = 0

  constructor(extract: SummaryExtractor<Summary>, maxSize = Number.POSITIVE_INFINITY) {
    this.#extract = extract
    this.#maxSize = maxSize
  }

  get size(): number {
    return this.#summaries.size
  }

  /** The number of objects dropped because the store is full. */
  get omittedCount(): number {
    return this.#omittedCount
  }

  get summaries(): ReadonlyMap<string, Summary> {
    return this.#summaries
  }

  /** The number of objects with each value. Covers only string summaries. */
  get counts(): ReadonlyMap<Summary, number> {
    return this.#counts
  }

  /** The listener receives the key of the changed summary, or no key after `commit` or `clear`. */
  subscribe(listener: (key?: string) => void): Unsubscribe {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  setColumns(columns: readonly ReceivedColumn[]): void {
    this.#columns = new Map(columns.map(({ name }, index) => [name.toLowerCase(), index]))
  }

  begin(): void {
    // An empty store has no stale keys to remove when the list completes.
    this.#listedKeys = this.#summaries.size === 0 ? null : new Set()
    this.#omittedCount = 0
  }

  put(item: ReceivedItem): void {
    const key = `${item.namespace}/${item.name}`
    this.#listedKeys?.add(key)
    const extracted = this.#extract(item, column => cellText(item.cells[this.#columns.get(column) ?? -1]))
    const summary = typeof extracted === 'string' ? this.#intern(extracted) : extracted
    const isNew = !this.#summaries.has(key)
    if (summary !== null && isNew && this.#summaries.size >= this.#maxSize) {
      this.#omittedCount++
      return
    }
    this.#set(key, summary)
  }

  remove(namespace: string, name: string): void {
    this.#set(`${namespace}/${name}`, null)
  }

  commit(): void {
    const listedKeys = this.#listedKeys
    this.#listedKeys = null
    if (listedKeys !== null)
      for (const key of this.#summaries.keys()) if (!listedKeys.has(key)) this.#set(key, null)
    this.#notify()
  }

  clear(): void {
    for (const key of this.#summaries.keys()) this.#set(key, null)
    this.#notify()
  }

  #set(key: string, summary: Summary | null): void {
    const previous = this.#summaries.get(key)
    if (previous === summary || (previous === undefined && summary === null)) return
    if (previous !== undefined) this.#adjustCount(previous, -1)
    if (summary === null) this.#summaries.delete(key)
    else {
      this.#summaries.set(key, summary)
      this.#adjustCount(summary, 1)
    }
    this.#notify(key)
  }

  #intern(value: Summary): Summary {
    const existing = this.#interned.get(value)
    if (existing === undefined && this.#interned.size < maxInterned) this.#interned.set(value, value)
    return existing ?? value
  }

  /** Only strings are counted, because other summaries are all distinct objects. */
  #adjustCount(summary: Summary, delta: number): void {
    if (typeof summary !== 'string') return
    const count = (this.#counts.get(summary) ?? 0) + delta
    if (count > 0) this.#counts.set(summary, count)
    else this.#counts.delete(summary)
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
export function defineSummaryStore<Summary>(
  format: WatchFormat,
  extract: SummaryExtractor<Summary>,
  maxSize?: number,
): StoreFactory<SummaryStore<Summary>> {
  return { format, create: () => new SummaryStore(extract, maxSize) }
}
