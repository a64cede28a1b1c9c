import type { LineRenderOptions } from './cells.ts'
import { LogRow } from './LogRow.ts'
import type { IndexRange } from './range.ts'

/**
 * A pool of the rendered lines, in display order. Elements are recycled during scrolling, which is much
 * cheaper than creating them.
 */
export class LinePool {
  readonly #container: HTMLElement
  readonly #linesByElement = new WeakMap<Element, LogRow>()
  #lines: LogRow[] = []
  #firstIndex = 0

  constructor(container: HTMLElement) {
    this.#container = container
  }

  get lines(): readonly LogRow[] {
    return this.#lines
  }

  at(index: number): LogRow | undefined {
    return this.#lines[index - this.#firstIndex]
  }

  /** Returns the line that contains an element. */
  findContaining(element: Element): LogRow | undefined {
    const row = element.closest('[role="row"]')
    return row === null ? undefined : this.#linesByElement.get(row)
  }

  /** Adjusts the pool to exactly one line per index in the range. `last` is exclusive. */
  setRange({ first, last }: IndexRange, options: LineRenderOptions): void {
    const count = last - first
    const delta = first - this.#firstIndex
    // For a short scroll, move the lines that left the range to the other end.
    if (delta > 0 && delta < this.#lines.length) {
      const recycled = this.#lines.splice(0, delta)
      this.#lines.push(...recycled)
      this.#container.append(...recycled.map(({ element }) => element))
    } else if (delta < 0 && -delta < this.#lines.length) {
      const recycled = this.#lines.splice(delta)
      this.#lines.unshift(...recycled)
      this.#container.prepend(...recycled.map(({ element }) => element))
    }
    this.#firstIndex = first
    for (const line of this.#lines.splice(count)) line.element.remove()
    while (this.#lines.length < count) {
      const line = new LogRow(options)
      this.#linesByElement.set(line.element, line)
      this.#lines.push(line)
      this.#container.append(line.element)
    }
  }

  /** Call when the display options change, because lines are created for specific options. */
  clear(): void {
    this.#container.replaceChildren()
    this.#lines = []
  }
}
