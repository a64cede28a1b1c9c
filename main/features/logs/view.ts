import type { Slicer } from '#main/cluster/watch/index.ts'
import { type LogLevelName, type LogView, logLevels, type PodLogFrame } from '#shared/ipc/index.ts'
import { compileFilter, compileSearch } from '#shared/logs/filter.ts'
import { EntryMaker } from './entries.ts'
import { Hits } from './hits.ts'
import type { LineStore } from './lineStore.ts'
import { type Selection, select } from './selection.ts'

export type ViewPart = Pick<PodLogFrame, 'start' | 'entries' | 'total' | 'pending' | 'hits' | 'behind'>

/** A window onto the filtered lines of a store. Pausing freezes its end. */
export class LinesView {
  readonly #store: LineStore
  readonly #slicer: Slicer
  readonly #changed: () => void
  readonly #maker: EntryMaker
  #view: LogView
  #selection: Selection
  #hits: Hits | null = null
  /** Window offset, including evicted entries, so that eviction does not scroll the view. */
  #start = 0
  #isGoingOn = false
  #isClosed = false
  /** While paused: the first hidden entry number and the total line count at that time. */
  #pausedAt: { readonly number: number; readonly lines: number } | null = null

  /** @throws AppError `invalid` for an invalid pattern */
  constructor(store: LineStore, view: LogView, slicer: Slicer, changed: () => void) {
    this.#store = store
    this.#slicer = slicer
    this.#changed = changed
    this.#maker = new EntryMaker(store)
    this.#view = view
    this.#selection = select(store, compileFilter(view.filter), slicer, () => this.#found())
    this.#search(view)
    this.#place(view)
  }

  /** @throws AppError `invalid` for an invalid pattern, leaving the view unchanged */
  update(view: LogView): void {
    const before = this.#view
    const filter = compileFilter(view.filter)
    const meets = compileSearch(view.search)
    const isOther = JSON.stringify(view.filter) !== JSON.stringify(before.filter)
    this.#view = view
    if (isOther) {
      this.#selection.close()
      this.#selection = select(this.#store, filter, this.#slicer, () => this.#found())
    }
    if (isOther || JSON.stringify(view.search) !== JSON.stringify(before.search)) this.#search(view, meets)
    this.#place(view)
  }

  /** Processes lines added to the store. */
  advance(): void {
    this.#selection.advance()
    this.#hits?.advance()
  }

  part(): ViewPart {
    const total = this.#total
    const { count } = this.#view.window
    const asked = this.#view.window.start === 'end' ? total : this.#start - this.#selection.gone
    const start = Math.max(0, Math.min(asked, total - count))
    this.#maker.begin()
    const hits = this.#hits
    const meets = hits === null ? null : (number: number, shown: string) => hits.has(number, shown)
    const entries = Array.from({ length: Math.min(count, total - start) }, (_, index) =>
      this.#maker.entry(this.#selection.at(start + index), {
        isContext: this.#selection.isContext(start + index),
        meets,
      }),
    )
    if (!this.#maker.isWhole) void this.#goOn()
    const pending = Math.min(this.#below, this.#store.end) - this.#selection.position
    return {
      start,
      entries,
      total,
      ...(pending > 0 ? { pending } : {}),
      hits: hits === null ? null : hits.countBelow(this.#below),
      behind: this.#pausedAt === null ? 0 : this.#store.taken - this.#pausedAt.lines,
    }
  }

  /** Returns the entry numbers for a range of filtered rows. */
  stretch(start: number, count: number): readonly number[] {
    const length = Math.max(0, Math.min(count, this.#total - start))
    return Array.from({ length }, (_, index) => this.#selection.at(start + index))
  }

  /** Returns the entry numbers of all filtered rows. */
  all(): readonly number[] {
    return this.stretch(0, this.#total)
  }

  /** Implements `logs.find`. */
  async find(from: number, isBackward: boolean, signal: AbortSignal): Promise<number | null> {
    const total = this.#total
    if (this.#hits === null || total === 0 || from >= total) return null
    const place = from >= 0 ? from : isBackward ? total - 1 : 0
    const number = await this.#hits.find(this.#selection.at(place), this.#below, isBackward, signal)
    if (number === null) return null
    const found = this.#selection.placeOf(number)
    return found < this.#total ? found : null
  }

  close(): void {
    this.#isClosed = true
    this.#selection.close()
    this.#hits?.close()
  }

  /** The first entry number hidden by pausing. */
  get #below(): number {
    return this.#pausedAt?.number ?? Number.POSITIVE_INFINITY
  }

  get #total(): number {
    const { length } = this.#selection
    return this.#pausedAt === null ? length : Math.min(length, this.#selection.placeOf(this.#pausedAt.number))
  }

  /** Requests another frame to finish deferred parsing. */
  async #goOn(): Promise<void> {
    if (this.#isGoingOn) return
    this.#isGoingOn = true
    await this.#slicer.pause()
    this.#isGoingOn = false
    if (!this.#isClosed) this.#changed()
  }

  #found(): void {
    this.#hits?.advance()
    this.#changed()
  }

  #search(view: LogView, meets = compileSearch(view.search)): void {
    this.#hits?.close()
    this.#hits =
      meets === null
        ? null
        : new Hits(this.#store, this.#selection, meets, this.#slicer, () => this.#changed())
  }

  #place({ window, isPaused }: LogView): void {
    if (window.start !== 'end') this.#start = window.start + this.#selection.gone
    if (!isPaused) this.#pausedAt = null
    else this.#pausedAt ??= { number: this.#store.end, lines: this.#store.taken }
  }
}

export function levelCounts(store: LineStore): PodLogFrame['levels'] {
  const counts: Partial<Record<LogLevelName | 'none', number>> = {}
  for (const [index, name] of (['none', ...logLevels] as const).entries()) {
    const count = store.levels[index] ?? 0
    if (count > 0) counts[name] = count
  }
  return counts
}
