import type { Tone } from '#renderer/components/ui/index.ts'
import { healthTone } from '#shared/kinds/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { useProblems } from './ProblemWatchers.tsx'

export interface ProblemBadge {
  readonly tone: Tone
  readonly count: number
  /** For example `3 problems`. */
  readonly text: string
}

/** The problem count of a context. Null if there are no problems or the context is not being checked. */
export function useProblemBadge(context: ContextId): ProblemBadge | null {
  const report = useProblems(context)
  const worst = report?.problems[0]
  if (report === null || worst === undefined) return null
  return {
    tone: healthTone(worst.state) ?? 'unknown',
    count: report.total,
    text: `${report.isPaused ? 'At least ' : ''}${pluralize(report.total, 'problem')}`,
  }
}
