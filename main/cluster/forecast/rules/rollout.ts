import { createExplanation, type Explanation } from '#main/cluster/diagnosis/index.ts'
import type { GraphResource } from '#main/cluster/model/index.ts'
import type { Steps } from '#shared/async/index.ts'
import type { Capacity } from './capacity.ts'
import { checkNextPod, findRevisionBlocker, type NextPod } from './nextPod.ts'
import { startPod } from './placement.ts'
import { getDesiredCount, getStrategy, type Strategy } from './strategies.ts'
import { ClaimChecker } from './volumes.ts'
import { isServingPod, labelOf, outlineOf, type Workload } from './workloads.ts'

/** The Pods that a workload must replace or add. */
export interface Rollout {
  readonly workload: Workload
  readonly next: NextPod
  readonly strategy: Strategy
  /** The members to replace, as the strategy's limits allow. */
  readonly outdated: readonly GraphResource[]
}

const maxNewPods = 500

/** Stops and starts Pods in `capacity` until the rollout is complete or stuck. Returns why it is stuck. */
export function* finishRollout(
  capacity: Capacity,
  { workload, next, strategy, outdated }: Rollout,
): Steps<Explanation | null> {
  const { desired, maxSurge, maxUnavailable, members } = strategy
  const claims = new ClaimChecker(capacity, workload)
  const old = [...outdated]
  const outdatedSet = new Set(outdated)
  const current = members.filter(pod => !outdatedSet.has(pod)).map(outlineOf)
  const maxCount = current.length + maxNewPods
  for (const pod of strategy.surplus) capacity.stopped.add(pod)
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
      capacity.stopped.add(oldest)
      old.shift()
      continue
    }
    const pod = strategy.createPod([...old.map(outlineOf), ...current])
    const blocker = next.blocker ?? startPod(capacity, workload, claims, { ...next, pod })
    if (blocker !== null) return blocker
    current.push(...capacity.started.slice(-1))
  }
  for (const pod of old) capacity.stopped.add(pod)
  return null
}

export function withBlocker(rollout: Rollout, blocker: Explanation | null): Rollout {
  return { ...rollout, next: { ...rollout.next, blocker: rollout.next.blocker ?? blocker } }
}

/** Replicas are alike, so a few show whether all can be replaced. */
const maxReplacedPods = 3

/** Why a restart of the workload, or its next run, would not finish. Does not change `capacity`. */
export function* findReplacementBlocker(capacity: Capacity, workload: Workload): Steps<Explanation | null> {
  const { cluster } = capacity
  if (getDesiredCount(workload.object) === 0) return null
  const next = checkNextPod(cluster, workload, false)
  if (next.isProvisional) return null
  const strategy = getStrategy(cluster, workload, next.pod)
  const outdated = strategy.members.filter(
    (pod, index) =>
      index < Math.max(maxReplacedPods, strategy.maxUnavailable) || pod.pod?.phase === 'Pending',
  )
  if (strategy.desired === 0) return workload.pods.length > 0 ? explainNoNodes(workload) : null
  return yield* finishRollout(
    capacity.fork(),
    withBlocker({ workload, next, strategy, outdated }, findRevisionBlocker(capacity, workload, next)),
  )
}

export function explainNoNodes({ resource }: Workload): Explanation {
  return createExplanation('scheduling', resource, {
    title: `${labelOf(resource)} matches no node`,
    detail: 'Check its node selector, affinity and tolerations.',
  })
}
