import type { RowRenderOptions } from './cellModel.ts'
import type { RowRange } from './layout.ts'
import { RowRenderer } from './RowRenderer.ts'

/** Recycles rows that scroll out of view, which is much cheaper than creating new elements. */
export class RowPool {
  readonly #body: HTMLElement
  readonly #byIndex = new Map<number, RowRenderer>()
  readonly #byElement = new WeakMap<Element, RowRenderer>()

  constructor(body: HTMLElement) {
    this.#body = body
  }

  get rows(): Iterable<RowRenderer> {
    return this.#byIndex.values()
  }

  at(index: number): RowRenderer | undefined {
    return this.#byIndex.get(index)
  }

  findByElement(element: Element): RowRenderer | undefined {
    const rowElement = element.closest('[role="row"]')
    return rowElement === null ? undefined : this.#byElement.get(rowElement)
  }

  /** Ensures that there is exactly one row for each index in the range. */
  setRange(range: RowRange, options: RowRenderOptions): void {
    const free: RowRenderer[] = []
    for (const [index, row] of this.#byIndex) {
      if (index >= range.first && index < range.last) continue
      this.#byIndex.delete(index)
      free.push(row)
    }
    for (let index = range.first; index < range.last; index++) {
      if (!this.#byIndex.has(index)) this.#byIndex.set(index, free.shift() ?? this.#createRow(options))
    }
    for (const row of free) row.element.remove()
  }

  /** Must be called when the columns change, because rows are built for specific columns. */
  clear(): void {
    for (const row of this.#byIndex.values()) row.element.remove()
    this.#byIndex.clear()
  }

  #createRow(options: RowRenderOptions): RowRenderer {
    const row = new RowRenderer(options)
    this.#byElement.set(row.element, row)
    this.#body.append(row.element)
    return row
  }
}
