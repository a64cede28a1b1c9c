import { type ReactNode, useState } from 'react'
import { Button } from '#renderer/components/ui/index.ts'
import type { ClusterProblem } from '#shared/ipc/index.ts'
import { OverviewRow, type OverviewRowProps } from './OverviewRow.tsx'
import styles from './Problems.module.css'

interface ProblemGroupProps extends Omit<OverviewRowProps, 'problem'> {
  readonly title: string
  readonly problems: readonly ClusterProblem[]
  /** Shown in the last line. A group with neither problems nor notes is hidden. */
  readonly notes?: readonly ReactNode[]
}

const initialCount = 10
const pageSize = 100

/** The problems that do the same kind of harm. */
export function ProblemGroup({ title, problems, notes = [], ...rowProps }: ProblemGroupProps): ReactNode {
  const [limit, setLimit] = useState(initialCount)
  if (problems.length === 0 && !notes.some(Boolean)) return null
  const nextCount = Math.min(problems.length - limit, pageSize)
  return (
    <section className="stack gap-1" aria-label={title}>
      <h3 className="section-title">{title}</h3>
      <div className={styles.group}>
        <ol className="small hide-empty" aria-label={title}>
          {problems.slice(0, limit).map(problem => (
            <OverviewRow key={`${'when' in problem} ${problem.id}`} {...rowProps} problem={problem} />
          ))}
        </ol>
        <div className={styles.notes}>
          {problems.length > initialCount && (
            <Button onPress={() => setLimit(nextCount > 0 ? limit + pageSize : initialCount)}>
              {nextCount > 0 ? `Show ${nextCount} more` : 'Show fewer'}
            </Button>
          )}
          {notes}
        </div>
      </div>
    </section>
  )
}
