import { useEffect, useMemo, useState } from 'react'
import { findExpressions, wholeTextLocation } from '#renderer/components/cel/locations.ts'
import { useLatest } from '#renderer/components/ui/index.ts'
import { useTextEditor } from '#renderer/components/yaml/index.ts'
import { useCall } from '#renderer/platform/live/index.ts'
import type { EvaluatedExpression, KindSchema, KnownFunction } from '#shared/ipc/index.ts'
import { CelEditor, type CursorValue, noOverlay, type Overlay } from './editor.ts'
import { formatEvaluationError, stripErrorPrefix } from './evaluationErrors.ts'
import { formatLineHints, getIssueMarks, getLineHints, getSubexpressions } from './hints.ts'
import styles from './Playground.module.css'

export interface CelFieldProps {
  /** The editor is created for one type, so also pass this as the `key`. */
  readonly type: 'expression' | 'policy'
  readonly text: string
  readonly onChange: (text: string) => void
  /** The latest evaluation results, which may be for an earlier version of the text. */
  readonly expressions: readonly EvaluatedExpression[]
  readonly schema: KindSchema | null
  /** The schema of the policy's `paramKind`. */
  readonly params: KindSchema | null
  /** The API server's minor version. */
  readonly minor: number
}

const noFunctions: readonly KnownFunction[] = []

/** The Playground editor, with the value at the cursor shown below it. */
export function CelField(props: CelFieldProps) {
  const { type, text, expressions } = props
  const [cursor, setCursor] = useState<CursorValue | null>(null)
  const functions = useCall('admission.functions', { minor: props.minor }).value ?? noFunctions
  const variables = useMemo(() => (type === 'policy' ? parseVariableNames(text) : []), [type, text])
  const latest = useLatest({ ...props, functions, variables })
  const [containerRef, editorRef] = useTextEditor(
    container =>
      new CelEditor(container, {
        label: type === 'policy' ? 'Policy' : 'Expression',
        type,
        text,
        placeholder: placeholders[type],
        onChange: next => latest.current.onChange(next),
        onCursorValue: setCursor,
        completions: () => latest.current,
      }),
  )
  useEffect(() => {
    // Focus an empty editor. Retry once, because the control that opened it may briefly keep focus.
    const focusIfEmpty = () => {
      if (latest.current.text === '' && isNothingFocused()) editorRef.current?.focus()
    }
    focusIfEmpty()
    const timer = setTimeout(focusIfEmpty, 250)
    return () => clearTimeout(timer)
  }, [])
  useEffect(() => editorRef.current?.setText(text), [text])
  const overlay = useMemo(() => buildOverlay(type, text, expressions), [type, text, expressions])
  useEffect(() => editorRef.current?.setOverlay(overlay), [overlay])
  return (
    <div className="pane">
      <div ref={containerRef} className="editor-area" />
      <p className={styles.cursorValue} aria-label="Value at the cursor" role="note">
        {cursor === null ? (
          <span className="secondary-text">
            {overlay === noOverlay
              ? 'Press Ctrl+Space for suggestions'
              : 'Move the cursor onto an expression to see its value'}
          </span>
        ) : (
          <>
            <code>{cursor.source}</code>
            <span className="secondary-text">{cursor.isError ? 'fails:' : '='}</span>
            <code className="tone-text" data-tone={cursor.isError ? 'bad' : 'good'}>
              {cursor.isError ? formatCursorError(cursor, expressions, props.schema) : cursor.value}
            </code>
          </>
        )}
      </p>
    </div>
  )
}

function isNothingFocused(): boolean {
  const { activeElement } = document
  return (
    activeElement === null || activeElement === document.body || activeElement.matches('[data-view-active]')
  )
}

/** Formats the error at the cursor the same way as the results pane. */
function formatCursorError(
  { value }: CursorValue,
  expressions: readonly EvaluatedExpression[],
  schema: KindSchema | null,
): string {
  const failing = expressions.find(
    ({ result }) => result.type === 'error' && value === stripErrorPrefix(result.message),
  )
  return failing === undefined ? value : formatEvaluationError(value, failing, schema)
}

const placeholders = {
  expression: "object.spec.replicas <= 5 && object.metadata.name.startsWith('web')",
  policy: 'Paste a ValidatingAdmissionPolicy or MutatingAdmissionPolicy as YAML.',
} as const

function buildOverlay(
  type: 'expression' | 'policy',
  text: string,
  expressions: readonly EvaluatedExpression[],
): Overlay {
  if (expressions.length === 0 || text === '') return noOverlay
  const allLocations = type === 'expression' ? [wholeTextLocation(text)] : findExpressions(text)
  const locations = new Map(allLocations.map(location => [location.field, location]))
  const located = expressions.flatMap(expression => {
    const location = locations.get(expression.field)
    return location === undefined ? [] : [{ expression, location }]
  })
  return {
    issues: located.flatMap(({ expression, location }) => getIssueMarks(expression, location)),
    subexpressions: located.flatMap(({ expression, location }) => getSubexpressions(expression, location)),
    lineHints: formatLineHints(
      text,
      located.flatMap(({ expression, location }) => getLineHints(expression, location)),
    ),
  }
}

/** Extracts a policy's variable names from YAML that may be incomplete. */
function parseVariableNames(text: string): readonly string[] {
  const block =
    /^ *variables:[^\n]*\n((?:[ \t]*-[^\n]*\n?|[ \t]+[^\n]*\n?|\n)*)/m.exec(text.slice(0, 100_000))?.[1] ?? ''
  return [...block.matchAll(/^[ \t-]*name:[ \t]*["']?([A-Za-z_]\w*)/gm)].map(match => match[1] ?? '')
}
