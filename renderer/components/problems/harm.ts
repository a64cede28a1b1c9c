import type { ClusterProblem } from '#shared/ipc/index.ts'

/** A predicted problem has done no harm yet. */
export function getHarm(problem: ClusterProblem): NonNullable<ClusterProblem['harm']> {
  return 'when' in problem ? 'atRisk' : (problem.harm ?? (problem.blocksRequests ? 'blocked' : 'down'))
}

export function getProblemTone(problem: ClusterProblem): 'bad' | 'warning' | 'unknown' {
  if (problem.state === 'unknown') return 'unknown'
  return problem.state === 'degraded' && getHarm(problem) !== 'atRisk' ? 'bad' : 'warning'
}
