import { autocompletion, type CompletionContext, type CompletionResult } from '@codemirror/autocomplete'
import type { Extension, Text } from '@codemirror/state'
import { EditorView, hoverTooltip, type Tooltip } from '@codemirror/view'
import { completeCel, findExpressionAtCursor } from '#renderer/components/cel/completionSource.ts'
import { findDocumentExpressions, maxParsedLength } from '#renderer/components/cel/locations.ts'
import type { CelEditorContext, CelScope, KindRef } from '#renderer/components/cel/targets.ts'
import { completionStyles } from './appearance.ts'
import { getFieldHint, getSuggestions, type SchemaLookup } from './suggest.ts'

interface CelHints {
  readonly scopes: readonly CelScope[]
  readonly functions: CelEditorContext['functions']
}

/** Schema-based completion and hover documentation. */
export function createFieldHints(getSchema: SchemaLookup, getCelHints: () => CelHints): Extension {
  return [
    autocompletion({
      override: [
        context => completeExpression(context, getSchema, getCelHints()) ?? completeField(context, getSchema),
      ],
      icons: false,
    }),
    hoverTooltip((view, position) => createHoverTooltip(view.state.doc, position, getSchema), {
      hideOnChange: true,
    }),
    hintTheme,
  ]
}

function toLineReader(text: Text) {
  return { count: text.lines, line: (lineNumber: number) => text.line(lineNumber).text }
}

/** Completes CEL with the fields of the first kind that the policy or webhook matches. */
function completeExpression(
  context: CompletionContext,
  getSchema: SchemaLookup,
  { scopes, functions }: CelHints,
): CompletionResult | null {
  if (scopes.length === 0 || context.state.doc.length > maxParsedLength) return null
  const text = context.state.doc.toString()
  const lookUpSchema = (name: KindRef | null = null) => name && getSchema(name.apiVersion, name.kind)
  for (const { documentIndex, pathPrefix, kinds, paramKind, variables } of scopes) {
    const expression = findExpressionAtCursor(context, findDocumentExpressions(text, documentIndex))
    if (expression?.field.startsWith(pathPrefix))
      return completeCel(context, expression, {
        functions,
        variables,
        schema: lookUpSchema(kinds[0]),
        params: lookUpSchema(paramKind),
      })
  }
  return null
}

function completeField(
  { state, pos, explicit }: CompletionContext,
  getSchema: SchemaLookup,
): CompletionResult | null {
  const line = state.doc.lineAt(pos)
  const suggestions = getSuggestions(toLineReader(state.doc), line.number, pos - line.from, getSchema)
  if (suggestions === null || (!explicit && line.from + suggestions.from === pos)) return null
  return {
    from: line.from + suggestions.from,
    validFor: /^[\w./-]*$/,
    options: suggestions.options.map(({ label, text, detail, info, rank }) => ({
      label,
      detail,
      boost: rank,
      ...(info === '' ? {} : { info }),
      apply: (view, _option, from, to) => {
        // Do not insert a second colon if the line already has one.
        const rest = view.state.sliceDoc(to, view.state.doc.lineAt(to).to)
        const insert = /^\s*:/.test(rest) ? label : text
        view.dispatch({
          changes: { from, to, insert },
          selection: { anchor: from + insert.length },
          userEvent: 'input.complete',
        })
      },
    })),
  }
}

function createHoverTooltip(text: Text, position: number, getSchema: SchemaLookup): Tooltip | null {
  const line = text.lineAt(position)
  const hint = getFieldHint(toLineReader(text), line.number, position - line.from, getSchema)
  if (hint === null) return null
  return {
    pos: line.from + hint.from,
    end: line.from + hint.to,
    create: () => {
      const dom = document.createElement('div')
      dom.className = 'note'
      const header = dom.appendChild(document.createElement('div'))
      header.className = 'noteHead'
      header.textContent = hint.type === '' ? hint.title : `${hint.title}: ${hint.type}`
      dom.append(hint.text)
      return { dom }
    },
  }
}

const hintTheme = EditorView.theme({
  ...completionStyles,
  '.cm-completionInfo': {
    maxWidth: '360px',
    maxHeight: '240px',
    overflow: 'auto',
    padding: '6px 8px',
    fontSize: 'var(--size-12)',
    whiteSpace: 'pre-wrap',
  },
})
