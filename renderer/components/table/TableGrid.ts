import { startTransition } from 'react'
import { shallow } from 'zustand/shallow'
import type { Row } from '#shared/ipc/index.ts'
import type { RowRenderOptions } from './cellModel.ts'
import { type DisplayColumn, fitWidths } from './columns.ts'
import { type Cursor, type CursorEvent, type CursorResult, TableCursor } from './cursor.ts'
import { areSameCells, type CustomCell } from './customCells.ts'
import {
  type ColumnLayout,
  getPageSize,
  getScrollTopForRow,
  getVisibleRange,
  layOutColumns,
} from './layout.ts'
import { fadeStepMs } from './RowRenderer.ts'
import { RowPool } from './rowPool.ts'
import { emptySnapshot, type LiveRows, rowAt, type TableSnapshot } from './snapshot.ts'
import { initialWindow, planWindow, type RowWindow } from './window.ts'

export interface GridProps extends RowRenderOptions {
  readonly snapshot: TableSnapshot
  /** In pixels. */
  readonly rowHeight: number
  /** User-set widths in pixels, by column name. */
  readonly widths: ReadonlyMap<string, number>
  readonly setWindow: (window: RowWindow) => void
  readonly onOpen: (row: Row) => void
  /** Called when the active row or the selection changes. */
  readonly onCursorChange: (cursor: Cursor) => void
  /** Activates and scrolls to the row with this key. Pass a new object to trigger it again. */
  readonly reveal?: { readonly key: string } | undefined
}

export interface GridHost {
  /** The scrollable, focusable element with the grid role. */
  readonly scroller: HTMLElement
  readonly body: HTMLElement
  /** Prefix for row element IDs. */
  readonly id: string
  /** Called when the set of custom cells, which React renders, changes. */
  readonly onCustomCellsChange: (cells: readonly CustomCell[]) => void
}

const ageRefreshMs = 1000
export const defaultGridProps: GridProps = {
  snapshot: emptySnapshot,
  columns: [],
  rowHeight: 26,
  widths: new Map(),
  setWindow: () => undefined,
  onOpen: () => undefined,
  onCursorChange: () => undefined,
  contextName: () => '',
  contextColor: () => 0,
}

/**
 * Renders the visible rows directly to the DOM. React renders only the surrounding UI, because reconciling
 * hundreds of cells 60 times a second costs more than writing them.
 */
export class TableGrid {
  readonly #host: GridHost
  readonly #pool: RowPool
  readonly #cursor = new TableCursor()
  readonly #reducedMotion = matchMedia('(prefers-reduced-motion: reduce)')
  readonly #resizeObserver = new ResizeObserver(() => this.#measure())
  readonly #ageTimer: ReturnType<typeof setInterval>
  #props: GridProps = defaultGridProps
  #rowOptions: RowRenderOptions = defaultGridProps
  #liveRows: LiveRows | undefined
  #unsubscribe: () => void = () => undefined
  #unsubscribeMetrics: () => void = () => undefined
  #requestedWindow = initialWindow
  #contentWidths: ReadonlyMap<string, number> = new Map()
  #measuredRows = new WeakSet<Row>()
  #layout: ColumnLayout = { positions: [], width: 0 }
  #layoutInputs: readonly unknown[] = []
  #scrollTop = 0
  #height = 0
  #width = 0
  #bodyHeight = -1
  #fadeTimer: ReturnType<typeof setTimeout> | undefined
  #lastCursor: Pick<Cursor, 'row' | 'selected'> | null = null
  #customCells: readonly CustomCell[] = []

