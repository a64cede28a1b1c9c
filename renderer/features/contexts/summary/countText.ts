import type { Tone } from '#renderer/components/ui/index.ts'
import type { ClusterCount, ClusterProblems } from '#shared/ipc/index.ts'
import { healthTone } from '#shared/kinds/index.ts'

export const loadingCount: ClusterCount = { count: null, gaps: [] }

/** A count with gaps is a lower bound, so it is never shown as 0 or as healthy. */
export function describeCount({ count, tone, note = '', gaps }: ClusterCount): {
  readonly text: string
  readonly note: string
  readonly tone: Tone | undefined
} {
  if (count === null) return { text: 'Checking…', note: '', tone: undefined }
  if (gaps.length === 0) return { text: count.toLocaleString('en'), note, tone }
  if (count === 0) return { text: 'Unknown', note, tone: 'unknown' }
  return { text: `At least ${count.toLocaleString('en')}`, note, tone: tone ?? 'unknown' }
}

export function countProblems(report: ClusterProblems | null): ClusterCount {
  if (report === null) return loadingCount
  const { problems, total, complete, isPaused, staleSince, unreadable } = report
  const gaps = unreadable.map(({ error }) => error.message)
  if (staleSince !== null) gaps.push('Live updates stopped.')
  if (isPaused) gaps.push('The cluster is too large to check in the background. Open Overview to check it.')
  else if (!complete && total === 0) return loadingCount
  else if (!complete) gaps.push('Some checks are still running.')
  const tone = problems[0] === undefined ? 'good' : (healthTone(problems[0].state) ?? 'unknown')
  return { count: total, tone, gaps }
}
