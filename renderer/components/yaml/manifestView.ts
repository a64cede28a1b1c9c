import { completionKeymap } from '@codemirror/autocomplete'
import { defaultKeymap, historyKeymap, indentWithTab } from '@codemirror/commands'
import { foldKeymap } from '@codemirror/language'
import { searchKeymap } from '@codemirror/search'
import { Compartment, EditorState, type Extension, StateEffect, Transaction } from '@codemirror/state'
import { EditorView, keymap, placeholder } from '@codemirror/view'
import type { CelEditorContext, CelScope } from '#renderer/components/cel/targets.ts'
import { announce, computeReplacement } from '#renderer/components/ui/index.ts'
import type { TextEdit } from '#shared/manifest/problems.ts'
import { baseYamlExtensions } from './baseExtensions.ts'
import { editingExtensions } from './editingExtensions.ts'
import { createFieldHints } from './fieldHints.ts'
import { normalizeLineEndings, restoreLineEndings, toNormalizedOffset } from './lineEndings.ts'
import { getMixedEndings, mixedEndingsField, setMixedEndings } from './mixedLineEndings.ts'
import {
  goToProblem,
  type ProblemRange,
  type ProblemSeverity,
  problemMarks,
  showProblems,
} from './problemMarks.ts'
import { TextEditor } from './textEditor.ts'
import type { ValidationMode, ValidationResult } from './validation.ts'
import { ManifestValidator, type SchemaLoader } from './validator.ts'
import type { YamlTextEditorOptions } from './yamlTextEditor.ts'

/** Line and column are 1-based. */
export interface EditorProblem {
  readonly severity: ProblemSeverity
  readonly message: string
  readonly line: number
  readonly column: number
  /** The number of characters to mark. Defaults to the rest of the line. */
  readonly length?: number
  readonly fix?: { readonly title: string; readonly edits: readonly TextEdit[] }
}

export interface ManifestViewOptions extends YamlTextEditorOptions {
  readonly loadSchema: SchemaLoader
  /** Called with both validation problems and external problems. */
  readonly onProblems: (problems: readonly EditorProblem[]) => void
}

/** Validation delays. Long documents use the longer one. */
const debounceMs = 120
const longDebounceMs = 450
const longTextLength = 200_000

const lineEndingExtensions = [
  // Treat a lone carriage return as a visible character, not a line break.
  EditorState.lineSeparator.of('\n'),
  EditorView.clipboardInputFilter.of(text => text.replace(/\r\n?/g, '\n')),
  mixedEndingsField,
]

/** The CodeMirror view behind ManifestEditor. Handles line endings, problems and completion. */
export class ManifestView extends TextEditor {
  readonly #validator: ManifestValidator

  readonly #readOnlyCompartment = new Compartment()
  readonly #options: ManifestViewOptions
  #lineEnding: '\n' | '\r\n'
  #validationProblems: readonly EditorProblem[] = []
  #externalProblems: readonly EditorProblem[] = []
  #celScopes: readonly CelScope[] = []
  #celFunctions: CelEditorContext['functions'] = []
  #timer: number | undefined