  constructor(host: GridHost) {
    this.#host = host
    this.#pool = new RowPool(host.body)
    host.scroller.addEventListener('scroll', this.#onScroll, { passive: true })
    host.body.addEventListener('mouseover', this.#onMouseOver, { passive: true })
    this.#resizeObserver.observe(host.scroller)
    this.#ageTimer = setInterval(() => this.#refreshAges(), ageRefreshMs)
    this.#height = host.scroller.clientHeight
    this.#width = host.scroller.clientWidth
  }

  dispose(): void {
    this.#host.scroller.removeEventListener('scroll', this.#onScroll)
    this.#host.body.removeEventListener('mouseover', this.#onMouseOver)
    this.#resizeObserver.disconnect()
    clearInterval(this.#ageTimer)
    clearTimeout(this.#fadeTimer)
    this.#unsubscribe()
    this.#unsubscribeMetrics()
    this.#pool.clear()
  }

  update(props: GridProps): void {
    const previous = this.#props
    this.#props = props
    const { live } = props.snapshot
    if (live !== this.#liveRows) {
      this.#unsubscribe()
      this.#liveRows = live
      this.#requestedWindow = initialWindow
      this.#unsubscribe = live?.subscribe(() => this.#paint()) ?? (() => undefined)
    }
    if (previous.metrics !== props.metrics) {
      this.#unsubscribeMetrics()
      this.#unsubscribeMetrics = props.metrics?.subscribe(() => this.#updateMetrics()) ?? (() => undefined)
    }
    if (previous.columns !== props.columns) {
      this.#pool.clear()
      this.#measuredRows = new WeakSet()
    }
    const { columns, contextName, contextColor, renderCell, metrics } = props
    const rowOptions = { columns, contextName, contextColor, renderCell, metrics }
    if (!shallow(this.#rowOptions, rowOptions)) this.#rowOptions = rowOptions
    if (props.reveal !== undefined && props.reveal !== previous.reveal) {
      // The body needs its height before it can scroll.
      this.#layOut(this.#snapshot)
      if (this.#applyResult(this.#cursor.reveal(props.reveal.key, this.#snapshot))) return
    }
    this.#paint()
  }

  /** Returns true if the key was handled. */
  handleKeyDown(event: CursorEvent & { readonly key: string }): boolean {
    const pageSize = getPageSize(this.#height, this.#props.rowHeight)
    return this.#applyResult(this.#cursor.handleKey(event, this.#snapshot, pageSize))
  }

  handleMouseDown(element: Element, event: CursorEvent): void {
    const row = this.#pool.findByElement(element)
    if (row !== undefined) this.#applyResult(this.#cursor.handleClick(row.index, event, this.#snapshot))
  }

  open(element: Element): void {
    const index = this.#pool.findByElement(element)?.index
    const row = index === undefined ? undefined : rowAt(this.#snapshot, index)
    if (row !== undefined) this.#props.onOpen(row)
  }

  focus(): void {
    this.#applyResult(this.#cursor.focus(this.#snapshot))
  }

  get activeRow(): Row | undefined {
    return this.#cursor.getActiveRow(this.#snapshot)
  }

  get selected(): ReadonlySet<string> {
    return this.#cursor.selected
  }

  /** Returns the column's current width in pixels. */
  widthOf(column: DisplayColumn): number {
    return this.#layout.positions[this.#props.columns.indexOf(column)]?.width ?? 0
  }

  get #snapshot(): TableSnapshot {
    return this.#liveRows?.current ?? this.#props.snapshot
  }

  readonly #onScroll = (): void => {
    const top = this.#host.scroller.scrollTop
    if (top === this.#scrollTop) return
    this.#scrollTop = top
    this.#paint()
  }

  readonly #onMouseOver = (event: Event): void => {
    const cell = event.target instanceof Element ? event.target.closest('[role="gridcell"]') : null
    if (cell !== null) this.#pool.findByElement(cell)?.updateTooltip(cell)
  }

  #measure(): void {
    const { clientHeight, clientWidth } = this.#host.scroller
    // A hidden view has no size. Keep its rows as they are.
    if (clientHeight === 0 || (clientHeight === this.#height && clientWidth === this.#width)) return
    this.#height = clientHeight
    this.#width = clientWidth
    this.#paint()
  }

  #applyResult(result: CursorResult): boolean {
    if (result.type === 'unhandled') return false
    if (result.type === 'moved') this.#scrollTo(result.to)
    if (result.type === 'opened') this.#props.onOpen(result.row)
    else this.#paint()
    return true
  }

  // Call before writing rows, because setting scrollTop forces a layout.
  #scrollTo(index: number): void {
    const top = getScrollTopForRow(index, this.#scrollTop, this.#height, this.#props.rowHeight)
    if (top === this.#scrollTop) return
    this.#host.scroller.scrollTop = top
    this.#scrollTop = Math.max(0, top)
  }

  #paint(): void {
    const snapshot = this.#snapshot
    const { rowHeight } = this.#props
    this.#layOut(snapshot)
    const range = getVisibleRange(this.#scrollTop, this.#height, rowHeight, snapshot.matchCount)
    this.#pool.setRange(range, this.#rowOptions)
    const now = Date.now()
    const activeIndex = this.#cursor.getActiveIndex(snapshot)
    const { selected } = this.#cursor
    for (let index = range.first; index < range.last; index++) {
      const renderer = this.#pool.at(index)
      const row = rowAt(snapshot, index)
      renderer?.render(index, row, this.#rowOptions, index * rowHeight, `${this.#host.id}${index}`, now)
      renderer?.setState(index === activeIndex, row !== undefined && selected.has(row.key))
    }
    this.#rowOptions.metrics?.setVisibleRows([...this.#pool.rows].flatMap(({ row }) => row ?? []))
    this.#fadeHighlights(now)
    this.#setActiveDescendant(activeIndex, range.first <= activeIndex && activeIndex < range.last)
    this.#syncCustomCells()
    this.#requestWindow(snapshot, range.first, range.last)
    this.#notifyCursor(snapshot, activeIndex)
  }

  #layOut(snapshot: TableSnapshot): void {
    const { columns, widths, contextName, rowHeight } = this.#props
    const { scroller, body } = this.#host
    const bodyHeight = snapshot.matchCount * rowHeight
    if (bodyHeight !== this.#bodyHeight) {
      this.#bodyHeight = bodyHeight
      body.style.height = `${bodyHeight}px`
      scroller.setAttribute('aria-rowcount', String(snapshot.matchCount + 1))
    }
    const newRows = snapshot.rows.filter(
      row => row !== undefined && !this.#measuredRows.has(row),
    ) as readonly Row[]
    for (const row of newRows) this.#measuredRows.add(row)
    if (newRows.length > 0 || this.#contentWidths.size === 0)
      this.#contentWidths = fitWidths(columns, newRows, this.#contentWidths, contextName)
    const inputs = [columns, widths, this.#contentWidths, this.#width]
    if (inputs.every((input, index) => input === this.#layoutInputs[index])) return
    this.#layoutInputs = inputs
    this.#layout = layOutColumns(columns, this.#contentWidths, widths, this.#width)
    for (const [index, { left, width }] of this.#layout.positions.entries()) {
      scroller.style.setProperty(`--left-${index}`, `${left}px`)
      scroller.style.setProperty(`--width-${index}`, `${width}px`)
    }
    scroller.style.setProperty('--min-width', `${this.#layout.width}px`)
  }

  /** Fades the highlights of all recently changed rows on one shared timer. */
  #fadeHighlights(now: number): void {
    const reduceMotion = this.#reducedMotion.matches
    let isFading = false
    for (const row of this.#pool.rows) isFading = row.updateHighlight(now, reduceMotion) || isFading
    if (!isFading || this.#fadeTimer !== undefined) return
    this.#fadeTimer = setTimeout(() => {
      this.#fadeTimer = undefined
      this.#fadeHighlights(Date.now())
    }, fadeStepMs)
  }

  #updateMetrics(): void {
    const now = Date.now()
    for (const row of this.#pool.rows) row.updateMetrics(now)
  }

  #refreshAges(): void {
    const now = Date.now()
    for (const row of this.#pool.rows) row.tick(now)
  }

  #setActiveDescendant(activeIndex: number, isDrawn: boolean): void {
    const { scroller, id } = this.#host
    const activeId = isDrawn ? `${id}${activeIndex}` : null
    if (scroller.getAttribute('aria-activedescendant') === activeId) return
    if (activeId === null) scroller.removeAttribute('aria-activedescendant')
    else scroller.setAttribute('aria-activedescendant', activeId)
  }

  #syncCustomCells(): void {
    if (this.#rowOptions.renderCell === undefined && this.#customCells.length === 0) return
    const customCells = [...this.#pool.rows].flatMap(row => row.customCells)
    if (areSameCells(customCells, this.#customCells)) return
    this.#customCells = customCells
    this.#host.onCustomCellsChange(customCells)
  }

  #requestWindow(snapshot: TableSnapshot, first: number, last: number): void {
    if (!snapshot.isLoaded || last <= first) return
    const next = planWindow(this.#requestedWindow, first, last, snapshot.matchCount)
    if (next === this.#requestedWindow) return
    this.#requestedWindow = next
    this.#props.setWindow(next)
  }

  #notifyCursor(snapshot: TableSnapshot, activeIndex: number): void {
    const row = activeIndex < 0 ? undefined : rowAt(snapshot, activeIndex)
    const { selected } = this.#cursor
    if (this.#lastCursor !== null && this.#lastCursor.row === row && this.#lastCursor.selected === selected)
      return
    this.#lastCursor = { row, selected }
    const clearSelection = (): void => {
      this.#cursor.clearSelection()
      this.#paint()
    }
    // Use a transition so that the rows paint before dependent UI re-renders.
    startTransition(() => this.#props.onCursorChange({ row, selected, clearSelection }))
  }
}
