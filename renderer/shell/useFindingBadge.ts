import { useProblems } from '#renderer/components/problems/ProblemWatchers.tsx'
import { useFindings } from '#renderer/platform/live/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { type FindingBadge, getFindingBadge } from './findingBadge.ts'

/** The badge of Findings in the sidebar. It starts with the background checks, so that the first view loads first. */
export function useFindingBadge(context: ContextId, isShown: boolean): FindingBadge | null {
  const { value } = useFindings(useProblems(context) !== null || isShown ? context : null)
  return value && getFindingBadge(value.findings)
}
