import type { LogEntry, PodLogFrame } from '#shared/ipc/index.ts'
import { entryAt, type LogFeed } from '../feed/LogFeed.ts'
import { anywhere, type Bounds, locate } from './locate.ts'
import { type PlaceRange, windowAround } from './range.ts'

/** A line to locate again after the indexes have shifted. */
interface Sought {
  readonly number: number
  /** The line's index before the shift. */
  readonly place: number
  readonly bounds: Bounds
  /** The eviction count when `bounds` was computed. The bounds are invalid once it changes. */
  readonly dropped: number
}

/** How far the lines shifted, and whether the filter changed. */
export interface Taken {
  readonly shift: number
  readonly isOther: boolean
}

/**
 * Stores the rendered frame and keeps the visible lines anchored when old lines are evicted or the filter
 * changes. The lines stay visible even after the main process has evicted them.
 */
export class HeldLines {
  #feed: LogFeed
  #frame: PodLogFrame | null = null
  /** The frame's filter, serialized as JSON. */
  #filter = ''
  #sought: Sought | null = null
  #isStranded = false
  #settled: (() => void)[] = []

  constructor(feed: LogFeed) {
    this.#feed = feed
  }

  get frame(): PodLogFrame | null {
    return this.#frame
  }

  get total(): number {
    return this.#frame?.total ?? 0
  }

  /** True if the main process has evicted the rendered lines. */
  get isStranded(): boolean {
    return this.#isStranded
  }

  entry(place: number): LogEntry | undefined {
    return entryAt(this.#frame, place)
  }

  reset(feed: LogFeed): void {
    this.#feed = feed
    this.#frame = null
    this.#isStranded = false
    this.release()
  }

  /** Anchors the view to the line at an index. */
  hold(place: number): void {
    // The main process keeps streaming until it receives the new window, so the line may move.
    this.#sought = this.#seek(place)
  }

  /** Returns null if the line at the index is not loaded. */
  #seek(place: number): Sought | null {
    const number = this.entry(place)?.number
    const dropped = this.#frame?.dropped ?? 0
    return number === undefined ? null : { number, place, bounds: anywhere, dropped }
  }

  /** Clears the anchor. */
  release(): void {
    this.#sought = null
    const waiting = this.#settled
    this.#settled = []
    for (const resolve of waiting) resolve()
  }

  /** Resolves once the indexes are in sync with the main process. */
  settle(): Promise<void> {
    if (this.#sought === null) return Promise.resolve()
    return new Promise(resolve => this.#settled.push(resolve))
  }

  /** Accepts a frame without anchoring. */
  adopt(frame: PodLogFrame, shift = 0): Taken {
    const isOther = !this.#isSameFilter
    if (isOther) this.#filter = JSON.stringify(this.#feed.view.filter)
    this.#isStranded = false
    this.#frame = frame
    return { shift, isOther }
  }

  /** Accepts a frame, keeping the line at `index` in position. Returns null if another frame is needed. */
  take(frame: PodLogFrame, place: number): Taken | null {
    if (this.#isStranded && this.#isSameFilter) return null
    // The new filter is still running, so its partial results might not include the anchor yet.
    if (frame.pending !== undefined && !this.#isSameFilter) return null
    const sought = this.#sought ?? this.#seek(place)
    if (sought === null) return this.adopt(frame)
    const { dropped } = frame
    const found = locate(frame, sought.number, sought.dropped === dropped ? sought.bounds : anywhere)
    if (found.type === 'ask') {
      // This frame is for an earlier window. Wait for the pending one.
      if (this.#feed.isPending) return null
      this.#sought = { ...sought, bounds: found.bounds, dropped }
      this.#feed.show({ window: { start: found.start, count: this.#feed.view.window.count } })
      return null
    }
    this.release()
    return this.#isGone(frame, sought.number) ? this.#strand() : this.adopt(frame, found.place - sought.place)
  }

  /** Requests the visible range plus a margin. */
  askAround(range: PlaceRange): void {
    if (this.#sought !== null || this.#isStranded || this.#frame === null || this.total === 0) return
    const { window } = this.#feed.view
    const current = this.#feed.isPending ? window : { start: this.#frame.start, count: window.count }
    const next = windowAround(current, range, this.total)
    if (next !== current) this.#feed.show({ window: next })
  }

  get #isSameFilter(): boolean {
    return JSON.stringify(this.#feed.view.filter) === this.#filter
  }

  /** Returns whether a line was evicted rather than filtered out. */
  #isGone({ start, entries, dropped }: PodLogFrame, number: number): boolean {
    const first = entries[0]?.number ?? Number.MAX_SAFE_INTEGER
    return start === 0 && first > number && dropped > (this.#frame?.dropped ?? 0) && this.#isSameFilter
  }

  /** Keeps showing the current lines after they have been evicted. */
  #strand(): Taken | null {
    if (this.#frame === null) return null
    const { start, entries } = this.#frame
    this.#isStranded = true
    this.#frame = { ...this.#frame, start: 0, total: entries.length }
    return { shift: -start, isOther: false }
  }
}
