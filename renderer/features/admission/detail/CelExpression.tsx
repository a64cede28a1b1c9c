import type { ReactNode } from 'react'
import { StatusIcon } from '#renderer/components/ui/index.ts'
import { formatCel, type Piece } from '#shared/admission/model/celFormat.ts'
import { type Token, tokenizeCel } from '#shared/admission/model/celTokens.ts'
import {
  parseTypeWarning,
  type TypeDiagnostic,
  type TypeWarning,
} from '#shared/admission/model/typeChecking.ts'
import styles from './CelExpression.module.css'

export interface CelExpressionProps {
  readonly expression: string
  /** Accessible name, e.g. `Validation 1`. */
  readonly label: string
  /** The API server's type-checking warnings for this expression. */
  readonly warnings?: readonly TypeWarning[]
}

/** A formatted and highlighted CEL expression. Type-checking issues are marked and listed below it. */
export function CelExpression({ expression, label, warnings = [] }: CelExpressionProps) {
  const issues = warnings.flatMap(parseTypeWarning)
  return (
    <div className={issues.length > 0 ? styles.warned : undefined}>
      <section className={styles.block} aria-label={label}>
        <pre className={styles.code}>{formatCel(markTokens(expression, issues)).map(renderPiece)}</pre>
      </section>
      {issues.map(issue => (
        <div key={`${issue.line}:${issue.column}:${issue.message}`} className={styles.warning}>
          <StatusIcon tone="warning" />
          <span className="body-text shrinkable">
            {issue.message}
            <span className="secondary-text">{formatLocation(issue)}</span>
          </span>
        </div>
      ))}
    </div>
  )
}

function renderPiece(piece: Piece<MarkedToken>, index: number): ReactNode {
  if (typeof piece === 'string') return piece
  return (
    <span key={index} className={`${styles[piece.type] ?? ''} ${piece.isMarked ? styles.marked : ''}`}>
      {piece.text}
    </span>
  )
}

function formatLocation({ line, column, kinds }: TypeDiagnostic): string {
  const position = line === 0 ? '' : ` · line ${line}, column ${column}`
  return `${kinds.length === 0 ? '' : ` · for ${kinds.join(', ')}`}${position}`
}

interface MarkedToken extends Token {
  readonly isMarked: boolean
}

// The type checker points at the dot of a field access, so the following name is marked too.
function markTokens(expression: string, issues: readonly TypeDiagnostic[]): readonly MarkedToken[] {
  const lineStarts = [0]
  for (const match of expression.matchAll(/\n/g)) lineStarts.push(match.index + 1)
  const positions = issues
    .filter(({ line }) => line > 0)
    .map(({ line, column }) => (lineStarts[line - 1] ?? 0) + column - 1)
  const marked: MarkedToken[] = []
  let offset = 0
  let shouldMarkNext = false
  for (const token of tokenizeCel(expression.trimEnd())) {
    const hasIssue = positions.some(position => position >= offset && position < offset + token.text.length)
    marked.push({ ...token, isMarked: hasIssue || shouldMarkNext })
    shouldMarkNext = hasIssue && token.text === '.'
    offset += token.text.length
  }
  return marked
}
