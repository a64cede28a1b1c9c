import type { LogEntry, PodLogFrame } from '#shared/ipc/index.ts'
import { entryAt, type LogFeed } from '../feed/LogFeed.ts'
import { initialBounds, locateLine, type SearchBounds } from './locateLine.ts'
import { getWindowAround, type IndexRange } from './range.ts'

/** A line to locate again after the indexes have shifted. */
interface Anchor {
  readonly seq: number
  /** The line's index before the shift. */
  readonly index: number
  readonly bounds: SearchBounds // The index range that can still contain the line.
  /** The eviction count when `bounds` was computed. The bounds are invalid once it changes. */
  readonly droppedCount: number
}

/** How far the lines shifted, and whether the filter changed. */
export interface FrameUpdate {
  readonly shift: number
  readonly hasFilterChanged: boolean
}

/**
 * Stores the rendered frame (the slice of the log sent by the main process) and keeps the visible lines in
 * position when old lines are evicted or the filter changes. The lines stay visible even after the main
 * process has evicted them.
 */
export class LineWindow {
  #feed: LogFeed
  #frame: PodLogFrame | null = null
  /** The frame's filter, serialized as JSON. */
  #filterJson = ''
  #anchor: Anchor | null = null
  #isDetached = false
  #syncResolvers: (() => void)[] = []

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
  get isDetached(): boolean {
    return this.#isDetached
  }

  entry(index: number): LogEntry | undefined {
    return entryAt(this.#frame, index)
  }

  reset(feed: LogFeed): void {
    this.#feed = feed
    this.#frame = null
    this.#isDetached = false
    this.releaseAnchor()
  }

  /** Anchors the view to the line at an index. */
  anchorAt(index: number): void {
    // The main process keeps streaming until it receives the new window, so the line may move.
    this.#anchor = this.#createAnchor(index)
  }

  /** Returns null if the line at the index is not loaded. */
  #createAnchor(index: number): Anchor | null {
    const seq = this.entry(index)?.seq
    const droppedCount = this.#frame?.droppedCount ?? 0
    return seq === undefined ? null : { seq, index, bounds: initialBounds, droppedCount }
  }

  releaseAnchor(): void {
    this.#anchor = null
    const resolvers = this.#syncResolvers
    this.#syncResolvers = []
    for (const resolve of resolvers) resolve()
  }

  /** Resolves once the indexes are in sync with the main process. */
  waitForSync(): Promise<void> {
    if (this.#anchor === null) return Promise.resolve()
    return new Promise(resolve => this.#syncResolvers.push(resolve))
  }

  /** Accepts a frame without anchoring. */
  replace(frame: PodLogFrame, shift = 0): FrameUpdate {
    const hasFilterChanged = !this.#isSameFilter
    if (hasFilterChanged) this.#filterJson = JSON.stringify(this.#feed.view.filter)
    this.#isDetached = false
    this.#frame = frame
    return { shift, hasFilterChanged }
  }

  /** Accepts a frame, keeping the line at `index` in position. Returns null if another frame is needed. */
  applyAnchored(frame: PodLogFrame, index: number): FrameUpdate | null {
    if (this.#isDetached && this.#isSameFilter) return null
    // The new filter is still running, so its partial results might not include the anchor yet.
    if (frame.unscannedCount !== undefined && !this.#isSameFilter) return null
    const anchor = this.#anchor ?? this.#createAnchor(index)
    if (anchor === null) return this.replace(frame)
    const { droppedCount } = frame
    const result = locateLine(
      frame,
      anchor.seq,
      anchor.droppedCount === droppedCount ? anchor.bounds : initialBounds,
    )
    if (result.type === 'request') {
      // This frame is for an earlier window. Wait for the pending one.
      if (this.#feed.isPending) return null
      this.#anchor = { ...anchor, bounds: result.bounds, droppedCount }
      this.#feed.updateView({ window: { start: result.start, count: this.#feed.view.window.count } })
      return null
    }
    this.releaseAnchor()
    return this.#isEvicted(frame, anchor.seq)
      ? this.#detach()
      : this.replace(frame, result.index - anchor.index)
  }

  /** Requests the visible range plus a margin. */
  requestAround(range: IndexRange): void {
    if (this.#anchor !== null || this.#isDetached || this.#frame === null || this.total === 0) return
    const { window } = this.#feed.view
    const current = this.#feed.isPending ? window : { start: this.#frame.start, count: window.count }
    const next = getWindowAround(current, range, this.total)
    if (next !== current) this.#feed.updateView({ window: next })
  }

  get #isSameFilter(): boolean {
    return JSON.stringify(this.#feed.view.filter) === this.#filterJson
  }

  /** Returns whether a line was evicted rather than filtered out. */
  #isEvicted({ start, entries, droppedCount }: PodLogFrame, seq: number): boolean {
    const firstSeq = entries[0]?.seq ?? Number.MAX_SAFE_INTEGER
    return (
      start === 0 && firstSeq > seq && droppedCount > (this.#frame?.droppedCount ?? 0) && this.#isSameFilter
    )
  }

  /** Keeps showing the current lines after they have been evicted. */
  #detach(): FrameUpdate | null {
    if (this.#frame === null) return null
    const { start, entries } = this.#frame
    this.#isDetached = true
    this.#frame = { ...this.#frame, start: 0, total: entries.length }
    return { shift: -start, hasFilterChanged: false }
  }
}
