export interface GridElements {
  /** The scrolling, focusable element with the grid role. */
  readonly scroller: HTMLElement
  /** Sized to the total height of all lines. */
  readonly body: HTMLElement
  /** Contains the rendered lines. */
  readonly rows: HTMLElement
  /** The prefix of the lines' element IDs. */
  readonly id: string
}

/** The row height estimate changes only if it is off by more than this fraction. */
const rowHeightTolerance = 0.25

/** Tracks the grid's dimensions in pixels, and writes them to the DOM only when they change. */
export class GridMetrics {
  /** The scroll height of one line. It is an estimate if lines wrap. */
  rowHeight = 20
  /** The last known scroll offset. */
  scrollTop = 0
  readonly #elements: GridElements
  readonly #resizeObserver: ResizeObserver
  #viewportHeight = 0
  #totalHeight = -1
  #rowsTop = Number.NaN

  constructor(elements: GridElements, onResize: () => void) {
    this.#elements = elements
    this.#resizeObserver = new ResizeObserver(() => {
      if (this.#measure()) onResize()
    })
    this.#resizeObserver.observe(elements.scroller)
    this.#measure()
  }

  dispose(): void {
    this.#resizeObserver.disconnect()
  }

  /** The visible height below the header. */
  get viewportHeight(): number {
    return this.#viewportHeight
  }

  get maxScrollTop(): number {
    return Math.max(0, this.#totalHeight - this.#viewportHeight)
  }

  updateRowHeight(height: number): void {
    if (Math.abs(height - this.rowHeight) > this.rowHeight * rowHeightTolerance) this.rowHeight = height
  }

  /** Sets the total height and the scroll offset. Returns the resulting offset. */
  scroll(totalHeight: number, top: number): number {
    const { body, scroller } = this.#elements
    if (totalHeight !== this.#totalHeight) {
      this.#totalHeight = totalHeight
      body.style.height = `${totalHeight}px`
    }
    if (Math.abs(top - this.scrollTop) > 1 || top > this.maxScrollTop) {
      scroller.scrollTop = top
      this.scrollTop = top
    }
    return this.scrollTop
  }

  setRowsTop(top: number): void {
    if (top === this.#rowsTop) return
    this.#rowsTop = top
    this.#elements.rows.style.top = `${top}px`
  }

  /** Sets the horizontal scroll extent, in characters. */
  setMaxLineLength(characters: number): void {
    this.#elements.scroller.style.setProperty('--longest', String(characters))
  }

  setColumns(widths: readonly number[]): void {
    // The last column fills the remaining space.
    const columns = widths.map((width, index) =>
      index === widths.length - 1 ? `minmax(${width}ch, 1fr)` : `${width}ch`,
    )
    const { style } = this.#elements.scroller
    style.setProperty('--columns', columns.join(' '))
    style.setProperty('--columns-width', `${widths.reduce((sum, width) => sum + width, 0)}ch`)
  }

  #measure(): boolean {
    const { scroller, body } = this.#elements
    // Subtract the sticky column header.
    const height = scroller.clientHeight - body.offsetTop
    // A hidden view has zero height, so keep the last measurement.
    if (scroller.clientHeight === 0 || height === this.#viewportHeight) return false
    this.#viewportHeight = height
    return true
  }
}
