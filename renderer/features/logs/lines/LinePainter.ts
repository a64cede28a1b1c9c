import type { LogEntry } from '#shared/ipc/index.ts'
import type { LineRenderOptions } from './cells.ts'
import { computeColumnWidths } from './columnWidths.ts'
import { type GridElements, GridMetrics } from './GridMetrics.ts'
import { LinePool } from './LinePool.ts'
import type { LineWindow } from './LineWindow.ts'
import type { LogRow } from './LogRow.ts'
import { alignBottom, fromScrollTop, type Position, toScrollTop } from './position.ts'
import { getRangeAtEnd, getRangeFrom, type IndexRange } from './range.ts'

/** Display options, plus the height of an unwrapped line in pixels. */
export interface PaintOptions extends LineRenderOptions {
  readonly lineHeight: number
}

/** The indexes of the lines to highlight. */
export interface Highlights {
  readonly activeLine: number | undefined
  readonly selected: { readonly first: number; readonly last: number } | null
  readonly currentMatch: number | undefined
  /** The last line before the view was cleared, and the time it was cleared. */
  readonly cleared: { readonly seq: number; readonly time: string } | null
}

/** Renders log lines into pooled DOM elements and keeps the scroll position in sync. */
export class LinePainter {
  readonly metrics: GridMetrics
  readonly #elements: GridElements
  readonly #pool: LinePool
  readonly #lines: LineWindow
  #options: PaintOptions
  #columnWidths: readonly number[] = []
  #maxLineLength = 0

  constructor(elements: GridElements, lines: LineWindow, options: PaintOptions, onResize: () => void) {
    this.#elements = elements
    this.#pool = new LinePool(elements.rows)
    this.#lines = lines
    this.#options = options
    this.metrics = new GridMetrics(elements, onResize)
    this.metrics.rowHeight = options.lineHeight
  }

  dispose(): void {
    this.metrics.dispose()
    this.#pool.clear()
  }

  /** Discards measurements when the lines are replaced. */
  reset(): void {
    this.#maxLineLength = 0
    this.#columnWidths = []
    this.metrics.rowHeight = this.#options.lineHeight
  }

