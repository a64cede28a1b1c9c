import { sparkHeight, sparkWidth } from '#renderer/components/charts/figure.ts'
import type { CellFigure } from './figures.ts'
import styles from './VirtualTable.module.css'

const svg = 'http://www.w3.org/2000/svg'

/** A metric in a cell: a sparkline, and the value above a bar. The bar is a background, which needs no layout. */
export class PaintedFigure {
  readonly element = document.createElement('span')
  readonly #amount = document.createElement('span')
  readonly #line = document.createElementNS(svg, 'path')
  readonly #text = document.createTextNode('')
  #shown: CellFigure | undefined

  constructor(hasHistory: boolean) {
    const spark = document.createElementNS(svg, 'svg')
    spark.setAttribute('class', styles.spark ?? '')
    spark.setAttribute('viewBox', `0 0 ${sparkWidth} ${sparkHeight}`)
    spark.setAttribute('aria-hidden', 'true')
    spark.append(this.#line)
    this.#amount.append(this.#text)
    this.element.className = styles.usage ?? ''
    this.element.append(...(hasHistory ? [spark] : []), this.#amount)
    this.element.hidden = true
  }

  get words(): string {
    return this.#shown?.words ?? ''
  }

  draw(figure: CellFigure | undefined): void {
    if (figure === this.#shown) return
    this.#shown = figure
    this.element.hidden = figure === undefined
    if (figure === undefined) return
    const { text, path, share, mark, level } = figure
    if (this.#text.data !== text) this.#text.data = text
    if (this.#line.getAttribute('d') !== path) this.#line.setAttribute('d', path)
    this.#amount.className = `${styles.amount} ${share === null ? '' : styles[`figure-${level}`]}`
    this.#amount.style.setProperty('--share', percent(share))
    this.#amount.style.setProperty('--mark', mark === null ? '-2px' : percent(mark))
  }
}

function percent(share: number | null): string {
  return `${Math.round((share ?? 0) * 100)}%`
}
