import { autocompletion, type CompletionContext, type CompletionResult } from '@codemirror/autocomplete'
import type { Extension, Text } from '@codemirror/state'
import { EditorView, hoverTooltip, type Tooltip } from '@codemirror/view'
import { completeCel, placeAtCursor } from '#renderer/components/cel/completionSource.ts'
import { documentPlaces, maxParsedLength } from '#renderer/components/cel/places.ts'
import type { CelScope, CelSetup, KindName } from '#renderer/components/cel/targets.ts'
import { completionStyles } from './look.ts'
import { hintAt, type KnownSchema, suggestionsAt } from './suggest.ts'

interface CelHints {
  readonly scopes: readonly CelScope[]
  readonly functions: CelSetup['functions']
}

/** Schema-based completion and hover documentation. */
export function fieldHints(known: KnownSchema, cel: () => CelHints): Extension {
  return [
    autocompletion({
      override: [context => completeExpression(context, known, cel()) ?? complete(context, known)],
      icons: false,
    }),
    hoverTooltip((view, position) => documentation(view.state.doc, position, known), { hideOnChange: true }),
    look,
  ]
}

function linesOf(text: Text) {
  return { count: text.lines, line: (number: number) => text.line(number).text }
}

/** Completes CEL with the fields of the first kind that the policy or webhook matches. */
function completeExpression(
  context: CompletionContext,
  known: KnownSchema,
  { scopes, functions }: CelHints,
): CompletionResult | null {
  if (scopes.length === 0 || context.state.doc.length > maxParsedLength) return null
  const text = context.state.doc.toString()
  const schemaOf = (name: KindName | null = null) => name && known(name.apiVersion, name.kind)
  for (const { document, prefix, kinds, paramKind, variables } of scopes) {
    const place = placeAtCursor(context, documentPlaces(text, document))
    if (place?.field.startsWith(prefix))
      return completeCel(context, place, {
        functions,
        variables,
        schema: schemaOf(kinds[0]),
        params: schemaOf(paramKind),
      })
  }
  return null
}

function complete({ state, pos, explicit }: CompletionContext, known: KnownSchema): CompletionResult | null {
  const line = state.doc.lineAt(pos)
  const found = suggestionsAt(linesOf(state.doc), line.number, pos - line.from, known)
  if (found === null || (!explicit && line.from + found.from === pos)) return null
  return {
    from: line.from + found.from,
    validFor: /^[\w./-]*$/,
    options: found.options.map(({ label, text, detail, info, rank }) => ({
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

function documentation(text: Text, position: number, known: KnownSchema): Tooltip | null {
  const line = text.lineAt(position)
  const hint = hintAt(linesOf(text), line.number, position - line.from, known)
  if (hint === null) return null
  return {
    pos: line.from + hint.from,
    end: line.from + hint.to,
    create: () => {
      const dom = document.createElement('div')
      dom.className = 'note'
      const head = dom.appendChild(document.createElement('div'))
      head.className = 'noteHead'
      head.textContent = hint.type === '' ? hint.title : `${hint.title}: ${hint.type}`
      dom.append(hint.text)
      return { dom }
    },
  }
}

const look = EditorView.theme({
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
