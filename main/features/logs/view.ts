import type { Slicer } from '#main/cluster/watch/index.ts'
import { type LogLevelName, type LogView, logLevels, type PodLogFrame } from '#shared/ipc/index.ts'
import { compileFilter, compileSearch } from '#shared/logs/filter.ts'
import { EntryRenderer } from './entries.ts'
import { SearchHits } from './hits.ts'
import type { LineStore } from './lineStore.ts'
import { createSelection, type Selection } from './selection.ts'

export type ViewFrame = Pick<
  PodLogFrame,
  'start' | 'entries' | 'total' | 'pending' | 'hitCount' | 'pausedLines'
>

/** A window onto the filtered lines of a store. While paused, it excludes new lines. */
export class LinesView {
  readonly #store: LineStore
  readonly #slicer: Slicer
  readonly #onChange: () => void
  readonly #renderer: EntryRenderer
  #view: LogView
  #selection: Selection
  #hits: SearchHits | null = null
  /** Window offset, including evicted entries, so that eviction does not scroll the view. */
  #start = 0
  #isFrameScheduled = false
  #isClosed = false
  /** While paused: the first hidden sequence number and the total line count at that time. */
  #pausedAt: { readonly seq: number; readonly lines: number } | null = null

  /** @throws AppError `invalid` for an invalid pattern */
  constructor(store: LineStore, view: LogView, slicer: Slicer, onChange: () => void) {
    this.#store = store
    this.#slicer = slicer
    this.#onChange = onChange
    this.#renderer = new EntryRenderer(store)
    this.#view = view
    this.#selection = createSelection(store, compileFilter(view.filter), slicer, () =>
      this.#handleSelectionChange(),
    )
    this.#restartSearch(view)
    this.#updateWindow(view)
  }

  /** @throws AppError `invalid` for an invalid pattern, leaving the view unchanged */
  update(view: LogView): void {
    const previous = this.#view
    const filter = compileFilter(view.filter)
    const isMatch = compileSearch(view.search)
    const isFilterChanged = JSON.stringify(view.filter) !== JSON.stringify(previous.filter)
    this.#view = view
    if (isFilterChanged) {
      this.#selection.close()
      this.#selection = createSelection(this.#store, filter, this.#slicer, () =>
        this.#handleSelectionChange(),
      )
    }
    if (isFilterChanged || JSON.stringify(view.search) !== JSON.stringify(previous.search))
      this.#restartSearch(view, isMatch)
    this.#updateWindow(view)
  }

  /** Processes lines added to the store. */
  advance(): void {
    this.#selection.advance()
    this.#hits?.advance()
  }

  render(): ViewFrame {
    const total = this.#total
    const { count } = this.#view.window
    const requestedStart =
      this.#view.window.start === 'end' ? total : this.#start - this.#selection.evictedCount
    const start = Math.max(0, Math.min(requestedStart, total - count))
    this.#renderer.beginFrame()
    const hits = this.#hits
    const isMatch = hits === null ? null : (seq: number, visibleText: string) => hits.has(seq, visibleText)
    const entries = Array.from({ length: Math.min(count, total - start) }, (_, index) =>
      this.#renderer.render(this.#selection.at(start + index), {
        isContext: this.#selection.isContext(start + index),
        isMatch,
      }),
    )
    if (!this.#renderer.isComplete) void this.#scheduleFrame()
    const pending = Math.min(this.#visibleEnd, this.#store.endSeq) - this.#selection.position
    return {
      start,
      entries,
      total,
      ...(pending > 0 ? { pending } : {}),
      hitCount: hits === null ? null : hits.countBelow(this.#visibleEnd),
      pausedLines: this.#pausedAt === null ? 0 : this.#store.totalLines - this.#pausedAt.lines,
    }
  }

  /** Returns the sequence numbers for a range of filtered rows. */
  seqsInRange(start: number, count: number): readonly number[] {
    const length = Math.max(0, Math.min(count, this.#total - start))
    return Array.from({ length }, (_, index) => this.#selection.at(start + index))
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
    const seq = await this.#hits.find(this.#selection.at(startIndex), this.#visibleEnd, isBackward, signal)
    if (seq === null) return null
    const index = this.#selection.lowerBound(seq)
    return index < this.#total ? index : null
  }

  close(): void {
    this.#isClosed = true
    this.#selection.close()
    this.#hits?.close()
  }

  /** The first sequence number hidden by pausing. */
  get #visibleEnd(): number {
    return this.#pausedAt?.seq ?? Number.POSITIVE_INFINITY
  }

  get #total(): number {
    const { length } = this.#selection
    return this.#pausedAt === null ? length : Math.min(length, this.#selection.lowerBound(this.#pausedAt.seq))
  }

  /** Requests another frame to finish deferred parsing. */
  async #scheduleFrame(): Promise<void> {
    if (this.#isFrameScheduled) return
    this.#isFrameScheduled = true
    await this.#slicer.pause()
    this.#isFrameScheduled = false
    if (!this.#isClosed) this.#onChange()
  }

  #handleSelectionChange(): void {
    this.#hits?.advance()
    this.#onChange()
  }

  #restartSearch(view: LogView, isMatch = compileSearch(view.search)): void {
    this.#hits?.close()
    this.#hits =
      isMatch === null
        ? null
        : new SearchHits(this.#store, this.#selection, isMatch, this.#slicer, () => this.#onChange())
  }

  #updateWindow({ window, isPaused }: LogView): void {
    if (window.start !== 'end') this.#start = window.start + this.#selection.evictedCount
    if (!isPaused) this.#pausedAt = null
    else this.#pausedAt ??= { seq: this.#store.endSeq, lines: this.#store.totalLines }
  }
}

export function levelCounts(store: LineStore): PodLogFrame['levels'] {
  const counts: Partial<Record<LogLevelName | 'none', number>> = {}
  for (const [index, name] of (['none', ...logLevels] as const).entries()) {
    const count = store.levelCounts[index] ?? 0
    if (count > 0) counts[name] = count
  }
  return counts
}
