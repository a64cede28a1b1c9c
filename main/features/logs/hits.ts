import type { TimeSlicer } from '#main/cluster/watch/index.ts'
import type { TextMatcher } from '#shared/logs/filter.ts'
import { noticeCode } from './block.ts'
import { ClockThrottle } from './clockThrottle.ts'
import { toSearchText } from './decodeLine.ts'
import type { LineStore } from './lineStore.ts'
import { NumberList } from './numberList.ts'
import type { FilteredLines } from './selection.ts'

/** Finds search matches in the filtered log lines incrementally, yielding to the event loop. */
export class SearchHits {
  readonly #store: LineStore
  readonly #filtered: FilteredLines
  readonly #matcher: TextMatcher
  readonly #slicer: TimeSlicer
  readonly #onChange: () => void
  /** Sequence numbers of the matching entries. */
  readonly #hits = new NumberList()
  /** Entries below this sequence number have been searched. */
  #nextSeq = 0
  #isRunning = false
  #isClosed = false
  readonly #waiters: (() => void)[] = []
  readonly #wakeWaiters = (): void => {
    for (const wake of this.#waiters.splice(0)) wake()
  }

  constructor(
    store: LineStore,
    filtered: FilteredLines,
    matcher: TextMatcher,
    slicer: TimeSlicer,
    onChange: () => void,
  ) {
    this.#store = store
    this.#filtered = filtered
    this.#matcher = matcher
    this.#slicer = slicer
    this.#onChange = onChange
    this.advance()
  }

  /** Falls back to the visible text if the entry has not been searched yet. */
  has(seq: number, visibleText: string): boolean {
    if (seq >= this.#nextSeq) return this.#matcher(visibleText)
    const index = this.#hits.lowerBound(seq)
    return index < this.#hits.length && this.#hits.at(index) === seq
  }

  countBelow(seq: number): number {
    return this.#hits.lowerBound(seq)
  }

  /** Returns the nearest match starting at `from`, or null. Waits for the search to cover that range. */
  async find(from: number, limit: number, isBackward: boolean, signal: AbortSignal): Promise<number | null> {
    // Do not wait for lines that arrive later.
    const end = Math.min(limit, this.#store.endSeq)
    signal.addEventListener('abort', this.#wakeWaiters)
    try {
      for (;;) {
        this.#dropEvicted()
        const isSearched = this.#nextSeq >= (isBackward ? Math.min(from + 1, end) : end)
        const hitSeq = this.#findNearest(from, isBackward)
        const isFound = hitSeq !== null && hitSeq < limit
        if ((isFound && !isBackward) || isSearched || this.#isClosed || signal.aborted)
          return isFound ? hitSeq : null
        await new Promise<void>(resolve => this.#waiters.push(resolve))
      }
    } finally {
      signal.removeEventListener('abort', this.#wakeWaiters)
    }
  }

  advance(): void {
    this.#dropEvicted()
    if (!this.#isRunning && this.#nextSeq < this.#filtered.position) void this.#run()
  }

  close(): void {
    this.#isClosed = true
    this.#wakeWaiters()
  }

  async #run(): Promise<void> {
    this.#isRunning = true
    while (!this.#isClosed && this.#nextSeq < this.#filtered.position) {
      this.#searchSlice()
      this.#wakeWaiters()
      this.#onChange()
      await this.#slicer.pause()
      this.#dropEvicted()
    }
    this.#isRunning = false
  }

  #searchSlice(): void {
    const end = this.#filtered.position
    const throttle = new ClockThrottle()
    for (let index = this.#filtered.lowerBound(this.#nextSeq); index < this.#filtered.length; index++) {
      const seq = this.#filtered.at(index)
      const block = this.#store.blockAt(seq)
      this.#nextSeq = seq + 1
      // Notices and context lines do not count as matches.
      const isSearchable = block.levelCode(seq) !== noticeCode && !this.#filtered.isContext(index)
      const bytes = block.text(seq)
      if (isSearchable && this.#matcher(toSearchText(bytes))) this.#hits.push(seq)
      if (throttle.shouldCheckClock(bytes.length) && this.#slicer.shouldYield()) return
    }
    this.#nextSeq = end
  }

  #findNearest(from: number, isBackward: boolean): number | null {
    const index = isBackward ? this.#hits.lowerBound(from + 1) - 1 : this.#hits.lowerBound(from)
    return index >= 0 && index < this.#hits.length ? this.#hits.at(index) : null
  }

  #dropEvicted(): void {
    this.#hits.dropBelow(this.#store.firstSeq)
    this.#nextSeq = Math.max(this.#nextSeq, this.#store.firstSeq)
  }
}
