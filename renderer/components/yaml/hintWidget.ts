import { WidgetType } from '@codemirror/view'

/** Inline text that is not part of the document. */
export class HintWidget extends WidgetType {
  readonly #text: string
  readonly #properties: Pick<Partial<HTMLElement>, 'className' | 'ariaHidden'>

  constructor(text: string, properties: Pick<Partial<HTMLElement>, 'className' | 'ariaHidden'>) {
    super()
    this.#text = text
    this.#properties = properties
  }

  override eq(other: HintWidget): boolean {
    return other.#text === this.#text && other.#properties.className === this.#properties.className
  }

  override toDOM(): HTMLElement {
    return Object.assign(document.createElement('span'), this.#properties, { textContent: this.#text })
  }
}