  constructor(parent: HTMLElement, options: ManifestViewOptions) {
    const { text, lineEnding, exceptionOffsets } = normalizeLineEndings(options.text)
    super(parent, text, [baseYamlExtensions, lineEndingExtensions], options.onChange)
    this.#options = options
    this.#validator = new ManifestValidator(options.loadSchema, result => this.#onValidated(result))
    this.#lineEnding = lineEnding
    this.view.dispatch({
      effects: [StateEffect.appendConfig.of(this.#createExtensions()), setMixedEndings.of(exceptionOffsets)],
    })
    this.#validator.validate(options.text)
  }

  #createExtensions(): Extension {
    const { label, placeholder: hint, isReadOnly } = this.#options
    return [
      this.#readOnlyCompartment.of(EditorState.readOnly.of(isReadOnly)),

      EditorView.contentAttributes.of({ 'aria-label': label, 'aria-multiline': 'true', tabindex: '0' }),
      problemMarks,
      editingExtensions,
      placeholder(hint),
      createFieldHints(this.#validator.getSchema, () => ({
        scopes: this.#celScopes,
        functions: this.#celFunctions,
      })),
      EditorView.updateListener.of(update => {
        if (update.docChanged) this.#scheduleValidation()
      }),
      keymap.of([
        {
          key: 'F8',
          run: view => announceNextProblem(view, 1),
          shift: view => announceNextProblem(view, -1),
        },
        ...completionKeymap,
        ...historyKeymap,
        ...searchKeymap,
        ...foldKeymap,
        // Mod-Enter is reserved for starting a dry run.
        ...defaultKeymap.filter(({ key }) => key !== 'Mod-Enter'),
        indentWithTab,
      ]),
    ]
  }

  /** The text with its original line endings. */
  override get text(): string {
    return restoreLineEndings(this.view.state.doc, this.#lineEnding, getMixedEndings(this.view.state))
  }

  override setText(rawText: string): void {
    if (rawText === this.text) return
    const { text, lineEnding, exceptionOffsets } = normalizeLineEndings(rawText)
    this.#lineEnding = lineEnding
    const change = computeReplacement(this.view.state.sliceDoc(), text)
    this.dispatchSilently({ changes: change ?? [], effects: setMixedEndings.of(exceptionOffsets) })
  }

  /** Applies edits as one undo step and preserves the cursor. Offsets refer to `text`. */
  applyEdits(edits: readonly TextEdit[]): void {
    this.view.dispatch({ changes: this.#toChanges(edits), userEvent: 'input' })
  }

  /** Like `applyEdits`, but for external changes: skips `onChange` and the undo history. */
  applyExternalEdits(edits: readonly TextEdit[]): void {
    const changes = this.#toChanges(edits)
    this.dispatchSilently({ changes, annotations: Transaction.addToHistory.of(false) })
  }

  #toChanges(edits: readonly TextEdit[]): readonly TextEdit[] {
    const rawText = this.text
    return edits
      .map(({ from, to, insert }) => ({
        from: toNormalizedOffset(rawText, from),
        to: toNormalizedOffset(rawText, to),
        insert: insert.replace(/\r\n/g, '\n'),
      }))
      .sort((a, b) => a.from - b.from)
  }

  setReadOnly(isReadOnly: boolean): void {
    this.view.dispatch({
      effects: this.#readOnlyCompartment.reconfigure(EditorState.readOnly.of(isReadOnly)),
    })
  }

  setValidationMode(mode: ValidationMode): void {
    this.#validator.setValidationMode(mode)
  }

  setCel(celContext: CelEditorContext | null): void {
    this.#celFunctions = celContext?.functions ?? []
    this.#validator.setCelContext(celContext)
  }

  /** Sets external problems, such as server errors, to show alongside validation results. */
  setExternalProblems(problems: readonly EditorProblem[]): void {
    this.#externalProblems = problems
    this.#renderProblems()
  }

  /** Line and column are 1-based. */
  goTo(line: number, column: number): void {
    const anchor = this.#offsetOf(line, column)
    this.view.dispatch({
      selection: { anchor },
      effects: EditorView.scrollIntoView(anchor, { y: 'center' }),
      userEvent: 'select',
    })
    this.view.focus()
  }

  override destroy(): void {
    window.clearTimeout(this.#timer)
    this.#validator.close()
    super.destroy()
  }

  #scheduleValidation(): void {
    window.clearTimeout(this.#timer)
    const delayMs = this.view.state.doc.length > longTextLength ? longDebounceMs : debounceMs
    this.#timer = window.setTimeout(() => this.#validator.validate(this.text), delayMs)
  }

  #onValidated({ problems, scopes }: ValidationResult): void {
    this.#celScopes = scopes

    this.#validationProblems = problems.map(({ severity, message, line, column, from, to, fix }) => ({
      severity,
      message,
      line,
      column,
      length: to - from,
      ...(fix === undefined ? {} : { fix }),
    }))
    this.#renderProblems()
  }

  #renderProblems(): void {
    const problems = [...this.#validationProblems, ...this.#externalProblems].sort(
      (a, b) => a.line - b.line || a.column - b.column,
    )
    const ranges = problems.map((problem): ProblemRange => {
      const from = this.#offsetOf(problem.line, problem.column)
      const lineEnd = this.view.state.doc.lineAt(from).to
      const to =
        problem.length === undefined ? lineEnd : Math.min(lineEnd, from + Math.max(1, problem.length))
      return { severity: problem.severity, message: problem.message, from, to }
    })
    showProblems(this.view, ranges)
    this.#options.onProblems(problems)
  }

  #offsetOf(line: number, column: number): number {
    const { doc } = this.view.state
    const { from, to } = doc.line(Math.min(Math.max(1, line), doc.lines))
    return Math.min(to, from + Math.max(1, column) - 1)
  }
}

/** Jumps to the next or previous problem and announces it to screen readers. */
function announceNextProblem(view: EditorView, step: 1 | -1): boolean {
  const problem = goToProblem(view, step)
  if (problem !== null) announce(problem.message)
  return problem !== null
}
