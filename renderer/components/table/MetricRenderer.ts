import { sparklineHeight, sparklineWidth } from '#renderer/components/charts/usageDisplay.ts'
import type { CellMetric } from './metrics.ts'
import styles from './VirtualTable.module.css'

const svgNamespace = 'http://www.w3.org/2000/svg'

/** A metric in a cell: a sparkline, and the value above a bar. The bar is a background, which needs no layout. */
export class MetricRenderer {
  readonly element = document.createElement('span')
  readonly #value = document.createElement('span')
  readonly #line = document.createElementNS(svgNamespace, 'path')
  readonly #text = document.createTextNode('')
  #current: CellMetric | undefined

  constructor(hasSparkline: boolean) {
    const sparkline = document.createElementNS(svgNamespace, 'svg')
    sparkline.setAttribute('class', styles.spark ?? '')
    sparkline.setAttribute('viewBox', `0 0 ${sparklineWidth} ${sparklineHeight}`)
    sparkline.setAttribute('aria-hidden', 'true')
    sparkline.append(this.#line)
    this.#value.append(this.#text)
    this.element.className = styles.usage ?? ''
    this.element.append(...(hasSparkline ? [sparkline] : []), this.#value)
    this.element.hidden = true
  }

  get description(): string {
    return this.#current?.description ?? ''
  }

  draw(metric: CellMetric | undefined): void {
    if (metric === this.#current) return
    this.#current = metric
    this.element.hidden = metric === undefined
    if (metric === undefined) return
    const { text, path, fraction, requestMarker, level } = metric
    if (this.#text.data !== text) this.#text.data = text
    if (this.#line.getAttribute('d') !== path) this.#line.setAttribute('d', path)
    this.#value.className = `${styles.metricValue} ${fraction === null ? '' : styles[`figure-${level}`]}`
    this.#value.style.setProperty('--share', formatPercent(fraction))
    this.#value.style.setProperty('--mark', requestMarker === null ? '-2px' : formatPercent(requestMarker))
  }
}

function formatPercent(fraction: number | null): string {
  return `${Math.round((fraction ?? 0) * 100)}%`
}
