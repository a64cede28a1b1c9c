import { createExplanation, type Explanation } from '#main/cluster/diagnosis/index.ts'
import type { GraphResource } from '#main/cluster/model/index.ts'
import type { Steps } from '#shared/async/index.ts'
import type { Labels } from '#shared/kube/index.ts'
import { at, fieldsOf, isEqual, listAt } from '#shared/kube/index.ts'
import type { Capacity } from './capacity.ts'
import { checkNextPod, findRevisionBlocker, type NextPod } from './nextPod.ts'
import { startPod } from './placement.ts'
import { getDesiredCount, getStrategy, type Strategy } from './strategies.ts'
import { ClaimChecker } from './volumes.ts'
import { isServingPod, labelOf, listOwnedPods, outlineOf, type Workload } from './workloads.ts'

/** The Pods that a workload must replace or add. */
export interface Rollout {
  readonly workload: Workload
  readonly next: NextPod
  readonly strategy: Strategy
  /** The members to replace, as the strategy's limits allow. */
  readonly outdated: readonly GraphResource[]
  /** What each replaced Pod was labeled with at run time, such as its role. A new Pod is assumed to get the same. */
  readonly runtimeLabels?: readonly Labels[]
  /** Why the controller does not go on, whatever its next Pod is. */
  readonly halt?: Explanation | null
  /** True for a future restart. What depends on the scheduler's choice then is not a gap today. */
  readonly isHypothetical?: boolean
}

const maxNewPods = 500

/** Stops and starts Pods in `capacity` until the rollout is complete or stuck. Returns why it is stuck. */
export function* finishRollout(
  capacity: Capacity,
  { workload, next, strategy, outdated, runtimeLabels = [], halt = null, isHypothetical = false }: Rollout,
): Steps<Explanation | null> {
  const { desired, maxSurge, maxUnavailable, members } = strategy
  const claims = new ClaimChecker(capacity, workload, isHypothetical)
  const old = [...outdated]
  const outdatedSet = new Set(outdated)
  const current = members.filter(pod => !outdatedSet.has(pod)).map(outlineOf)
  const maxCount = current.length + maxNewPods
  for (const pod of strategy.surplus) capacity.stop(pod)
  if (halt !== null) return halt
  const labelSets = [...runtimeLabels]
  while (current.length < desired) {
    yield
    if (current.length >= maxCount) {
      capacity.cluster.context.gaps.add(
        `Only the first ${maxNewPods} new Pods of ${labelOf(workload.resource)} were checked.`,
      )
      break
    }
    const [oldest] = old
    const total = current.length + old.length
    if (
      oldest !== undefined &&
      (!isServingPod(oldest) || total > desired - maxUnavailable || total >= desired + maxSurge)
    ) {
      capacity.stop(oldest)
      old.shift()
      continue
    }
    const { metadata, ...rest } = strategy.createPod([...old.map(outlineOf), ...current])
    const pod = { ...rest, metadata: { ...metadata, labels: { ...labelSets.shift(), ...metadata.labels } } }
    const blocker = next.blocker ?? startPod(capacity, workload, claims, { ...next, pod })
    if (blocker !== null) return blocker
    current.push(...capacity.started.slice(-1))
  }
  for (const pod of old) capacity.stop(pod)
  return null
}

export function withBlocker(rollout: Rollout, blocker: Explanation | null): Rollout {
  return { ...rollout, next: { ...rollout.next, blocker: rollout.next.blocker ?? blocker } }
}

/** Replicas are alike, so a few show whether all can be replaced. */
const maxReplacedPods = 3

/**
 * Why a restart of the workload, or its next run, would not finish. Does not change `capacity`.
 * @param isRollout false to replace the Pods one by one, without a new revision or a surge Pod
 */
export function* findReplacementBlocker(
  capacity: Capacity,
  workload: Workload,
  isRollout = true,
): Steps<Explanation | null> {
  const { cluster } = capacity
  if (getDesiredCount(workload.object) === 0) return null
  const { resource } = workload
  const next = checkNextPod(cluster, workload, cluster.context.findChange(resource.id) !== undefined)
  if (next.isProvisional) return null
  const strategy = { ...getStrategy(cluster, workload, next.pod), ...(!isRollout && { maxSurge: 0 }) }
  const listResources = (pod: unknown): unknown =>
    listAt(pod, 'spec', 'containers').map(item => fieldsOf(at(item, 'resources')))
  const outdated = strategy.members.filter(
    ({ pod }, index) =>
      index < Math.max(maxReplacedPods, strategy.maxUnavailable) ||
      pod?.phase === 'Pending' ||
      !isEqual(listResources(pod), listResources(next.pod)),
  )
  const fork = capacity.fork()
  // The next run of a CronJob comes after the current one.
  if (resource.kind.kind === 'CronJob')
    for (const pod of listOwnedPods(cluster.model, resource)) fork.stop(pod)
  if (strategy.desired === 0) return workload.pods.some(isServingPod) ? explainNoNodes(workload) : null
  // A Deployment with Pods has a ReplicaSet that replaces them. `findDeployBlocker` reports a denied new one.
  const hasReplicaSet = resource.kind.kind === 'Deployment' && workload.pods.length > 0
  const denial = hasReplicaSet ? null : next.explainDenied('createReplicaSet')
  const revisionBlocker = hasReplicaSet && !isRollout ? null : findRevisionBlocker(capacity, workload, next)
  return yield* finishRollout(
    fork,
    withBlocker({ workload, next, strategy, outdated, isHypothetical: true }, denial ?? revisionBlocker),
  )
}

export function explainNoNodes({ resource }: Workload): Explanation {
  return createExplanation('scheduling', resource, {
    title: `${labelOf(resource)} matches no node`,
    detail: 'Check its node selector, affinity and tolerations.',
  })
}
