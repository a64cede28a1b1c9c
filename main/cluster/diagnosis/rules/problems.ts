import { type GraphResource, podKind, toLinkedObject } from '#main/cluster/model/index.ts'
import type { Steps } from '#shared/async/index.ts'
import type { ClusterProblem, ClusterProblems } from '#shared/ipc/index.ts'
import type { Cause, Evidence, LinkedObject } from '#shared/kinds/index.ts'
import { type Explanation, idOfObject, severityOf } from './causes.ts'
import type { Diagnosis } from './diagnosis.ts'
import { carriesTraffic, type Harm, harmOfOutage, harmOrder, isBlockedDelivery, isDown } from './harm.ts'
import { effectOrder, type Outage } from './rootCauses.ts'

interface CauseGroup extends Outage {
  cause: Cause
  /** The topmost owners of the affected objects, by ID. */
  readonly roots: Map<string, LinkedObject>
  /** The errors that stalled controllers report, by cause ID. */
  readonly errors: Map<string, Evidence>
  podCount: number
  harm: Harm
  /** Whether a Service or route is down. */
  losesTraffic: boolean
  /** The causes that share this ID, by title. Replicas can fail in different containers. */
  readonly variants: Map<string, Cause>
}

interface Member {
  readonly resource: GraphResource
  readonly cause: Cause
  readonly explanation: Explanation | null
}

const maxProblems = 100
const maxAffected = 8
const maxEvidence = 10

/** Groups the reported failures and the problems of these objects by root cause, and ranks them by harm. */
export function* listProblems(
  diagnosis: Diagnosis,
  resources: Iterable<GraphResource>,
  listAll: boolean,
): Steps<Pick<ClusterProblems, 'problems' | 'total'>> {
  const groups = yield* groupByCause(diagnosis, resources)
  return {
    problems: groups.slice(0, listAll ? undefined : maxProblems).map(group => ({
      ...toProblem(group, listAll ? undefined : maxAffected),
      ...(!diagnosis.isPrediction && { harm: group.harm }),
    })),
    total: groups.length,
  }
}

function* groupByCause(
  diagnosis: Diagnosis,
  resources: Iterable<GraphResource>,
): Steps<readonly CauseGroup[]> {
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
    addToGroup(groups, diagnosis, { resource, cause, explanation })
    // A forecast reports one outcome for each object.
    for (const other of diagnosis.isPrediction ? [] : (explanation?.others ?? [])) {
      const root = diagnosis.rootCauses.causeOf('', other)
      if (root !== null && root.id !== cause.id)
        addToGroup(groups, diagnosis, { resource, cause: root, explanation: other })
    }
  }
  return [...groups.values()].sort(diagnosis.isPrediction ? bySeverity : byHarm)
}

function addToGroup(
  groups: Map<string, CauseGroup>,
  diagnosis: Diagnosis,
  { resource, cause, explanation }: Member,
): void {
  const { effect = cause.state === 'degraded' ? 'failing' : 'stuck', chain = [] } = explanation ?? {}
  const group = groups.get(cause.id) ?? createGroup({ cause, effect, chain, failures: [], suggestedFix: '' })
  groups.set(cause.id, group)
  if (explanation?.blockedId && explanation.cause.id !== cause.id)
    group.errors.set(explanation.cause.id, {
      text: explanation.cause.detail,
      observedAt: explanation.cause.since,
    })
  if (explanation?.note) group.errors.set(explanation.note, { text: explanation.note, observedAt: 0 })
  if (isEarlier(cause, group.cause)) group.cause = cause
  const root = diagnosis.model.graph.rootOf(resource) ?? resource
  group.roots.set(root.id, toLinkedObject(root))
  if (resource.kind === podKind) group.podCount++
  if (diagnosis.isPrediction) return
  const variant = group.variants.get(cause.title)
  if (variant === undefined || isEarlier(cause, variant)) group.variants.set(cause.title, cause)
  // An outage stays Down, even if it also fails a delivery.
  if (group.harm === 'atRisk' && isBlockedDelivery(resource, cause)) group.harm = 'blocked'
  if (group.effect === 'blocked' || !isDown(resource, cause, diagnosis)) return
  group.harm = 'down'
  group.losesTraffic ||= carriesTraffic(resource) && cause.state === 'degraded'
}

function createGroup(outage: Outage, affected: readonly LinkedObject[] = []): CauseGroup {
  const roots = new Map(affected.map(item => [idOfObject(item), item]))
  return {
    ...outage,
    roots,
    errors: new Map(),
    podCount: 0,
    harm: harmOfOutage(outage),
    losesTraffic: false,
    variants: new Map(),
  }
}

/** Orders causes by time, then name, so that a group's representative cause is deterministic. */
function isEarlier(a: Cause, b: Cause): boolean {
  const order = (a.since || Number.MAX_VALUE) - (b.since || Number.MAX_VALUE)
  const keyOf = ({ responsibleObject, title, detail }: Cause): string =>
    `${responsibleObject.name} ${title} ${idOfObject(responsibleObject)} ${detail}`
  return order === 0 ? keyOf(a) < keyOf(b) : order < 0
}

function byHarm(a: CauseGroup, b: CauseGroup): number {
  return harmOrder.indexOf(a.harm) - harmOrder.indexOf(b.harm) || bySeverity(a, b)
}

function bySeverity(a: CauseGroup, b: CauseGroup): number {
  return (
    effectOrder.indexOf(a.effect) - effectOrder.indexOf(b.effect) ||
    severityOf(b.cause.state) - severityOf(a.cause.state) ||
    b.roots.size - a.roots.size ||
    Number(b.losesTraffic) - Number(a.losesTraffic) ||
    b.podCount - a.podCount ||
    b.cause.since - a.cause.since ||
    (a.cause.id < b.cause.id ? -1 : 1)
  )
}

function toProblem(
  { cause, effect, chain, failures, suggestedFix, roots, errors, variants, podCount }: CauseGroup,
  limit?: number,
): ClusterProblem {
  // The title and detail describe only the first failure.
  const evidence = failures.flatMap(({ title, detail, evidence = [] }, index) =>
    index === 0 || detail === cause.detail ? evidence : [{ text: `${title}. ${detail}`, observedAt: 0 }],
  )
  const otherCauses = [...variants.values()]
    .filter(
      ({ title, code }) => title !== cause.title && /^(crash|memory|probe|start|pod|scheduling)$/.test(code),
    )
    .sort((a, b) => (a.title < b.title ? -1 : 1))
    .map(({ title, detail }) => ({ text: `${title}. ${detail}`.trim(), observedAt: 0 }))
  const evidenceByText = new Map(
    [...errors.values(), ...evidence, ...otherCauses].map(item => [item.text, item]),
  )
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
