import { type GraphResource, podKind, toLinkedObject } from '#main/cluster/model/index.ts'
import type { Steps } from '#shared/async/index.ts'
import type { ClusterProblem, ClusterProblems } from '#shared/ipc/index.ts'
import type { Cause, Evidence, LinkedObject } from '#shared/kinds/index.ts'
import { idOfObject, severityOf } from './causes.ts'
import type { Diagnosis } from './diagnosis.ts'
import { effectOrder, type Outage } from './rootCauses.ts'

interface CauseGroup extends Outage {
  cause: Cause
  /** The topmost owners of the affected objects, by ID. */
  readonly roots: Map<string, LinkedObject>
  /** The errors that stalled controllers report, by cause ID. */
  readonly errors: Map<string, Evidence>
  podCount: number
}

const maxProblems = 100
const maxAffected = 8
const maxEvidence = 10

/** Groups the reported failures and the problems of these objects by root cause, and ranks them by effect. */
export function* listProblems(
  diagnosis: Diagnosis,
  resources: Iterable<GraphResource>,
  listAll: boolean,
): Steps<Pick<ClusterProblems, 'problems' | 'total'>> {
  const groups = yield* groupByCause(diagnosis, resources)
  return {
    problems: groups
      .slice(0, listAll ? undefined : maxProblems)
      .map(group => toProblem(group, listAll ? undefined : maxAffected)),
    total: groups.length,
  }
}

function* groupByCause(
  diagnosis: Diagnosis,
  resources: Iterable<GraphResource>,
): Steps<readonly CauseGroup[]> {
  const { graph } = diagnosis.model
  const groups = new Map<string, CauseGroup>()
  for (const [id, outage] of diagnosis.rootCauses.outages) {
    const affected = outage.failures.flatMap(({ responsibleObject, affected = [] }) => [
      responsibleObject,
      ...affected,
    ])
    groups.set(id, createGroup(outage, affected))
  }
  for (const resource of resources) {
    yield
    const cause = diagnosis.causeOf(resource)
    if (cause === null) continue
    const explanation = diagnosis.explain(resource)
    const { effect = cause.state === 'degraded' ? 'failing' : 'stuck', chain = [] } = explanation ?? {}
    const group =
      groups.get(cause.id) ?? createGroup({ cause, effect, chain, failures: [], suggestedFix: '' })
    groups.set(cause.id, group)
    if (explanation?.blockedId && explanation.cause.id !== cause.id)
      group.errors.set(explanation.cause.id, {
        text: explanation.cause.detail,
        observedAt: explanation.cause.since,
      })
    if (isEarlier(cause, group.cause)) group.cause = cause
    const root = graph.rootOf(resource) ?? resource
    group.roots.set(root.id, toLinkedObject(root))
    if (resource.kind === podKind) group.podCount++
  }
  return [...groups.values()].sort(bySeverity)
}

function createGroup(outage: Outage, affected: readonly LinkedObject[] = []): CauseGroup {
  const roots = new Map(affected.map(item => [idOfObject(item), item]))
  return { ...outage, roots, errors: new Map(), podCount: 0 }
}

/** Orders causes by time, then name, so that a group's representative cause is deterministic. */
function isEarlier(a: Cause, b: Cause): boolean {
  const order = (a.since || Number.MAX_VALUE) - (b.since || Number.MAX_VALUE)
  const keyOf = ({ responsibleObject, title, detail }: Cause): string =>
    `${responsibleObject.name} ${title} ${idOfObject(responsibleObject)} ${detail}`
  return order === 0 ? keyOf(a) < keyOf(b) : order < 0
}

function bySeverity(a: CauseGroup, b: CauseGroup): number {
  return (
    effectOrder.indexOf(a.effect) - effectOrder.indexOf(b.effect) ||
    severityOf(b.cause.state) - severityOf(a.cause.state) ||
    b.roots.size - a.roots.size ||
    b.podCount - a.podCount ||
    b.cause.since - a.cause.since ||
    (a.cause.id < b.cause.id ? -1 : 1)
  )
}

function toProblem(
  { cause, effect, chain, failures, suggestedFix, roots, errors, podCount }: CauseGroup,
  limit?: number,
): ClusterProblem {
  // The title and detail describe only the first failure.
  const evidence = failures.flatMap(({ title, detail, evidence = [] }, index) =>
    index === 0 || detail === cause.detail ? evidence : [{ text: `${title}. ${detail}`, observedAt: 0 }],
  )
  const evidenceByText = new Map([...errors.values(), ...evidence].map(item => [item.text, item]))
  const namespaces = [
    ...failures.flatMap(item => item.namespaces ?? []),
    ...[cause.responsibleObject, ...roots.values()].map(item =>
      item.kind === 'Namespace' ? item.name : item.namespace,
    ),
  ]
  return {
    ...cause,
    namespaces: failures.some(item => item.namespaces === null) ? null : [...new Set(namespaces)].sort(),
    chain: chain.length > 0 ? chain : [cause.responsibleObject],
    blocksRequests: effect === 'blocked',
    evidence: [...evidenceByText.values()].slice(0, maxEvidence),
    suggestedFix,
    finding: failures[0]?.finding ?? '',
    affected: [...roots.keys()]
      .sort()
      .filter((id, index) => limit === undefined || index < limit || id.startsWith('/HelmRelease|'))
      .flatMap(id => roots.get(id) ?? []),
    affectedCount: roots.size,
    podCount,
  }
}
