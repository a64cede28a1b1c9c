/** Finds why a controller stops although its next Pod could start. Source: kubernetes, pkg/controller. */

import { createExplanation, type Explanation } from '#main/cluster/diagnosis/index.ts'
import { nodeNameOf } from '#main/cluster/model/index.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import { kinds } from '#shared/kinds/index.ts'
import { at, listAt, numberAt, timeAt } from '#shared/kube/index.ts'
import { type ClusterSide, hasFieldChanged } from './clusterSide.ts'
import type { Outcome } from './outcomes.ts'
import { explainNoNodes, type Rollout } from './rollout.ts'
import { isUnreachable } from './strategies.ts'
import { isServingPod, labelOf, type Workload } from './workloads.ts'

const defaultBackoffLimit = 6

export function findHalt(
  before: ClusterSide,
  planned: ClusterSide,
  old: Workload,
  rollout: Rollout,
): Explanation | null {
  switch (old.object.kind) {
    case 'StatefulSet':
      return findUnreadyMember(before, rollout)
    case 'DaemonSet':
      return findNodeHalt(planned, old, rollout)
    case 'Job':
      return findJobFailure(old, rollout)
    default:
      return null
  }
}

/** With OrderedReady, nothing after a failing Pod is created or updated, not even that Pod. */
function findUnreadyMember(
  before: ClusterSide,
  { workload: { object, resource }, strategy, outdated }: Rollout,
): Explanation | null {
  const { members, desired } = strategy
  if (
    at(object, 'spec', 'podManagementPolicy') === 'Parallel' ||
    (outdated.length === 0 && members.length >= desired)
  )
    return null
  const diagnosis = before.diagnose()
  const start = numberAt(object, 'spec', 'ordinals', 'start') ?? 0
  const pod = members
    .toReversed()
    .find(
      (item, index) =>
        item.name === `${resource.name}-${start + index}` &&
        !isServingPod(item) &&
        diagnosis.causeOf(item) !== null,
    )
  if (pod === undefined) return null
  return createExplanation('unreadyPod', pod, {
    title: `The StatefulSet controller waits until Pod ${pod.name} is ready`,
    detail: `A failing Pod does not get a new template on its own. Once the cause is fixed, delete Pod ${pod.name}.`,
  })
}

function findNodeHalt(
  planned: ClusterSide,
  old: Workload,
  { workload, strategy, outdated }: Rollout,
): Explanation | null {
  const nodes = planned.objects(kinds.node, '')
  const hosts = old.pods.flatMap(pod => nodes.get(nodeNameOf(pod)) ?? [])
  const unreachable = hosts.filter(isUnreachable)
  if (strategy.desired === 0) return hosts.length > unreachable.length ? explainNoNodes(workload) : null
  // A Pod on an unreachable node never finishes terminating, and counts as unavailable until it does.
  const occupied = new Set(planned.model.graph.childrenOf(old.resource).map(nodeNameOf))
  const stuck = [...nodes.values()].filter(node => isUnreachable(node) && occupied.has(node.metadata.name))
  if (outdated.length === 0 || strategy.maxSurge > 0 || stuck.length < strategy.maxUnavailable) return null
  return createExplanation('unreadyPod', workload.resource, {
    title: 'Pods on unreachable nodes use up maxUnavailable',
    detail: `Repair or delete ${formatNameList(stuck.map(({ metadata }) => metadata.name))}, or raise maxUnavailable.`,
  })
}

function findJobFailure(
  old: Workload,
  { workload: { object, resource, pods } }: Rollout,
): Explanation | null {
  const ignoresDisruptions = listAt(object, 'spec', 'podFailurePolicy', 'rules').some(
    rule => at(rule, 'action') === 'Ignore',
  )
  const failedCount = (numberAt(object, 'status', 'failed') ?? 0) + old.pods.length - pods.length
  const limit = numberAt(object, 'spec', 'backoffLimit') ?? defaultBackoffLimit
  if (ignoresDisruptions || failedCount <= limit) return null
  return createExplanation('backoffLimit', resource, {
    title: `${labelOf(resource)} would fail`,
    detail: `A removed Pod counts as a failure, and backoffLimit is ${limit}.`,
  })
}

/** The running Jobs whose new deadline has already passed. */
export function findExpiredJobs(cluster: ClusterSide): readonly Outcome[] {
  const { changes, input } = cluster.context
  return changes.flatMap((change): Outcome | [] => {
    const { before, after } = change
    if (after?.kind !== 'Job' || !hasFieldChanged(change, 'spec', 'activeDeadlineSeconds')) return []
    const resource = cluster.model.graph.get(cluster.linkTo(after).id)
    const seconds = numberAt(after, 'spec', 'activeDeadlineSeconds') ?? Infinity
    const isRunning = (numberAt(before, 'status', 'active') ?? 0) > 0 && at(after, 'spec', 'suspend') !== true
    if (!resource || !isRunning || timeAt(before, 'status', 'startTime') + seconds * 1000 > input.now)
      return []
    const explanation = createExplanation('deadline', resource, {
      title: `${labelOf(resource)} would fail`,
      detail: 'It has already run for longer than activeDeadlineSeconds.',
    })
    return { type: 'other', resource, status: 'Deadline exceeded', explain: () => explanation }
  })
}
