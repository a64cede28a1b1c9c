export interface LinesPlace {
  /** The scrolling, focusable element with the grid role. */
  readonly scroller: HTMLElement
  /** Sized to the total height of all lines. */
  readonly body: HTMLElement
  /** Contains the rendered lines. */
  readonly sheet: HTMLElement
  /** The prefix of the lines' element IDs. */
  readonly id: string
}

/** The line height estimate changes only if it is off by more than this fraction. */
const tolerance = 0.25

/** Tracks the grid's dimensions in pixels, and writes them to the DOM only when they change. */
export class Measures {
  /** The scroll height of one line. It is an estimate if lines wrap. */
  unit = 20
  /** The last known scroll offset. */
  top = 0
  readonly #place: LinesPlace
  readonly #resize: ResizeObserver
  #height = 0
  #whole = -1
  #sheet = Number.NaN

  constructor(place: LinesPlace, changed: () => void) {
    this.#place = place
    this.#resize = new ResizeObserver(() => {
      if (this.#measure()) changed()
    })
    this.#resize.observe(place.scroller)
    this.#measure()
  }

  dispose(): void {
    this.#resize.disconnect()
  }

  /** The visible height below the header. */
  get viewport(): number {
    return this.#height
  }

  /** The maximum scroll offset. */
  get end(): number {
    return Math.max(0, this.#whole - this.#height)
  }

  estimate(height: number): void {
    if (Math.abs(height - this.unit) > this.unit * tolerance) this.unit = height
  }

  /** Sets the total height and the scroll offset. Returns the resulting offset. */
  scroll(whole: number, top: number): number {
    const { body, scroller } = this.#place
    if (whole !== this.#whole) {
      this.#whole = whole
      body.style.height = `${whole}px`
    }
    if (Math.abs(top - this.top) > 1 || top > this.end) {
      scroller.scrollTop = top
      this.top = top
    }
    return this.top
  }

  setSheet(top: number): void {
    if (top === this.#sheet) return
    this.#sheet = top
    this.#place.sheet.style.top = `${top}px`
  }

  /** Sets the horizontal scroll extent, in characters. */
  setLongest(characters: number): void {
    this.#place.scroller.style.setProperty('--longest', String(characters))
  }

  setColumns(widths: readonly number[]): void {
    // The last column fills the remaining space.
    const columns = widths.map((width, index) =>
      index === widths.length - 1 ? `minmax(${width}ch, 1fr)` : `${width}ch`,
    )
    const { style } = this.#place.scroller
    style.setProperty('--columns', columns.join(' '))
    style.setProperty('--columns-width', `${widths.reduce((sum, width) => sum + width, 0)}ch`)
  }

  #measure(): boolean {
    const { scroller, body } = this.#place
    // Subtract the sticky column header.
    const height = scroller.clientHeight - body.offsetTop
    // A hidden view has zero height, so keep the last measurement.
    if (scroller.clientHeight === 0 || height === this.#height) return false
    this.#height = height
    return true
  }
}
