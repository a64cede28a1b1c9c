import { Compartment, EditorState, type Extension } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import type { EditorSettings } from '#shared/ipc/index.ts'
import { createAppearance } from './appearance.ts'
import { computeReplacement } from './replacement.ts'

/** A CodeMirror view that follows the editor settings. `onChange` reports the user's edits, not `setText`. */
export class TextEditor {
  protected readonly view: EditorView
  readonly #appearance = new Compartment()
  #isSetting = false

  constructor(parent: HTMLElement, doc: string, extensions: Extension, onChange?: (text: string) => void) {
    const listener = EditorView.updateListener.of(update => {
      if (update.docChanged && !this.#isSetting) onChange?.(update.state.doc.toString())
    })
    const state = EditorState.create({ doc, extensions: [this.#appearance.of([]), listener, extensions] })
    this.view = new EditorView({ parent, state })
  }

  setText(text: string): void {
    const change = computeReplacement(this.view.state.doc.toString(), text)
    if (change === null) return
    this.#isSetting = true
    this.view.dispatch({ changes: change, scrollIntoView: false })
    this.#isSetting = false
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
