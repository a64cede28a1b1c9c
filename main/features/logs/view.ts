import type { TimeSlicer } from '#main/cluster/watch/index.ts'
import { type LogLevelName, type LogViewParams, logLevels, type PodLogFrame } from '#shared/ipc/index.ts'
import { compileFilter, compileSearch } from '#shared/logs/filter.ts'
import { EntryRenderer } from './entries.ts'
import { SearchHits } from './hits.ts'
import type { LineStore } from './lineStore.ts'
import { type FilteredLines, filterLines } from './selection.ts'

export type ViewFrame = Pick<
  PodLogFrame,
  'start' | 'entries' | 'total' | 'unscannedCount' | 'matchCount' | 'pausedLines'
>

/** A window onto the filtered lines of a store. While paused, it excludes new lines. */
export class LinesView {
  readonly #store: LineStore
  readonly #slicer: TimeSlicer
  readonly #onChange: () => void
  readonly #renderer: EntryRenderer
  #params: LogViewParams
  #filtered: FilteredLines
  #hits: SearchHits | null = null
  /** Window offset, including evicted entries, so that eviction does not scroll the view. */
  #start = 0
  #isFrameScheduled = false
  #isClosed = false
  /** While paused: the first hidden sequence number and the total line count at that time. */
  #pausedAt: { readonly seq: number; readonly lineCount: number } | null = null

  /** @throws AppError `invalid` for an invalid pattern */
  constructor(store: LineStore, params: LogViewParams, slicer: TimeSlicer, onChange: () => void) {
    this.#store = store
    this.#slicer = slicer
    this.#onChange = onChange
    this.#renderer = new EntryRenderer(store)
    this.#params = params
    const filter = compileFilter(params.filter)
    this.#filtered = filterLines(store, filter, slicer, () => this.#handleFilterProgress())
    this.#restartSearch(params)
    this.#updateWindow(params)
  }

  /** @throws AppError `invalid` for an invalid pattern, leaving the view unchanged */
  update(params: LogViewParams): void {
    const previous = this.#params
    const filter = compileFilter(params.filter)
    const isMatch = compileSearch(params.search)
    const isFilterChanged = JSON.stringify(params.filter) !== JSON.stringify(previous.filter)
    this.#params = params
    if (isFilterChanged) {
      this.#filtered.close()
      this.#filtered = filterLines(this.#store, filter, this.#slicer, () => this.#handleFilterProgress())
    }
    if (isFilterChanged || JSON.stringify(params.search) !== JSON.stringify(previous.search))
      this.#restartSearch(params, isMatch)
    this.#updateWindow(params)
  }

  /** Processes lines added to the store. */
  advance(): void {
    this.#filtered.advance()
    this.#hits?.advance()
  }

  render(): ViewFrame {
    const total = this.#total
    const { count } = this.#params.window
    const requestedStart =
      this.#params.window.start === 'end' ? total : this.#start - this.#filtered.evictedCount
    const start = Math.max(0, Math.min(requestedStart, total - count))
    this.#renderer.beginFrame()
    const hits = this.#hits
    const isMatch = hits === null ? null : (seq: number, visibleText: string) => hits.has(seq, visibleText)
    const entries = Array.from({ length: Math.min(count, total - start) }, (_, index) =>
      this.#renderer.render(this.#filtered.at(start + index), {
        isContext: this.#filtered.isContext(start + index),
        isMatch,
      }),
    )
    if (!this.#renderer.isComplete) void this.#scheduleFrame()
    const unscannedCount = Math.min(this.#visibleEnd, this.#store.endSeq) - this.#filtered.position
    return {
      start,
      entries,
      total,
      ...(unscannedCount > 0 ? { unscannedCount } : {}),
      matchCount: hits === null ? null : hits.countBelow(this.#visibleEnd),
      pausedLines: this.#pausedAt === null ? 0 : this.#store.totalLines - this.#pausedAt.lineCount,
    }
  }

  /** Returns the sequence numbers for a range of filtered rows. */
  seqsInRange(start: number, count: number): readonly number[] {
    const length = Math.max(0, Math.min(count, this.#total - start))
    return Array.from({ length }, (_, index) => this.#filtered.at(start + index))
  }

  /** Returns the sequence numbers of all filtered rows. */
  allSeqs(): readonly number[] {
    return this.seqsInRange(0, this.#total)
  }

  /** Returns the row of the nearest search match. A negative `from` starts at the first or last row. */
  async find(from: number, isBackward: boolean, signal: AbortSignal): Promise<number | null> {
    const total = this.#total
    if (this.#hits === null || total === 0 || from >= total) return null
    const startIndex = from >= 0 ? from : isBackward ? total - 1 : 0
    const seq = await this.#hits.find(this.#filtered.at(startIndex), this.#visibleEnd, isBackward, signal)
    if (seq === null) return null
    const index = this.#filtered.lowerBound(seq)
    return index < this.#total ? index : null
  }

  close(): void {
    this.#isClosed = true
    this.#filtered.close()
    this.#hits?.close()
  }

  /** The first sequence number hidden by pausing. */
  get #visibleEnd(): number {
    return this.#pausedAt?.seq ?? Number.POSITIVE_INFINITY
  }

  get #total(): number {
    const { length } = this.#filtered
    return this.#pausedAt === null ? length : Math.min(length, this.#filtered.lowerBound(this.#pausedAt.seq))
  }

  /** Requests another frame to finish deferred parsing. */
  async #scheduleFrame(): Promise<void> {
    if (this.#isFrameScheduled) return
    this.#isFrameScheduled = true
    await this.#slicer.pause()
    this.#isFrameScheduled = false
    if (!this.#isClosed) this.#onChange()
  }

  #handleFilterProgress(): void {
    this.#hits?.advance()
    this.#onChange()
  }

  #restartSearch(params: LogViewParams, isMatch = compileSearch(params.search)): void {
    this.#hits?.close()
    this.#hits =
      isMatch && new SearchHits(this.#store, this.#filtered, isMatch, this.#slicer, () => this.#onChange())
  }

  #updateWindow({ window, isPaused }: LogViewParams): void {
    if (window.start !== 'end') this.#start = window.start + this.#filtered.evictedCount
    if (!isPaused) this.#pausedAt = null
    else this.#pausedAt ??= { seq: this.#store.endSeq, lineCount: this.#store.totalLines }
  }
}

export function getLevelCounts(store: LineStore): PodLogFrame['levelCounts'] {
  const counts: Partial<Record<LogLevelName | 'none', number>> = {}
  for (const [index, name] of (['none', ...logLevels] as const).entries()) {
    const count = store.levelCounts[index] ?? 0
    if (count > 0) counts[name] = count
  }
  return counts
}
