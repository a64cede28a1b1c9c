import type { LineLooks } from './cells.ts'
import { PaintedLine } from './PaintedLine.ts'
import type { PlaceRange } from './range.ts'

/**
 * The rendered lines, in order. Elements are recycled during scrolling, which is much cheaper than creating
 * them.
 */
export class LinePool {
  readonly #sheet: HTMLElement
  readonly #lineOf = new WeakMap<Element, PaintedLine>()
  #lines: PaintedLine[] = []
  #first = 0

  constructor(sheet: HTMLElement) {
    this.#sheet = sheet
  }

  get lines(): readonly PaintedLine[] {
    return this.#lines
  }

  at(place: number): PaintedLine | undefined {
    return this.#lines[place - this.#first]
  }

  /** Returns the line that contains an element. */
  around(element: Element): PaintedLine | undefined {
    const found = element.closest('[role="row"]')
    return found === null ? undefined : this.#lineOf.get(found)
  }

  /** Adjusts the pool to exactly one line per index in the range. */
  hold({ first, last }: PlaceRange, looks: LineLooks): void {
    const count = last - first
    const by = first - this.#first
    // For a short scroll, move the lines that left the range to the other end.
    if (by > 0 && by < this.#lines.length) {
      const gone = this.#lines.splice(0, by)
      this.#lines.push(...gone)
      this.#sheet.append(...gone.map(({ element }) => element))
    } else if (by < 0 && -by < this.#lines.length) {
      const gone = this.#lines.splice(by)
      this.#lines.unshift(...gone)
      this.#sheet.prepend(...gone.map(({ element }) => element))
    }
    this.#first = first
    for (const line of this.#lines.splice(count)) line.element.remove()
    while (this.#lines.length < count) {
      const line = new PaintedLine(looks)
      this.#lineOf.set(line.element, line)
      this.#lines.push(line)
      this.#sheet.append(line.element)
    }
  }

  /** Call when the display options change, because lines are created for specific options. */
  clear(): void {
    this.#sheet.replaceChildren()
    this.#lines = []
  }
}