  setOptions(options: PaintOptions): void {
    if (this.#options.columns !== options.columns) this.#columnWidths = []
    this.#options = options
    this.#pool.clear()
    this.metrics.rowHeight = options.lineHeight
  }

  at(lineIndex: number): LogRow | undefined {
    return this.#pool.at(lineIndex)
  }

  findContaining(element: Element): LogRow | undefined {
    return this.#pool.findContaining(element)
  }

  refreshTimes(): void {
    const now = Date.now()
    for (const line of this.#pool.lines) line.refreshTime(now)
  }

  /** Returns a line's height in pixels, or an estimate if it is not rendered. */
  readonly heightAt = (lineIndex: number): number => {
    const { isWrapped, lineHeight } = this.#options
    if (!isWrapped) return lineHeight
    return this.#pool.at(lineIndex)?.element.offsetHeight || this.metrics.rowHeight
  }

  /** Renders the end of the log and returns the position of the top edge. */
  paintEnd(highlights: Highlights): Position {
    const { viewportHeight } = this.metrics
    const { isWrapped, lineHeight } = this.#options
    const { total } = this.#lines
    const firstIndex = this.#getFirstIndex(highlights.cleared)
    const endRange = getRangeAtEnd(viewportHeight, lineHeight, total)
    const range = { first: Math.min(total, Math.max(endRange.first, firstIndex)), last: total }
    this.#draw(range, highlights)
    const count = range.last - range.first
    const height = isWrapped ? this.#elements.rows.offsetHeight : count * lineHeight
    const fitsViewport = range.first === firstIndex && height <= viewportHeight
    if (isWrapped && count > 0) this.metrics.updateRowHeight(height / count)
    const { rowHeight } = this.metrics
    const totalHeight = Math.max(
      total * rowHeight,
      firstIndex > 0 ? firstIndex * rowHeight + viewportHeight : 0,
      height,
    )
    const top = this.metrics.scroll(totalHeight, Math.max(0, totalHeight - viewportHeight))
    this.metrics.setRowsTop(fitsViewport ? (firstIndex > 0 ? top : 0) : top + viewportHeight - height)
    return fitsViewport
      ? { index: firstIndex, offset: 0 }
      : alignBottom(Math.max(0, total - 1), viewportHeight, this.heightAt)
  }

  /** Renders lines starting at a position. Returns the clamped position and the rendered range. */
  paintFrom(
    requested: Position,
    highlights: Highlights,
  ): { readonly position: Position; readonly range: IndexRange } {
    const { viewportHeight, rowHeight } = this.metrics
    const { total } = this.#lines
    const lineIndex = Math.max(0, Math.min(requested.index, total - 1))
    const position = lineIndex === requested.index ? requested : { index: lineIndex, offset: 0 }
    const range = getRangeFrom(lineIndex, viewportHeight, this.#options.lineHeight, total)
    this.#draw(range, highlights)
    if (this.#options.isWrapped) return { position: this.#alignWrapped(position, range), range }
    const totalHeight = total * rowHeight
    const top = Math.min(
      Math.max(0, totalHeight - viewportHeight),
      toScrollTop(position, rowHeight, this.heightAt),
    )
    this.metrics.scroll(totalHeight, top)
    this.metrics.setRowsTop(range.first * rowHeight)
    return { position: fromScrollTop(top, rowHeight, total, this.heightAt), range }
  }

  /** Wrapped lines vary in height, so anchor them at the top line and derive the scroll offset from it. */
  #alignWrapped(requested: Position, range: IndexRange): Position {
    const { viewportHeight, rowHeight } = this.metrics
    const { total } = this.#lines
    const height = this.#elements.rows.offsetHeight
    let position = requested
    let offsetTop = this.#getOffsetTop(position)
    if (range.last === total && height - offsetTop < viewportHeight) {
      position = alignBottom(Math.max(0, total - 1), viewportHeight, this.heightAt)
      offsetTop = this.#getOffsetTop(position)
    }
    const totalHeight = Math.max(total * rowHeight, height)
    const maxTop = Math.max(0, totalHeight - viewportHeight)
    const isAtEnd = range.last === total && height - offsetTop <= viewportHeight
    const top = isAtEnd ? maxTop : Math.min(maxTop, toScrollTop(position, rowHeight, this.heightAt))
    this.metrics.setRowsTop(this.metrics.scroll(totalHeight, top) - offsetTop)
    return position
  }

  #getOffsetTop({ index, offset }: Position): number {
    return (this.#pool.at(index)?.element.offsetTop ?? 0) + offset
  }

  /** Returns the index of the first line after the view was cleared. */
  #getFirstIndex(cleared: Highlights['cleared']): number {
    const { frame } = this.#lines
    if (cleared === null || frame === null) return 0
    const index = frame.entries.findIndex(({ seq }) => seq > cleared.seq)
    if (index === 0) return 0
    return index < 0 ? frame.total : frame.start + index
  }

  #draw(range: IndexRange, highlights: Highlights): void {
    this.#layOutColumns()
    this.#pool.setRange(range, this.#options)
    const now = Date.now()
    let previous: LogEntry | undefined = this.#lines.entry(range.first - 1)
    let maxLineLength = this.#maxLineLength
    for (const [index, line] of this.#pool.lines.entries()) {
      const lineIndex = range.first + index
      const entry = this.#lines.entry(lineIndex)
      line.show(lineIndex, entry, `${this.#elements.id}${lineIndex}`, now)
      maxLineLength = Math.max(maxLineLength, entry?.text.length ?? 0)
      applyHighlights(line, lineIndex, previous, highlights)
      previous = entry
    }
    if (maxLineLength === this.#maxLineLength) return
    this.#maxLineLength = maxLineLength
    this.metrics.setMaxLineLength(maxLineLength)
  }

  #layOutColumns(): void {
    const { columns } = this.#options
    const { frame } = this.#lines
    if (columns.length === 0 || frame === null) return
    const widths = computeColumnWidths(columns, frame.entries, this.#columnWidths)
    if (widths.every((width, index) => width === this.#columnWidths[index])) return
    this.#columnWidths = widths
    this.metrics.setColumns(widths)
  }
}

function applyHighlights(
  line: LogRow,
  lineIndex: number,
  previous: LogEntry | undefined,
  highlights: Highlights,
): void {
  const { activeLine, selected, currentMatch, cleared } = highlights
  const isFirstAfterClear =
    cleared !== null &&
    previous !== undefined &&
    previous.seq <= cleared.seq &&
    (line.entry?.seq ?? 0) > cleared.seq
  line.setHighlights({
    isActive: lineIndex === activeLine,
    isSelected: selected !== null && selected.first <= lineIndex && lineIndex <= selected.last,
    isCurrentMatch: lineIndex === currentMatch,
    clearedLabel: isFirstAfterClear ? `cleared ${cleared.time}` : null,
  })
}
