import { startTransition } from 'react'
import { shortcutKey } from '#renderer/platform/keys/keyEvents.ts'
import { getKeyCommand } from '#renderer/platform/keys/keymap.ts'
import type { LogEntry } from '#shared/ipc/index.ts'
import type { LogFeed } from '../feed/LogFeed.ts'
import {
  getNavigationTarget,
  getSelectedRange,
  type LineCursor,
  type LineRef,
  shiftCursor,
} from './cursor.ts'
import { type FollowEvent, type FollowMode, getNextMode } from './follow.ts'
import type { GridElements, GridMetrics } from './GridMetrics.ts'
import { type Highlights, LinePainter, type PaintOptions } from './LinePainter.ts'
import { type FrameUpdate, LineWindow } from './LineWindow.ts'
import { alignBottom, fromScrollTop, moveBy, type Position, revealLine, startPosition } from './position.ts'
import { getRangeFrom, getWindowAround, getWindowAtEnd } from './range.ts'
import { formatClockTime } from './times.ts'

/** The active line and the number of selected lines. */
export interface CursorState {
  readonly entry: LogEntry | undefined
  readonly selectedCount: number
}

export interface LogGridProps extends PaintOptions {
  readonly feed: LogFeed
  readonly onCursorChange: (cursor: CursorState) => void
  readonly onModeChange: (mode: FollowMode) => void
  /** Called when the grid becomes empty or non-empty. */
  readonly onEmptyChange: (isEmpty: boolean) => void
}

const timeRefreshMs = 1000
/** Browsers round scroll offsets, so smaller differences are ignored. */
const scrollTolerancePx = 1.5
/** Lines scrolled per wheel step when the delta is reported in lines. */
const linesPerWheelStep = 3
/** The maximum number of lines that the main process returns for one copy request. */
const maxCopiedLines = 100_000

/**
 * A virtualized log grid that renders at most once per frame. It follows the end of the log until the user
 * scrolls away. The main process then stops advancing the range of lines it sends, so that visible lines do
 * not move.
 */
export class LogGrid {
  readonly #elements: GridElements
  readonly #lines: LineWindow
  readonly #painter: LinePainter
  readonly #metrics: GridMetrics
  readonly #timeRefreshTimer: ReturnType<typeof setInterval>
  #props: LogGridProps
  #unsubscribe: () => void = () => undefined
  #generation = 0
  #mode: FollowMode = 'following'
  #position: Position = startPosition
  #cursor: LineCursor | null = null
  #currentMatch: LineRef | null = null
  #clearMarker: Highlights['cleared'] = null
  #isEmpty = true
  #lastCursorState: CursorState = { entry: undefined, selectedCount: 0 }

