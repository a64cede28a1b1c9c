import type { TimeSlicer } from '#main/cluster/watch/index.ts'
import { ContextLines } from '#shared/logs/contextLines.ts'
import type { CompiledFilter } from '#shared/logs/filter.ts'
import { type Block, levelName, noticeCode } from './block.ts'
import { ClockThrottle } from './clockThrottle.ts'
import { toSearchText } from './decodeLine.ts'
import type { LineStore } from './lineStore.ts'
import { NumberList } from './numberList.ts'

/** The log entries that pass a filter, computed incrementally. */
export interface FilteredLines {
  /** Number of selected entries that are still buffered. */
  readonly length: number
  /** Number of selected entries that have been evicted. */
  readonly evictedCount: number
  /** The sequence number of the next entry to filter. */
  readonly position: number
  /** Returns the sequence number of the entry at an index. */
  at(index: number): number
  /** Whether the entry is included only as context for a nearby match. */
  isContext(index: number): boolean
  /** Returns the index of the first entry whose sequence number is at least `seq`. */
  lowerBound(seq: number): number
  /** Catches up after lines are added to or evicted from the store. */
  advance(): void
  close(): void
}

/** @param onChange called when more entries are selected */
export function filterLines(
  store: LineStore,
  filter: CompiledFilter,
  slicer: TimeSlicer,
  onChange: () => void,
): FilteredLines {
  return filter.isEmpty
    ? new UnfilteredSelection(store)
    : new FilteredSelection(store, filter, slicer, onChange)
}

class UnfilteredSelection implements FilteredLines {
  readonly #store: LineStore
  readonly #initialSeq: number

  constructor(store: LineStore) {
    this.#store = store
    this.#initialSeq = store.firstSeq
  }

  get length(): number {
    return this.#store.endSeq - this.#store.firstSeq
  }

  get evictedCount(): number {
    return this.#store.firstSeq - this.#initialSeq
  }

  get position(): number {
    return this.#store.endSeq
  }

  at(index: number): number {
    return this.#store.firstSeq + index
  }

  isContext(): boolean {
    return false
  }

  lowerBound(seq: number): number {
    return Math.max(0, seq - this.#store.firstSeq)
  }

  advance(): void {
    // Reads directly from the store.
  }

  close(): void {
    // Nothing to release.
  }
}

class FilteredSelection implements FilteredLines {
  readonly #store: LineStore
  readonly #filter: CompiledFilter
  readonly #slicer: TimeSlicer
  readonly #onChange: () => void
  readonly #contextLines: ContextLines
  /** Encoded as `seq * 2`, plus 1 for context lines. */
  readonly #entries = new NumberList()
  #position: number
  #isRunning = false
  #isClosed = false
  evictedCount = 0

  constructor(store: LineStore, filter: CompiledFilter, slicer: TimeSlicer, onChange: () => void) {
    this.#store = store
    this.#filter = filter
    this.#slicer = slicer
    this.#onChange = onChange
    this.#contextLines = new ContextLines(filter.contextLines)
    this.#position = store.firstSeq
    this.advance()
  }

  get length(): number {
    return this.#entries.length
  }

  get position(): number {
    return this.#position
  }

  at(index: number): number {
    return Math.floor(this.#entries.at(index) / 2)
  }

  isContext(index: number): boolean {
    return this.#entries.at(index) % 2 === 1
  }

  lowerBound(seq: number): number {
    return this.#entries.lowerBound(seq * 2)
  }

  advance(): void {
    this.#dropEvicted()
    if (!this.#isRunning && this.#position < this.#store.endSeq) void this.#run()
  }

  close(): void {
    this.#isClosed = true
  }

  /** Filters pending entries, one time slice per event loop iteration. */
  async #run(): Promise<void> {
    this.#isRunning = true
    while (!this.#isClosed && this.#position < this.#store.endSeq) {
      const previousLength = this.#entries.length
      this.#filterSlice()
      if (this.#entries.length !== previousLength) this.#onChange()
      await this.#slicer.pause()
      this.#dropEvicted()
    }
    this.#isRunning = false
    if (!this.#isClosed) this.#onChange()
  }

  #filterSlice(): void {
    const throttle = new ClockThrottle()
    while (this.#position < this.#store.endSeq) {
      const block = this.#store.blockAt(this.#position)
      const end = block.endSeq
      while (this.#position < end) {
        const seq = this.#position++
        this.#filterEntry(block, seq)
        if (throttle.shouldCheckClock(block.text(seq).length) && this.#slicer.shouldYield()) return
      }
    }
  }

  #dropEvicted(): void {
    const first = this.#store.firstSeq
    this.evictedCount += this.#entries.dropBelow(first * 2)
    if (this.#position >= first) return
    this.#position = first
    this.#contextLines.dropBefore(first)
  }

  #filterEntry(block: Block, seq: number): void {
    const { hiddenSources } = this.#filter
    if (hiddenSources.size > 0 && hiddenSources.has(block.source(seq))) return
    if (block.levelCode(seq) === noticeCode) {
      this.#contextLines.dropBefore(seq)
      this.#entries.push(seq * 2)
    } else if (this.#matches(block, seq)) {
      for (const contextSeq of this.#contextLines.addMatch()) this.#entries.push(contextSeq * 2 + 1)
      this.#entries.push(seq * 2)
    } else if (this.#contextLines.addNonMatch(seq)) this.#entries.push(seq * 2 + 1)
  }

  #matches(block: Block, seq: number): boolean {
    const { levels, matchesText, matchesFields } = this.#filter
    if (levels !== null && !levels.has(levelName(block.levelCode(seq)))) return false
    if (matchesText === null && matchesFields === null) return true
    const text = toSearchText(block.text(seq))
    return (matchesText === null || matchesText(text)) && (matchesFields === null || matchesFields(text))
  }
}
