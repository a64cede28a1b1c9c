import { defaultKeymap, historyKeymap } from '@codemirror/commands'
import { foldKeymap } from '@codemirror/language'
import { searchKeymap } from '@codemirror/search'
import { EditorState, StateEffect, StateField } from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView, keymap, placeholder } from '@codemirror/view'
import { baseYamlExtensions } from './baseExtensions.ts'
import { editingExtensions } from './editingExtensions.ts'
import { TextEditor } from './textEditor.ts'

export interface YamlTextEditorOptions {
  readonly label: string
  readonly text: string
  readonly placeholder: string
  readonly isReadOnly: boolean
  readonly onChange: (text: string) => void
}

interface LineProblem {
  /** 1-based. */
  readonly line: number
  readonly message: string
}

/** A YAML editor that highlights the line of a parse error. */
export class YamlTextEditor extends TextEditor {
  constructor(
    parent: HTMLElement,
    { label, text, placeholder: hint, isReadOnly, onChange }: YamlTextEditorOptions,
  ) {
    const extensions = [
      baseYamlExtensions,
      EditorState.readOnly.of(isReadOnly),
      EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
      editingExtensions,
      placeholder(hint),
      problemField,
      keymap.of([...historyKeymap, ...searchKeymap, ...foldKeymap, ...defaultKeymap]),
    ]
    super(parent, text, extensions, onChange)
  }

  setProblem(problem: LineProblem | null): void {
    this.view.dispatch({ effects: setProblem.of(problem) })
  }
}

const setProblem = StateEffect.define<LineProblem | null>()

/** Highlights the problem's line until the problem is replaced or cleared. */
const problemField = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (decorations, { effects, changes, state }) => {
    for (const effect of effects) {
      if (!effect.is(setProblem)) continue
      const { value } = effect
      if (value === null || value.line < 1 || value.line > state.doc.lines) return Decoration.none
      const line = Decoration.line({ class: 'problemLine', attributes: { title: value.message } })
      return Decoration.set([line.range(state.doc.line(value.line).from)])
    }
    return decorations.map(changes)
  },
  provide: field => EditorView.decorations.from(field),
})
