import { useMemo } from 'react'
import { useVisibleStream } from '#renderer/components/charts/useVisibleStream.ts'
import { useProblems } from '#renderer/components/problems/ProblemWatchers.tsx'
import { type ClusterProblems, selectGaps, selectWithClusterScope } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

interface ScopedProblems {
  readonly report: ClusterProblems | null
  /** The number of problems in other namespaces. */
  readonly hiddenCount: number
}

const maxProblems = 100

/** The problems that affect the namespaces, and the gaps that matter for them. Empty `namespaces` means all. */
export function useScopedProblems(context: ContextId, namespaces: readonly string[]): ScopedProblems {
  const shared = useProblems(context)
  // The shared report has only the worst problems of the cluster, which may all be in other namespaces.
  const needsAll = namespaces.length > 0 && shared !== null && shared.total > shared.problems.length
  const all = useVisibleStream(
    'graph.problems',
    needsAll ? { context, isBackground: false, listAll: true } : null,
  )
  const report = needsAll ? all.value : shared
  return useMemo(() => {
    if (report === null || namespaces.length === 0) return { report, hiddenCount: 0 }
    const problems = selectWithClusterScope(report.problems, namespaces)
    const scoped = { problems: problems.slice(0, maxProblems), total: problems.length }
    return {
      report: { ...report, ...scoped, unreadable: selectGaps(report, namespaces) },
      hiddenCount: report.total - problems.length,
    }
  }, [report, namespaces])
}
