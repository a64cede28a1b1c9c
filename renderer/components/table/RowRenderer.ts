import type { Row } from '#shared/ipc/index.ts'
import { CellRenderer } from './CellRenderer.ts'
import { getCellModel, type RowRenderOptions } from './cellModel.ts'
import type { CustomCell } from './customCells.ts'
import styles from './VirtualTable.module.css'

/** How long a changed row stays highlighted. */
const highlightMs = 600
const fadeSteps = 3
export const fadeStepMs = highlightMs / fadeSteps

/** Renders one row. Instances are recycled during scrolling. */
export class RowRenderer {
  readonly element = document.createElement('div')
  readonly #cells: readonly CellRenderer[]
  #index = -1
  #row: Row | undefined
  #options: RowRenderOptions | null = null
  #top = -1
  #className = ''
  #highlightLevel = 0
  #customCells: readonly CustomCell[] = []

  constructor(options: RowRenderOptions) {
    this.#cells = options.columns.map((column, columnIndex) => new CellRenderer(column, columnIndex))
    this.element.setAttribute('role', 'row')
    this.element.append(...this.#cells.map(({ element }) => element))
  }

  get index(): number {
    return this.#index
  }

  get customCells(): readonly CustomCell[] {
    return this.#customCells
  }

  /** Positions the row, and redraws only the cells whose value or options changed. */
  render(
    index: number,
    row: Row | undefined,
    options: RowRenderOptions,
    top: number,
    id: string,
    now: number,
  ): void {
    if (index !== this.#index) {
      this.#index = index
      this.element.setAttribute('aria-rowindex', String(index + 2)) // 1-based, after the header row.
      this.element.id = id
    }
    if (top !== this.#top) {
      this.#top = top
      this.element.style.top = `${top}px`
    }
    if (this.#options === options && this.#row === row) return
    const previous = this.#options === options ? this.#row : undefined
    const needsFullRedraw = this.#options !== options || previous === undefined || row === undefined
    this.#row = row
    this.#options = options
    const customCells: CustomCell[] = []
    for (const [columnIndex, column] of options.columns.entries()) {
      const cell = this.#cells[columnIndex]
      if (cell === undefined) continue
      const isUnchanged =
        column.type === 'cell' &&
        !column.isHealthColumn &&
        !needsFullRedraw &&
        previous?.cells[column.index] === row?.cells[column.index]
      if (isUnchanged && options.renderCell === undefined) continue
      const model = getCellModel(row, column, options)
      cell.draw(model, now)
      if (model.type === 'custom') customCells.push({ container: cell.element, node: model.node })
    }
    this.#customCells = customCells
  }

  /** Redraws only the metric cells. */
  updateMetrics(now: number): void {
    const options = this.#options
    if (options === null) return
    for (const [columnIndex, column] of options.columns.entries())
      if (column.type === 'metric')
        this.#cells[columnIndex]?.draw(getCellModel(this.#row, column, options), now)
  }

  get row(): Row | undefined {
    return this.#row
  }

  setState(isActive: boolean, isSelected: boolean): void {
    const className = [
      styles.row,
      this.#row === undefined ? styles.blank : '',
      isSelected ? styles.selected : '',
      isActive ? styles.active : '',
    ]
      .filter(name => name !== '')
      .join(' ')
    if (className === this.#className) return
    this.#className = className
    this.element.className = className
    this.element.setAttribute('aria-selected', String(isSelected))
  }

  /** Updates the change highlight. Returns true while it is still fading. */
  updateHighlight(now: number, reduceMotion: boolean): boolean {
    const ageMs = now - (this.#row?.changedAt ?? 0)
    const level =
      reduceMotion || ageMs < 0 || ageMs >= highlightMs ? 0 : fadeSteps - Math.floor(ageMs / fadeStepMs)
    if (level !== this.#highlightLevel) {
      this.#highlightLevel = level
      if (level === 0) this.element.removeAttribute('data-changed')
      else this.element.setAttribute('data-changed', String(level))
    }
    return level > 0
  }

  tick(now: number): void {
    for (const cell of this.#cells) cell.tick(now)
  }

  /** @param element One of this row's cell elements. */
  updateTooltip(element: Element): void {
    this.#cells.find(cell => cell.element === element)?.updateTooltip()
  }
}