  constructor(elements: GridElements, props: LogGridProps) {
    this.#elements = elements
    this.#props = props
    this.#lines = new LineWindow(props.feed)
    this.#painter = new LinePainter(elements, this.#lines, props, () => this.#onResize())
    this.#metrics = this.#painter.metrics
    elements.scroller.addEventListener('scroll', this.#onScroll, { passive: true })
    elements.scroller.addEventListener('wheel', this.#onWheel, { passive: false })
    this.#timeRefreshTimer = setInterval(() => this.#painter.refreshTimes(), timeRefreshMs)
    this.#subscribe()
  }

  dispose(): void {
    const { scroller } = this.#elements
    scroller.removeEventListener('scroll', this.#onScroll)
    scroller.removeEventListener('wheel', this.#onWheel)
    clearInterval(this.#timeRefreshTimer)
    this.#unsubscribe()
    this.#painter.dispose()
    this.#lines.releaseAnchor()
  }

  update(props: LogGridProps): void {
    const previous = this.#props
    this.#props = props
    if (props.feed !== previous.feed) {
      this.#subscribe()
      this.#reset()
    }
    if (hasSameOptions(previous, props)) return
    this.#painter.setOptions(props)
    this.#paint()
  }

  /** Returns true if the key was handled. */
  handleKey(event: KeyboardEvent): boolean {
    const { shiftKey } = event
    const command = getKeyCommand(event)
    if (command === '') return !event.altKey && shortcutKey(event) === 'a' && this.#selectAll()
    if (command === ' ') return this.togglePause()
    if (command === 'Escape') return this.#clearSelection()
    if (command === 'lastRow' || (command === 'End' && !shiftKey)) return this.scrollToEnd()
    const target = getNavigationTarget(
      command,
      this.#getNavigationOrigin(),
      this.#pageSize,
      this.#lines.total,
    )
    return target !== null && this.#moveTo(target, shiftKey)
  }

  handleClick(element: Element, isExtending: boolean): void {
    const line = this.#painter.findContaining(element)
    const entry = line?.entry
    if (line === undefined || entry === undefined) return
    this.stopFollowing()
    this.#setCursor({ index: line.index, seq: entry.seq }, isExtending)
    this.#paint()
  }

  /** Returns the entry and column that contain an element. */
  lineAt(element: Element): { readonly entry: LogEntry; readonly column: string | null } | null {
    const line = this.#painter.findContaining(element)
    if (line?.entry === undefined) return null
    const index = line.columnOf(element)
    return { entry: line.entry, column: index === null ? null : (this.#props.columns[index] ?? null) }
  }

  /** The active line and its bounding box. */
  get activeLine(): { readonly entry: LogEntry; readonly box: DOMRect } | null {
    const line = this.#cursor === null ? undefined : this.#painter.at(this.#cursor.activeLine.index)
    return line?.entry === undefined ? null : { entry: line.entry, box: line.element.getBoundingClientRect() }
  }

  /** The selected range, or null if nothing is selected. */
  get selection(): { readonly start: number; readonly count: number } | null {
    if (this.#cursor === null) return null
    const { first, last } = getSelectedRange(this.#cursor)
    return { start: first, count: Math.min(maxCopiedLines, last - first + 1) }
  }

  /** The text of the selected lines if the main process has evicted them. Otherwise null. */
  get evictedText(): string | null {
    const { selection } = this
    if (!this.#lines.isDetached || selection === null) return null
    const entries = this.#lines.frame?.entries.slice(selection.start, selection.start + selection.count)
    return entries?.map(({ text }) => text).join('\n') ?? null
  }

  stopFollowing(): void {
    this.#transition('scrollUp')
  }

  focus(): void {
    this.#elements.scroller.focus()
  }

  scrollToStart(): void {
    this.#moveTo(0, false)
  }

  scrollToEnd(): true {
    return this.#transition('toEnd')
  }

  togglePause(): true {
    return this.#transition('togglePause')
  }

  /** Scrolls existing lines out of view, so that only new lines are visible. */
  clear(): void {
    const last = this.#props.feed.latest?.frame.entries.at(-1) ?? this.#lines.frame?.entries.at(-1)
    this.#clearMarker =
      last === undefined ? null : { seq: last.seq, time: formatClockTime(new Date()).slice(0, 8) }
    this.#transition('toEnd')
    this.#paint()
  }

  /** Jumps to the next search match. Returns false if there is none in that direction. */
  async find(isBackward: boolean): Promise<boolean> {
    const { feed } = this.#props
    this.stopFollowing()
    await this.#lines.waitForSync()
    const start = this.#getSearchStart(isBackward)
    const index = start < 0 ? null : await feed.find(start, isBackward)
    if (index === null || this.#props.feed !== feed) return false
    this.#currentMatch = { index, seq: this.#lines.entry(index)?.seq ?? -1 }
    this.#setCursor(this.#currentMatch, false)
    this.#scrollIntoView(index)
    return true
  }

  #getSearchStart(isBackward: boolean): number {
    // The visible lines were evicted from the buffer, so every searchable line comes after them.
    if (this.#lines.isDetached) return isBackward ? -1 : 0
    const from = this.#currentMatch?.index ?? this.#cursor?.activeLine.index
    if (from !== undefined) return from + (isBackward ? -1 : 1)
    const { viewportHeight, rowHeight } = this.#metrics
    const { index } = this.#position
    return isBackward
      ? Math.min(this.#lines.total - 1, index + Math.floor(viewportHeight / rowHeight))
      : index
  }

  get #pageSize(): number {
    return Math.max(1, Math.floor(this.#metrics.viewportHeight / this.#metrics.rowHeight) - 1)
  }

  /** Returns the index that keyboard navigation starts from. */
  #getNavigationOrigin(): number {
    if (this.#cursor !== null) return this.#cursor.activeLine.index
    return this.#mode === 'following' ? this.#lines.total : this.#position.index - 1
  }

  #subscribe(): void {
    const { feed } = this.#props
    this.#unsubscribe()
    this.#generation = feed.generation
    this.#unsubscribe = feed.subscribe(() => this.#onFeedUpdate())
  }

  #reset(): void {
    this.#generation = this.#props.feed.generation
    this.#lines.reset(this.#props.feed)
    this.#painter.reset()
    this.#clearMarker = null
    this.#position = startPosition
    this.#resetCursor()
    if (this.#mode !== 'following') this.#setMode('following')
    this.#requestEnd()
    this.#onFeedUpdate()
  }

  #onFeedUpdate(): void {
    const { feed } = this.#props
    const latest = feed.latest
    if (feed.generation !== this.#generation) this.#reset()
    else if (latest === null) this.#paint()
    else if (this.#mode === 'following') {
      // A frame for an earlier request may lack the last lines. Skip it, or blank rows would flash.
      const { start, entries, total } = latest.frame
      if (start + entries.length >= total) this.#applyUpdate(this.#lines.replace(latest.frame))
    } else if (!latest.isStale) {
      const update = this.#lines.applyAnchored(latest.frame, this.#position.index)
      if (update !== null) this.#applyUpdate(update)
    }
  }

  #applyUpdate({ shift, hasFilterChanged }: FrameUpdate): void {
    if (hasFilterChanged) this.#cursor = null
    if (hasFilterChanged || this.#lines.frame?.matchCount == null) this.#currentMatch = null
    if (shift !== 0) {
      this.#position = { ...this.#position, index: Math.max(0, this.#position.index + shift) }
      if (this.#cursor !== null) this.#cursor = shiftCursor(this.#cursor, shift)
      if (this.#currentMatch !== null)
        this.#currentMatch = { ...this.#currentMatch, index: this.#currentMatch.index + shift }
    }
    this.#paint()
  }

  /** Always returns true, so that `handleKey` can report the key as handled. */
  #transition(event: FollowEvent): true {
    const next = getNextMode(this.#mode, event)
    if (next === this.#mode) return true
    const wasPaused = this.#mode !== 'following'
    this.#setMode(next)
    if (next === 'following') {
      this.#resetCursor()
      this.#lines.releaseAnchor()
      this.#requestEnd()
      this.#onFeedUpdate()
    } else if (!wasPaused) this.#pauseWindow()
    return true
  }

  #setMode(mode: FollowMode): void {
    this.#mode = mode
    this.#props.onModeChange(mode)
  }

  #requestEnd(): void {
    const window = getWindowAtEnd(this.#metrics.viewportHeight, this.#props.lineHeight)
    this.#props.feed.updateView({ window, isPaused: false })
  }

  #pauseWindow(): void {
    const { feed } = this.#props
    const { viewportHeight, rowHeight } = this.#metrics
    const { index } = this.#position
    const { total } = this.#lines
    this.#lines.anchorAt(index)
    const range = getRangeFrom(index, viewportHeight, rowHeight, total)
    feed.updateView({ window: getWindowAround(feed.view.window, range, total), isPaused: true })
  }

  readonly #onScroll = (): void => {
    const top = this.#elements.scroller.scrollTop
    const delta = top - this.#metrics.scrollTop
    if (Math.abs(delta) < scrollTolerancePx) return
    const { viewportHeight, rowHeight, maxScrollTop } = this.#metrics
    const { total } = this.#lines
    this.#metrics.scrollTop = top
    if (this.#mode === 'following' && delta > 0) return
    const isAtEnd = top >= maxScrollTop - scrollTolerancePx
    this.#position = isAtEnd
      ? alignBottom(Math.max(0, total - 1), viewportHeight, this.#painter.heightAt)
      : fromScrollTop(top, rowHeight, total, this.#painter.heightAt)
    this.stopFollowing()
    if (isAtEnd && delta > 0) this.#transition('reachedEnd')
    this.#paint()
  }

  /** Wrapped lines vary in height, so apply the wheel's pixel delta manually. */
  readonly #onWheel = (event: WheelEvent): void => {
    const { deltaY, deltaMode, ctrlKey } = event
    if (ctrlKey || deltaY === 0) return
    if (this.#props.isWrapped) {
      event.preventDefault()
      const isLineDelta = deltaMode === WheelEvent.DOM_DELTA_LINE
      this.#scrollBy(isLineDelta ? deltaY * this.#props.lineHeight * linesPerWheelStep : deltaY)
    } else if (deltaY < 0 && this.#metrics.scrollTop > 0) this.stopFollowing()
  }

  #scrollBy(pixels: number): void {
    if (this.#mode === 'following' && pixels > 0) return
    this.stopFollowing()
    const { heightAt } = this.#painter
    const { total } = this.#lines
    const target = moveBy(this.#position, pixels, total, heightAt)
    const last = alignBottom(Math.max(0, total - 1), this.#metrics.viewportHeight, heightAt)
    const isAtEnd = target.index > last.index || (target.index === last.index && target.offset >= last.offset)
    this.#position = isAtEnd ? last : target
    if (isAtEnd && pixels > 0) this.#transition('reachedEnd')
    this.#paint()
  }

  #onResize(): void {
    if (this.#mode === 'following') this.#requestEnd()
    this.#paint()
  }

  #selectAll(): boolean {
    const { total } = this.#lines
    if (total === 0) return false
    this.stopFollowing()
    const seq = -1 // The first and last lines may not be loaded.
    this.#cursor = { anchor: { index: 0, seq }, activeLine: { index: total - 1, seq } }
    this.#paint()
    return true
  }

  #setCursor(activeLine: LineRef, isExtending: boolean): void {
    this.#cursor = { activeLine, anchor: isExtending ? (this.#cursor?.anchor ?? activeLine) : activeLine }
  }

  #clearSelection(): boolean {
    if (this.#cursor === null) return false
    this.#resetCursor()
    this.#paint()
    return true
  }

  #resetCursor(): void {
    this.#cursor = null
    this.#currentMatch = null
  }

  #moveTo(target: number, isExtending: boolean): true {
    const { total } = this.#lines
    // Moving down while already at the end should not stop following.
    const isPastEnd = this.#mode === 'following' && this.#cursor === null && target >= total
    if (total === 0 || isPastEnd) return true
    const index = Math.max(0, Math.min(total - 1, target))
    this.stopFollowing()
    this.#setCursor({ index, seq: this.#lines.entry(index)?.seq ?? -1 }, isExtending)
    this.#currentMatch = null
    this.#scrollIntoView(index)
    return true
  }

  #scrollIntoView(index: number): void {
    const { total } = this.#lines
    const isOffscreen = this.#painter.at(index) === undefined
    const jumpPosition = { index: Math.max(0, index - Math.floor(this.#pageSize / 3)), offset: 0 }
    const origin = isOffscreen && index > 0 && index < total - 1 ? jumpPosition : this.#position
    this.#position = revealLine(origin, index, this.#metrics.viewportHeight, this.#painter.heightAt)
    this.#paint()
  }

  #paint(): void {
    if (this.#metrics.viewportHeight === 0) return
    const highlights: Highlights = {
      activeLine: this.#cursor?.activeLine.index,
      selected: this.#cursor === null ? null : getSelectedRange(this.#cursor),
      currentMatch: this.#currentMatch?.index,
      cleared: this.#clearMarker,
    }
    if (this.#mode === 'following') this.#position = this.#painter.paintEnd(highlights)
    else {
      const { position, range } = this.#painter.paintFrom(this.#position, highlights)
      this.#position = position
      this.#lines.requestAround(range)
    }
    this.#updateAria()
    this.#notify()
  }

  #updateAria(): void {
    const { scroller, id } = this.#elements
    const active = this.#cursor?.activeLine.index
    const isPainted = active !== undefined && this.#painter.at(active) !== undefined
    setAttribute(scroller, 'aria-activedescendant', isPainted ? `${id}${active}` : null)
    // While following, the row count changes constantly, so report it as unknown.
    setAttribute(scroller, 'aria-rowcount', this.#mode === 'following' ? '-1' : String(this.#lines.total))
  }

  #notify(): void {
    const isEmpty = this.#lines.total === 0
    if (isEmpty !== this.#isEmpty) {
      this.#isEmpty = isEmpty
      this.#props.onEmptyChange(isEmpty)
    }
    const index = this.#cursor?.activeLine.index
    const entry = index === undefined ? undefined : this.#lines.entry(index)
    const selectedCount = this.selection?.count ?? 0
    if (
      entry?.seq === this.#lastCursorState.entry?.seq &&
      selectedCount === this.#lastCursorState.selectedCount
    )
      return
    const cursorState = { entry, selectedCount }
    this.#lastCursorState = cursorState
    startTransition(() => this.#props.onCursorChange(cursorState))
  }
}

function setAttribute(element: HTMLElement, name: string, value: string | null): void {
  if (element.getAttribute(name) === value) return
  if (value === null) element.removeAttribute(name)
  else element.setAttribute(name, value)
}

function hasSameOptions(a: PaintOptions, b: PaintOptions): boolean {
  return (
    a.timeFormat === b.timeFormat &&
    a.isWrapped === b.isWrapped &&
    a.columns === b.columns &&
    a.sourceTags === b.sourceTags &&
    a.showSources === b.showSources &&
    a.findMatches === b.findMatches &&
    a.lineHeight === b.lineHeight
  )
}
