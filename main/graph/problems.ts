import { isAppError } from '../../shared/errors/index.ts'
import type { ClusterProblem, ClusterProblems } from '../../shared/ipc/index.ts'
import type { Cause } from '../../shared/kinds/index.ts'
import { listAt, numberAt } from '../../shared/kube/index.ts'
import type { ApiClient } from '../api/index.ts'
import { acceptOf } from '../watch/index.ts'
import { severityOf } from './causes.ts'
import { Diagnosis } from './diagnosis.ts'
import { type Fact, linkedObject, podKind } from './facts.ts'
import type { Compute } from './liveGraph.ts'
import { problemKinds, requireScope } from './scope.ts'

type Problems = Pick<ClusterProblems, 'problems' | 'total' | 'isPaused'> & { readonly complete?: false }

interface Tally {
  cause: Cause
  readonly roots: Set<Fact>
  pods: number
}

const maxProblems = 100
const maxAffected = 8
/** Larger clusters are checked only while a view shows the result. */
const maxBackgroundPods = 5000

/** Groups the failing objects of a cluster by root cause. */
export function findProblems(isBackground: boolean): Compute<Problems> {
  let podCount: Promise<number> | undefined
  return async (reader, now, slicer) => {
    if (isBackground) {
      podCount ??= countPods(reader.api)
      if ((await podCount) > maxBackgroundPods)
        return { problems: [], total: 0, isPaused: true, complete: false }
    }
    requireScope(reader, problemKinds, '')
    const diagnosis = new Diagnosis(reader, now)
    const tallies = new Map<string, Tally>()
    for (const fact of reader.graph.suspects) {
      if (slicer.isSpent()) await slicer.pause()
      const cause = diagnosis.explain(fact)?.cause
      if (cause === undefined) continue
      const tally = tallies.get(cause.id) ?? { cause, roots: new Set(), pods: 0 }
      tallies.set(cause.id, tally)
      if (isEarlier(cause, tally.cause)) tally.cause = cause
      tally.roots.add(reader.graph.rootOf(fact) ?? fact)
      if (fact.kind === podKind) tally.pods++
    }
    const problems = [...tallies.values()].sort(worstFirst).slice(0, maxProblems).map(problemOf)
    return { problems, total: tallies.size, isPaused: false }
  }
}

/** Picks the same cause to represent a problem, whatever the order of the objects. */
function isEarlier(a: Cause, b: Cause): boolean {
  const order = (a.since || Number.MAX_VALUE) - (b.since || Number.MAX_VALUE)
  return order === 0 ? a.responsible.name < b.responsible.name : order < 0
}

function worstFirst(a: Tally, b: Tally): number {
  return (
    severityOf(b.cause.state) - severityOf(a.cause.state) ||
    b.roots.size - a.roots.size ||
    b.pods - a.pods ||
    b.cause.since - a.cause.since ||
    (a.cause.id < b.cause.id ? -1 : 1)
  )
}

function problemOf({ cause, roots, pods }: Tally): ClusterProblem {
  const affected = [...roots].sort((a, b) => (a.id < b.id ? -1 : 1)).slice(0, maxAffected)
  return { ...cause, affected: affected.map(linkedObject), affectedCount: roots.size, podCount: pods }
}

/** 0 if the count cannot be read. The watches then report the reason. */
async function countPods({ session }: ApiClient): Promise<number> {
  try {
    const accept = acceptOf('metadata', 'list')
    const response = await session.request({
      method: 'GET',
      path: '/api/v1/pods',
      query: { limit: 1 },
      accept,
      purpose: 'list pods',
    })
    const list = await response.json()
    return listAt(list, 'items').length + (numberAt(list, 'metadata', 'remainingItemCount') ?? 0)
  } catch (error) {
    if (isAppError(error)) return 0
    throw error
  }
}
