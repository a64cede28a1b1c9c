import {
  autocompletion,
  type CompletionContext,
  type CompletionResult,
  completionKeymap,
} from '@codemirror/autocomplete'
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands'
import { bracketMatching } from '@codemirror/language'
import { type EditorState, type Extension, Prec, StateEffect, StateField } from '@codemirror/state'
import {
  Decoration,
  type DecorationSet,
  drawSelection,
  EditorView,
  hoverTooltip,
  keymap,
  lineNumbers,
  placeholder,
} from '@codemirror/view'
import type { CompletionSources } from '#renderer/components/cel/completion.ts'
import { completeCel, findExpressionAtCursor } from '#renderer/components/cel/completionSource.ts'
import {
  type ExpressionLocation,
  findExpressions,
  wholeTextLocation,
} from '#renderer/components/cel/locations.ts'
import {
  baseYamlExtensions,
  completionStyles,
  HintWidget,
  TextEditor,
} from '#renderer/components/yaml/index.ts'
import { tokenizeCel } from '#shared/admission/model/celTokens.ts'
import { escapeHidden } from '#shared/kube/index.ts'
import { findSubexpressionAt, type IssueMark, type Subexpression } from './hints.ts'

/** The evaluation results that decorate the text. */
export interface Overlay {
  readonly issues: readonly IssueMark[]
  readonly subexpressions: readonly Subexpression[]
  /** Inline hints, keyed by the offset of the line end. */
  readonly lineHints: ReadonlyMap<number, string>
}

export const noOverlay: Overlay = { issues: [], subexpressions: [], lineHints: new Map() }

export interface CelEditorOptions {
  readonly label: string
  readonly type: 'expression' | 'policy'
  readonly text: string
  readonly placeholder: string
  readonly onChange: (text: string) => void
  /** Called with the subexpression at the cursor and its value, or null if there is none. */
  readonly onCursorValue: (value: CursorValue | null) => void
  readonly completions: () => CompletionSources
}

/** The value or error of the subexpression at the cursor. */
export interface CursorValue {
  readonly source: string
  readonly value: string
  readonly isError: boolean
}

const setOverlay = StateEffect.define<Overlay>()

/** An editor for a CEL expression or a policy that shows evaluated values inline. */
export class CelEditor extends TextEditor {
  readonly #type: CelEditorOptions['type']

  constructor(parent: HTMLElement, options: CelEditorOptions) {
    const { label, type, text, placeholder: placeholderText, onChange, onCursorValue } = options
    const extensions = [
      baseYamlExtensions,
      celTheme,
      EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
      type === 'policy' ? lineNumbers() : paddedTheme,
      history(),
      drawSelection(),
      bracketMatching(),
      placeholder(placeholderText),
      EditorView.lineWrapping,
      // The innermost mark determines the color, so CEL highlighting must nest inside YAML highlighting.
      Prec.highest(celHighlighting(type)),
      overlayField,
      valueTooltip,
      autocompletion({
        override: [context => complete(context, type, options.completions())],
        icons: false,
        activateOnTyping: true,
      }),
      EditorView.updateListener.of(update => {
        if (update.docChanged || update.selectionSet || hasOverlayEffect(update.transactions))
          onCursorValue(valueAtCursor(update.state))
      }),
      keymap.of([...completionKeymap, ...historyKeymap, ...defaultKeymap]),
    ]
    super(parent, text, extensions, onChange)
    this.#type = type
  }

  override setText(text: string): void {
    const isInitialText = this.view.state.doc.length === 0 && text !== ''
    super.setText(text)
    if (isInitialText) this.#revealFirstExpression(text)
  }

