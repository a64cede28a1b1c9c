/** What HorizontalPodAutoscalers do whatever the load. Source: kubernetes, pkg/controller/podautoscaler. */

import { createExplanation } from '#main/cluster/diagnosis/index.ts'
import { type GraphResource, internKind, linkByName } from '#main/cluster/model/index.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import { at, fieldsOf, getListError, isSet, listAt, numberAt, textAt } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import { type ClusterSide, changedObject } from './clusterSide.ts'
import type { Outcome } from './outcomes.ts'
import type { Rollout } from './rollout.ts'
import { isControllerKind, labelOf, readWorkload } from './workloads.ts'

export const autoscalerKind = internKind({ group: 'autoscaling', kind: 'HorizontalPodAutoscaler' })

function findAutoscaler(cluster: ClusterSide, change: ObjectChange): GraphResource | undefined {
  const link = cluster.linkTo(changedObject(change))
  return link.kind === autoscalerKind ? cluster.model.graph.get(link.id) : undefined
}

function findTarget(cluster: ClusterSide, { links }: GraphResource): GraphResource | undefined {
  const link = links.find(({ relation, kind }) => relation === 'scales' && isControllerKind(kind))
  if (link === undefined) return undefined
  cluster.context.loadNamespaces([link.namespace])
  return cluster.find(link)
}

/** The scaling that brings each changed autoscaler's target within its bounds, with the change that causes it. */
export function findScalings(
  cluster: ClusterSide,
  changes: readonly ObjectChange[],
): readonly (readonly [ObjectChange, ObjectChange])[] {
  return changes.flatMap(change => {
    const autoscaler = findAutoscaler(cluster, change)
    const target = autoscaler && findTarget(cluster, autoscaler)
    const before = target && cluster.readNamed(target)
    const current = numberAt(before, 'spec', 'replicas') ?? 1
    const min = numberAt(change.after, 'spec', 'minReplicas') ?? 1
    const replicas = Math.min(
      Math.max(current, min),
      numberAt(change.after, 'spec', 'maxReplicas') ?? Infinity,
    )
    // An autoscaler leaves a workload with zero replicas alone.
    if (before === undefined || current === 0 || replicas === current) return []
    return [[{ before, after: { ...before, spec: { ...fieldsOf(before.spec), replicas } } }, change] as const]
  })
}

/** The changed autoscalers that start to share their target with another. */
export function findRivalAutoscalers(before: ClusterSide, after: ClusterSide): readonly Outcome[] {
  return before.context.changes.flatMap(change => {
    const autoscaler = findAutoscaler(after, change)
    const target = autoscaler && findTarget(after, autoscaler)
    if (target === undefined) return []
    const listRivals = ({ model }: ClusterSide): readonly GraphResource[] =>
      model.findReferrers(target, autoscalerKind).resources
    const rivals = listRivals(after)
    if (rivals.length < 2 || listRivals(before).length > 1) return []
    const explanation = createExplanation('ambiguousSelector', target, {
      title: `${labelOf(target)} would stop autoscaling`,
      detail: `The HorizontalPodAutoscalers ${formatNameList(rivals.map(({ name }) => name))} select the same Pods, so none of them scales. Keep only one.`,
    })
    return rivals.map(
      (resource): Outcome => ({
        type: 'other',
        resource,
        status: 'Ambiguous selector',
        explain: () => explanation,
      }),
    )
  })
}

/** The autoscalers that can no longer compute a utilization, because a container lacks the request. */
export function findBlindAutoscalers(
  before: ClusterSide,
  after: ClusterSide,
  rollouts: readonly Rollout[],
): readonly Outcome[] {
  const losesRequest = (workload: GraphResource): boolean =>
    ['cpu', 'memory'].some(
      name => lacksRequest(after, workload, name) && !lacksRequest(before, workload, name),
    )
  const autoscalers = new Set([
    ...before.context.changes.flatMap(change => findAutoscaler(after, change) ?? []),
    ...rollouts
      .map(({ workload }) => workload.resource)
      .filter(losesRequest)
      .flatMap(workload => after.model.findReferrers(workload, autoscalerKind).resources),
  ])
  return [...autoscalers].flatMap((resource): Outcome | [] => {
    const old = before.find(linkByName(before.model, autoscalerKind, resource.namespace, resource.name))
    const known = old === undefined ? [] : listUnmeasured(before, old)
    const name = listUnmeasured(after, resource).find(item => !known.includes(item))
    if (name === undefined) return []
    const rollout = rollouts.find(({ workload }) => workload.resource.id === findTarget(after, resource)?.id)
    if (rollout !== undefined && mayGetRequests(after, rollout)) {
      after.context.gaps.add(
        `${labelOf(resource)} needs a ${name} request in every container. Could not check whether a webhook or a LimitRange adds it.`,
      )
      return []
    }
    const explanation = createExplanation('missingRequest', resource, {
      title: `${labelOf(resource)} could not scale on ${name}`,
      detail: `A utilization target needs a ${name} request in every container, including sidecars.`,
    })
    return { type: 'other', resource, status: `No ${name} utilization`, explain: () => explanation }
  })
}

function mayGetRequests({ model }: ClusterSide, { next, workload }: Rollout): boolean {
  const { namespace } = workload.resource
  return (
    next.unknownMutators.length > 0 ||
    getListError(model.sources.readKind('', 'LimitRange', { namespace })) !== null
  )
}

/** The resources whose utilization the autoscaler needs, and cannot compute. */
function listUnmeasured(cluster: ClusterSide, autoscaler: GraphResource): readonly string[] {
  const target = findTarget(cluster, autoscaler)
  const metrics = listAt(autoscaler.object, 'spec', 'metrics')
  const names = metrics
    .filter(metric => at(metric, 'resource', 'target', 'type') === 'Utilization')
    .map(metric => textAt(metric, 'resource', 'name'))
  return (metrics.length === 0 ? ['cpu'] : names).filter(
    name => target && lacksRequest(cluster, target, name),
  )
}

function lacksRequest(cluster: ClusterSide, { id }: GraphResource, name: string): boolean {
  const hasRequest = (item: unknown): boolean => isSet(item, 'resources', 'requests', name)
  return (readWorkload(cluster, id)?.pods ?? []).some(({ pod }) => {
    const sidecars = listAt(pod, 'spec', 'initContainers').filter(
      item => at(item, 'restartPolicy') === 'Always',
    )
    return !hasRequest(pod?.spec) && ![...listAt(pod, 'spec', 'containers'), ...sidecars].every(hasRequest)
  })
}
