import {
  Chip,
  EmptyState,
  ErrorState,
  ScrollRegion,
  StatusIcon,
  type Tone,
} from '#renderer/components/ui/index.ts'
import type { EvaluatedExpression, KindSchema, PlaygroundResult } from '#shared/ipc/index.ts'
import { describeIssue } from '#shared/policy/authoring/issues.ts'
import { excerpt } from '#shared/text/index.ts'
import { CelExpression } from '../detail/CelExpression.tsx'
import { CodeText } from '../detail/CodeText.tsx'
import { fieldTitle, formatCost, getCostPercent } from './costs.ts'
import { formatEvaluationError } from './evaluationErrors.ts'
import styles from './Playground.module.css'
import type { Evaluation } from './useEvaluation.ts'

export interface ResultsProps {
  /** The schema of the selected kind. Null if no kind is selected or the schema has not loaded. */
  readonly schema: KindSchema | null
  readonly evaluation: Evaluation
  /** Describes what the request is missing. Empty if the request is complete. */
  readonly missingInputHint: string
  readonly isEmpty: boolean
}

/** Shows each expression's result, intermediate values, cost and errors. */
export function Results({ schema, evaluation, missingInputHint, isEmpty }: ResultsProps) {
  const { result, error, isOutdated } = evaluation
  if (isEmpty)
    return (
      <EmptyState
        title="Enter a CEL expression"
        detail="Shows the result and all intermediate values. Expressions are evaluated locally for the cluster’s Kubernetes version."
      />
    )
  if (result === null)
    return error === null ? (
      <EmptyState title="Evaluating…" />
    ) : (
      <ErrorState title="Evaluation failed" error={error} />
    )
  return (
    <ScrollRegion
      className={`${styles.results} ${isOutdated ? styles.outdated : ''}`}
      aria-label="Values"
      aria-busy={isOutdated}
    >
      {missingInputHint !== '' && (
        <p className={styles.missing}>
          <StatusIcon tone="unknown" />
          <span>{missingInputHint}</span>
        </p>
      )}
      {error !== null && (
        <p className={styles.problem} role="status">
          <StatusIcon tone="bad" /> {error.message} Showing results for the previous input.
        </p>
      )}
      <ResultBody result={result} schema={schema} />
    </ScrollRegion>
  )
}

function ResultBody({
  result,
  schema,
}: Pick<ResultsProps, 'schema'> & { readonly result: PlaygroundResult }) {
  if (result.state === 'invalid')
    return (
      <p className={styles.problem} role="status">
        <StatusIcon tone="warning" />
        <span>
          {result.part === 'request' ? 'Invalid request: ' : 'Invalid input: '}
          {result.error.message}
          {result.part === 'request' && result.error.kind === 'denied' && manualEntryHint}
          {result.line !== undefined &&
            ` Line ${result.line}${result.column === undefined ? '' : `, column ${result.column}`}.`}
        </span>
      </p>
    )
  return (
    <>
      {result.expressions.length === 0 && (
        <p className="help-text break-anywhere">The policy has no expressions.</p>
      )}
      {result.expressions.map(expression => (
        <Expression key={expression.field} expression={expression} schema={schema} />
      ))}
      {result.assumptions.map(assumption => (
        <p key={assumption} className="help-text break-anywhere">
          <CodeText>{assumption}</CodeText>
        </p>
      ))}
    </>
  )
}

/** Appended to the error if reading the object is forbidden. */
const manualEntryHint = '. To enter the object manually, select YAML in the Object menu.'

interface ExpressionProps extends Pick<ResultsProps, 'schema'> {
  readonly expression: EvaluatedExpression
}

function Expression({ expression, schema }: ExpressionProps) {
  const { field, type, cost, explanation, source, issues } = expression
  const title = fieldTitle(field)
  const isCompiled = issues.length === 0
  return (
    <article className={styles.expression} aria-label={title}>
      <header className={styles.expressionHeader}>
        <h2 className="item-title">{title}</h2>
        <ResultChip expression={expression} />
        <span className="spacer" />
        {type !== '' && <code className="mono-text caption-text">{type}</code>}
      </header>
      <ResultText expression={expression} schema={schema} />
      {isCompiled && explanation !== source && (
        <CelExpression label={`${title} with evaluated values`} expression={explanation} />
      )}
      {issues.map(({ message, line, column, offset }) => (
        <p key={`${offset} ${message}`} className={styles.problem}>
          <StatusIcon tone="bad" />
          <span>
            {describeIssue(message, source)}
            {offset >= 0 && <span className="secondary-text">{` · line ${line}, column ${column}`}</span>}
          </span>
        </p>
      ))}
      {isCompiled && (
        <div className="row caption-text tabular">
          <meter
            className={styles.meter}
            min={0}
            max={100}
            high={80}
            value={getCostPercent(cost)}
            aria-label={`CEL cost of ${title}`}
          />
          <span>{formatCost(cost)}</span>
        </div>
      )}
    </article>
  )
}

function ResultChip({ expression: { type, result, issues, field } }: Pick<ExpressionProps, 'expression'>) {
  if (issues.length > 0) return <Chip tone="bad">does not compile</Chip>
  if (result.type === 'error') return <Chip tone="bad">error</Chip>
  if (result.type === 'unknown') return <Chip tone="unknown">unknown</Chip>
  if (type !== 'bool') return null
  return <Chip tone={boolTone(field, result.text)}>{result.text}</Chip>
}

/** Only a validation denies the request when it evaluates to false. */
function boolTone(field: string, text: string): Tone | undefined {
  if (!/validations\[\d+\]\.expression$/.test(field)) return undefined
  return text === 'true' ? 'good' : text === 'false' ? 'bad' : undefined
}

/** Longer values are truncated. */
const maxValueLength = 4000

function ResultText({ expression, schema }: ExpressionProps) {
  const { type, result, issues } = expression
  if (issues.length > 0) return null
  if (result.type === 'error')
    return <p className={styles.problem}>{formatEvaluationError(result.message, expression, schema)}</p>
  if (result.type === 'unknown') return <p className="help-text break-anywhere">{result.reason}</p>
  if (type === 'bool') return null
  return <pre className={styles.value}>{excerpt(result.text, maxValueLength)}</pre>
}
