import { Compartment, EditorState, type Extension, type TransactionSpec } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { computeReplacement } from '#renderer/components/ui/index.ts'
import type { EditorSettings } from '#shared/ipc/index.ts'
import { createAppearance } from './appearance.ts'

/** A CodeMirror view that follows the editor settings. `onChange` reports the user's edits, not `setText`. */
export class TextEditor {
  protected readonly view: EditorView
  readonly #appearance = new Compartment()
  #isSilent = false

  constructor(parent: HTMLElement, doc: string, extensions: Extension, onChange?: (text: string) => void) {
    const listener = EditorView.updateListener.of(update => {
      if (update.docChanged && !this.#isSilent) onChange?.(this.text)
    })
    const state = EditorState.create({ doc, extensions: [this.#appearance.of([]), listener, extensions] })
    this.view = new EditorView({ parent, state })
  }

  get text(): string {
    return this.view.state.doc.toString()
  }

  setText(text: string): void {
    const change = computeReplacement(this.view.state.doc.toString(), text)
    if (change !== null) this.dispatchSilently({ changes: change, scrollIntoView: false })
  }

  /** Changes the document without calling `onChange`. */
  protected dispatchSilently(spec: TransactionSpec): void {
    this.#isSilent = true
    this.view.dispatch(spec)
    this.#isSilent = false
  }

  applySettings(settings: EditorSettings): void {
    this.view.dispatch({ effects: this.#appearance.reconfigure(createAppearance(settings)) })
  }

  focus(): void {
    this.view.focus()
  }

  destroy(): void {
    this.view.destroy()
  }
}
