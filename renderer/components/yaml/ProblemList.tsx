import { Button } from '#renderer/components/ui/index.ts'
import { pluralize } from '#shared/text/index.ts'
import type { EditorProblem } from './manifestView.ts'
import styles from './ProblemList.module.css'

interface ProblemListProps {
  readonly problems: readonly EditorProblem[]
  readonly onGoTo: (problem: EditorProblem) => void
  /** Omitted in read-only editors. */
  readonly onFix?: (problem: EditorProblem) => void
}

const severityIcons = { error: '■', warning: '▲', note: '●' } as const
const severityLabels = { error: 'Error', warning: 'Warning', note: 'Note' } as const
const severityTones = { error: 'bad', warning: 'warning', note: undefined } as const
/** Limits only the list. The editor marks every problem. */
const maxRows = 100

/** Lists problems by line. Clicking a row jumps to it, and fixable problems have a button. */
export function ProblemList({ problems, onGoTo, onFix }: ProblemListProps) {
  const hiddenCount = problems.length - maxRows
  return (
    <section className={styles.problems} aria-label="Problems">
      <p className={styles.summary}>
        <span role="status">{formatSummary(problems)}</span>
        {problems.length > 0 && <span className="tertiary-text">F8: next problem</span>}
        <span className="tertiary-text">Esc, then Tab: leave editor</span>
      </p>
      {problems.length > 0 && (
        <ul className={styles.list}>
          {problems.slice(0, maxRows).map((problem, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: problems may be identical
            <li key={index} className={styles.row}>
              <button type="button" className={styles.location} onClick={() => onGoTo(problem)}>
                <span
                  className={styles.mark}
                  data-tone={severityTones[problem.severity]}
                  title={severityLabels[problem.severity]}
                >
                  {severityIcons[problem.severity]}
                </span>
                <span className="secondary-text mono tabular">
                  {problem.line}:{problem.column}
                </span>
                <span className="break-anywhere">{problem.message}</span>
              </button>
              {problem.fix !== undefined && onFix !== undefined && (
                <Button variant="quiet" onPress={() => onFix(problem)}>
                  {problem.fix.title}
                </Button>
              )}
            </li>
          ))}
          {hiddenCount > 0 && (
            <li className={styles.more}>{pluralize(hiddenCount, 'more problem')} not listed</li>
          )}
        </ul>
      )}
    </section>
  )
}

function formatSummary(problems: readonly EditorProblem[]): string {
  const parts = (['error', 'warning', 'note'] as const).flatMap(severity => {
    const count = problems.filter(problem => problem.severity === severity).length
    return count === 0 ? [] : [pluralize(count, severity)]
  })
  return parts.length === 0 ? 'No YAML errors' : parts.join(', ')
}
