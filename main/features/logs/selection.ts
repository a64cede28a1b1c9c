import type { Slicer } from '#main/cluster/watch/index.ts'
import { ContextLines } from '#shared/logs/contextLines.ts'
import type { CompiledFilter } from '#shared/logs/filter.ts'
import { type Block, levelName, markCode } from './block.ts'
import type { LineStore } from './lineStore.ts'
import { NumberList } from './numberList.ts'
import { Stride } from './stride.ts'
import { searchedText } from './text.ts'

/** The entries that pass a filter, computed incrementally. */
export interface Selection {
  /** Number of selected entries that are still buffered. */
  readonly length: number
  /** Number of selected entries that have been evicted. */
  readonly gone: number
  /** Entries below this number have been filtered. */
  readonly position: number
  /** Returns the entry number at an index. */
  at(place: number): number
  /** Whether the entry is included only as context for a nearby match. */
  isContext(place: number): boolean
  /** Returns the index of the first entry whose number is at least `number`. */
  placeOf(number: number): number
  /** Catches up after lines are added to or evicted from the store. */
  advance(): void
  close(): void
}

/** @param onChange called when more entries are selected */
export function select(
  store: LineStore,
  filter: CompiledFilter,
  slicer: Slicer,
  changed: () => void,
): Selection {
  return filter.isEmpty ? new Everything(store) : new Filtered(store, filter, slicer, changed)
}

class Everything implements Selection {
  readonly #store: LineStore
  readonly #begin: number

  constructor(store: LineStore) {
    this.#store = store
    this.#begin = store.first
  }

  get length(): number {
    return this.#store.end - this.#store.first
  }

  get gone(): number {
    return this.#store.first - this.#begin
  }

  get position(): number {
    return this.#store.end
  }

  at(place: number): number {
    return this.#store.first + place
  }

  isContext(): boolean {
    return false
  }

  placeOf(number: number): number {
    return Math.max(0, number - this.#store.first)
  }

  advance(): void {
    // Reads directly from the store.
  }

  close(): void {
    // Nothing to release.
  }
}

class Filtered implements Selection {
  readonly #store: LineStore
  readonly #filter: CompiledFilter
  readonly #slicer: Slicer
  readonly #changed: () => void
  readonly #context: ContextLines
  /** Encoded as `number * 2`, plus 1 for context lines. */
  readonly #list = new NumberList()
  #position: number
  #isRunning = false
  #isClosed = false
  gone = 0

  constructor(store: LineStore, filter: CompiledFilter, slicer: Slicer, changed: () => void) {
    this.#store = store
    this.#filter = filter
    this.#slicer = slicer
    this.#changed = changed
    this.#context = new ContextLines(filter.around)
    this.#position = store.first
    this.advance()
  }

  get length(): number {
    return this.#list.length
  }

  get position(): number {
    return this.#position
  }

  at(place: number): number {
    return Math.floor(this.#list.at(place) / 2)
  }

  isContext(place: number): boolean {
    return this.#list.at(place) % 2 === 1
  }

  placeOf(number: number): number {
    return this.#list.lowerBound(number * 2)
  }

  advance(): void {
    this.#forget()
    if (!this.#isRunning && this.#position < this.#store.end) void this.#run()
  }

  close(): void {
    this.#isClosed = true
  }

  /** Filters pending entries, one time slice per event loop iteration. */
  async #run(): Promise<void> {
    this.#isRunning = true
    while (!this.#isClosed && this.#position < this.#store.end) {
      const before = this.#list.length
      this.#slice()
      if (this.#list.length !== before) this.#changed()
      await this.#slicer.pause()
      this.#forget()
    }
    this.#isRunning = false
    if (!this.#isClosed) this.#changed()
  }

  #slice(): void {
    const stride = new Stride()
    while (this.#position < this.#store.end) {
      const block = this.#store.block(this.#position)
      const { end } = block
      while (this.#position < end) {
        const number = this.#position++
        this.#take(block, number)
        if (stride.isOver(block.text(number).length) && this.#slicer.isSpent()) return
      }
    }
  }

  #forget(): void {
    const { first } = this.#store
    this.gone += this.#list.dropBelow(first * 2)
    if (this.#position >= first) return
    this.#position = first
    this.#context.forget(first)
  }

  #take(block: Block, number: number): void {
    const { hidden } = this.#filter
    if (hidden.size > 0 && hidden.has(block.source(number))) return
    if (block.code(number) === markCode) {
      this.#context.forget(number)
      this.#list.push(number * 2)
    } else if (this.#meets(block, number)) {
      for (const before of this.#context.met()) this.#list.push(before * 2 + 1)
      this.#list.push(number * 2)
    } else if (this.#context.missed(number)) this.#list.push(number * 2 + 1)
  }

  #meets(block: Block, number: number): boolean {
    const { levels, meetsText, meetsFields } = this.#filter
    if (levels !== null && !levels.has(levelName(block.code(number)))) return false
    if (meetsText === null && meetsFields === null) return true
    const text = searchedText(block.text(number))
    return (meetsText === null || meetsText(text)) && (meetsFields === null || meetsFields(text))
  }
}
