import { formatDuration, formatTimestamp } from '#renderer/components/ui/index.ts'
import { currentContexts } from '#renderer/platform/live/index.ts'
import { assertNever } from '#shared/errors/index.ts'
import type { CellModel } from './cellModel.ts'
import type { DisplayColumn } from './columns.ts'
import { MetricRenderer } from './MetricRenderer.ts'
import styles from './VirtualTable.module.css'

/** The DOM structure of a cell. `textWithAge` has a dimmed age in parentheses, like `3 (5m ago)`. */
type CellLayout = 'empty' | 'text' | 'chip' | 'deleting' | 'context' | 'textWithAge' | 'metric' | 'custom'

/**
 * Renders one cell. Nodes are created once per layout and updated in place, and unchanged text is skipped,
 * which minimizes reflows.
 */
export class CellRenderer {
  readonly element = document.createElement('div')
  #contextId = ''
  readonly #text = document.createTextNode('')
  readonly #baseClass: string
  #layout: CellLayout = 'empty'
  #nodes: readonly ChildNode[] = []
  #className = ''
  #inner: HTMLElement | null = null
  #innerClass = ''
  #dimmedText: Text | null = null
  #metric: MetricRenderer | null = null
  #age: Extract<CellModel, { readonly type: 'age' }> | null = null

  readonly #hasSparkline: boolean

  constructor(column: DisplayColumn, columnIndex: number) {
    this.#hasSparkline = column.type === 'metric' && column.hideSparkline !== true
    const isNumber = column.type === 'cell' && column.isNumber
    this.#baseClass = `${styles.cell} ${styles[column.type]}${isNumber ? ` ${styles.number}` : ''}`
    this.element.setAttribute('role', 'gridcell')
    this.element.setAttribute('aria-colindex', String(columnIndex + 1))
    this.element.style.left = `var(--left-${columnIndex})`
    this.element.style.width = `var(--width-${columnIndex})`
    this.#setClass('')
  }

  draw(model: CellModel, now: number): void {
    this.#age = model.type === 'age' ? model : null
    switch (model.type) {
      case 'text':
        this.#setLayout('text')
        this.#setClass(model.isDimmed ? (styles.faint ?? '') : '')
        this.#setText(this.#text, model.text)
        return
      case 'chip':
        this.#setLayout('chip')
        this.#setInnerClass(`${styles.chip} ${styles[model.tone]}`)
        this.#setText(this.#text, model.text)
        return
      case 'name':
        this.#setLayout(model.isDeleting ? 'deleting' : 'text')
        this.#setClass('')
        this.#setText(this.#text, model.text)
        return
      case 'context':
        this.#setLayout('context')
        this.#contextId = model.id
        this.#inner?.setAttribute('data-context-color', String(model.color))
        this.#setText(this.#text, model.text)
        return
      case 'age':
        this.#setLayout(model.agePrefix === '' ? 'text' : 'textWithAge')
        this.#setClass('')
        this.tick(now)
        return
      case 'metric':
        this.#setLayout('metric')
        this.#metric?.draw(model.metric)
        return
      case 'custom':
        this.#setLayout('custom')
        this.#setClass(styles.custom ?? '')
        return
      default:
        assertNever(model)
    }
  }

  /** Updates the age text, if the cell has one. */
  tick(now: number): void {
    if (this.#age === null) return
    const { label, agePrefix, since, suffix } = this.#age
    const ageText = `${agePrefix}${formatDuration(now - since)}${suffix}`
    this.#setText(this.#text, this.#dimmedText === null ? label + ageText : label)
    if (this.#dimmedText !== null) this.#setText(this.#dimmedText, ageText)
  }

  /** Sets the tooltip, such as the timestamp of an age or the full value of truncated text. */
  updateTooltip(): void {
    if (this.#layout === 'custom') return
    const isTruncated = this.element.scrollWidth > this.element.clientWidth
    const text =
      this.#layout === 'metric' ? (this.#metric?.description ?? '') : this.#getTooltipText(isTruncated)
    if (text === '') this.element.removeAttribute('title')
    else this.element.title = text
  }

  #getTooltipText(isTruncated: boolean): string {
    if (this.#age !== null) return formatTimestamp(this.#age.since)
    if (this.#layout === 'context')
      return currentContexts().find(({ id }) => id === this.#contextId)?.name ?? ''
    return isTruncated ? this.#text.data : ''
  }

  #setText(node: Text, text: string): void {
    if (node.data !== text) node.data = text
  }

  #setClass(extraClass: string): void {
    const className = extraClass === '' ? this.#baseClass : `${this.#baseClass} ${extraClass}`
    if (className === this.#className) return
    this.#className = className
    this.element.className = className
  }

  #setInnerClass(className: string): void {
    if (this.#inner === null || className === this.#innerClass) return
    this.#innerClass = className
    this.#inner.className = className
  }

  #setLayout(layout: CellLayout): void {
    if (layout === this.#layout) return
    this.#layout = layout
    this.#dimmedText = null
    this.#inner = null
    this.#innerClass = ''
    this.#setClass('')
    // Remove only this class's nodes. React owns any custom content.
    for (const node of this.#nodes) node.remove()
    this.#nodes = this.#createNodes(layout)
    this.element.append(...this.#nodes)
  }

  #createNodes(layout: CellLayout): readonly ChildNode[] {
    switch (layout) {
      case 'empty':
      case 'custom':
        return []
      case 'text':
        return [this.#text]
      case 'chip': {
        this.#inner = document.createElement('span')
        this.#inner.append(createSpan(styles.mark), this.#text)
        return [this.#inner]
      }
      case 'deleting':
        return [this.#text, createTerminatingChip()]
      case 'context': {
        this.#inner = createSpan(styles.dot)
        return [this.#inner, this.#text]
      }
      case 'metric':
        this.#metric ??= new MetricRenderer(this.#hasSparkline)
        return [this.#metric.element]
      case 'textWithAge': {
        const dimmed = createSpan(styles.faint)
        this.#dimmedText = document.createTextNode('')
        dimmed.append(this.#dimmedText)
        return [this.#text, dimmed]
      }
      default:
        return assertNever(layout)
    }
  }
}

function createTerminatingChip(): HTMLElement {
  const chip = createSpan(`${styles.chip} ${styles.warning} ${styles.inlineChip}`)
  chip.append(createSpan(styles.mark), 'Terminating')
  return chip
}

function createSpan(className = ''): HTMLElement {
  return Object.assign(document.createElement('span'), { className })
}
