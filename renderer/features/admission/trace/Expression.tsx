import type { ReactNode } from 'react'
import type { ExpressionTrace, TraceStep } from '#shared/apiserver/request/types.ts'
import styles from './StepDetail.module.css'

type Operands = NonNullable<TraceStep['evidence']>[number]['operands']

interface ExpressionProps {
  readonly expression: ExpressionTrace
  /** For a failed expression: the operands to highlight and show the values of. */
  readonly operands?: Operands | undefined
}

/** An evaluated expression with the values that determined its result. */
export function Expression({ expression, operands }: ExpressionProps) {
  const { field, source, result, cost, explanation } = expression
  const values = new Set(operands?.map(({ start, end, value }) => `${source.slice(start, end)} = ${value}`))
  return (
    <div className={styles.expression}>
      <p className="caption-text">
        {`${field}: ${formatResult(result)}`}
        {cost !== undefined && ` · cost ${cost.toLocaleString('en')}`}
      </p>
      <pre>{operands === undefined ? (explanation ?? source) : highlightOperands(source, operands)}</pre>
      {values.size > 0 && <pre className={styles.values}>{[...values].join('\n')}</pre>}
    </div>
  )
}

function highlightOperands(source: string, operands: Operands): ReactNode {
  const parts: ReactNode[] = []
  let position = 0
  for (const { start, end } of operands) {
    // Operands can be nested, as in `labels[key]`.
    if (start < position) continue
    parts.push(source.slice(position, start), <mark key={start}>{source.slice(start, end)}</mark>)
    position = end
  }
  return [...parts, source.slice(position).trimEnd()]
}

function formatResult(result: ExpressionTrace['result']): string {
  if (result.type === 'value') return result.text
  return result.type === 'error' ? `error (${result.message})` : `unknown (${result.why})`
}