  /** Scrolls an imported policy to its first expression. */
  #revealFirstExpression(text: string): void {
    const [first] = locateExpressions(this.#type, text)
    if (this.#type === 'expression' || first === undefined) return
    this.view.dispatch({
      selection: { anchor: first.toTextOffset(0) },
      effects: EditorView.scrollIntoView(first.start, { y: 'start', yMargin: 40 }),
    })
  }

  setOverlay(overlay: Overlay): void {
    this.view.dispatch({ effects: setOverlay.of(overlay) })
  }
}

function hasOverlayEffect(
  transactions: readonly { readonly effects: readonly StateEffect<unknown>[] }[],
): boolean {
  return transactions.some(({ effects }) => effects.some(effect => effect.is(setOverlay)))
}

function locateExpressions(type: 'expression' | 'policy', text: string): readonly ExpressionLocation[] {
  return type === 'expression' ? [wholeTextLocation(text)] : findExpressions(text)
}

function celHighlighting(type: 'expression' | 'policy'): Extension {
  return StateField.define<DecorationSet>({
    create: state => buildTokenMarks(locateExpressions(type, state.doc.toString())),
    update: (marks, transaction) =>
      transaction.docChanged
        ? buildTokenMarks(locateExpressions(type, transaction.newDoc.toString()))
        : marks,
    provide: field => EditorView.decorations.from(field),
  })
}

/** Tokens beyond this limit are not highlighted. */
const maxTokens = 20_000

function buildTokenMarks(locations: readonly ExpressionLocation[]): DecorationSet {
  const marks = []
  for (const location of locations) {
    let offset = 0
    for (const { type, text } of tokenizeCel(location.source)) {
      const start = offset
      offset += text.length
      if (marks.length >= maxTokens) return Decoration.set(marks, true)
      if (type === 'space') continue
      const [from, to] = [location.toTextOffset(start), location.toTextOffset(offset - 1) + 1]
      if (to > from) marks.push(Decoration.mark({ class: `cel-${type}` }).range(from, to))
    }
  }
  return Decoration.set(marks, true)
}

/** An inline value at the end of a line. It is hidden from screen readers, because the results repeat it. */
function createValueHint(text: string): Decoration {
  const widget = new HintWidget(escapeHidden(text), { className: 'valueHint', ariaHidden: 'true' })
  return Decoration.widget({ widget, side: 1 })
}

interface OverlayState {
  readonly overlay: Overlay
  readonly marks: DecorationSet
}

/** An edit clears the values. The decorations remain until the next evaluation replaces them. */
const overlayField = StateField.define<OverlayState>({
  create: () => ({ overlay: noOverlay, marks: Decoration.none }),
  update: (current, transaction) => {
    for (const effect of transaction.effects)
      if (effect.is(setOverlay))
        return { overlay: effect.value, marks: buildOverlayMarks(effect.value, transaction.newDoc.length) }
    return transaction.docChanged
      ? { overlay: noOverlay, marks: current.marks.map(transaction.changes) }
      : current
  },
  provide: field => EditorView.decorations.from(field, ({ marks }) => marks),
})

function buildOverlayMarks({ issues, lineHints }: Overlay, docLength: number): DecorationSet {
  const marks = issues
    .filter(({ end }) => end <= docLength)
    .map(({ start, end, message }) =>
      Decoration.mark({ class: 'celIssue', attributes: { title: message } }).range(start, end),
    )
  const hints = [...lineHints]
    .filter(([offset]) => offset <= docLength)
    .map(([offset, text]) => createValueHint(text).range(offset))
  return Decoration.set([...marks, ...hints], true)
}

function valueAtCursor(state: EditorState): CursorValue | null {
  const { subexpressions } = state.field(overlayField).overlay
  const subexpression = findSubexpressionAt(subexpressions, state.selection.main.head)
  if (subexpression === null) return null
  const { start, end, value, isError } = subexpression
  return { source: state.sliceDoc(start, Math.min(end, start + 200)), value, isError }
}

const valueTooltip = hoverTooltip((view, position) => {
  const { subexpressions } = view.state.field(overlayField).overlay
  const subexpression = findSubexpressionAt(subexpressions, position)
  if (subexpression === null) return null
  return {
    pos: subexpression.start,
    end: subexpression.end,
    create: () => {
      const dom = document.createElement('div')
      dom.className = 'note'
      dom.textContent = escapeHidden(subexpression.value.slice(0, 2000))
      return { dom }
    },
  }
})

function complete(
  context: CompletionContext,
  type: 'expression' | 'policy',
  sources: CompletionSources,
): CompletionResult | null {
  const location = findExpressionAtCursor(context, locateExpressions(type, context.state.doc.toString()))
  return location === undefined ? null : completeCel(context, location, sources)
}

const paddedTheme = EditorView.theme({
  '.cm-line': { padding: '0 12px' },
  '.cm-content': { padding: '10px 0' },
})

const celTheme = EditorView.theme({
  '.cel-member, .cel-name': { color: 'var(--text-1)' },
  '.cel-root, .cel-keyword': { color: 'var(--accent)' },
  '.cel-call, .cel-macro': { color: 'var(--unknown)' },
  '.cel-string, .cel-number': { color: 'var(--good)' },
  '.cel-operator, .cel-comment': { color: 'var(--text-2)' },
  '.celIssue': {
    textDecoration: 'underline wavy var(--bad)',
    textDecorationSkipInk: 'none',
    textUnderlineOffset: '3px',
  },
  '.valueHint': {
    display: 'inline-block',
    maxWidth: 'calc(100% - 2ch)',
    marginLeft: '2ch',
    padding: '0 6px',
    overflow: 'hidden',
    lineHeight: '1.4',
    textOverflow: 'ellipsis',
    verticalAlign: 'middle',
    whiteSpace: 'pre',
    borderRadius: '3px',
    backgroundColor: 'var(--raised)',
    color: 'var(--text-2)',
    fontSize: '0.92em',
  },
  ...completionStyles,
  '.cm-completionInfo': {
    maxWidth: '320px',
    padding: '6px 8px',
    fontSize: 'var(--size-12)',
    whiteSpace: 'pre-wrap',
  },
})
