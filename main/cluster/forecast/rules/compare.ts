/** Compares a settled cluster with the cluster before. */

import { type Explanation, idOfObject } from '#main/cluster/diagnosis/index.ts'
import type { Break } from '#shared/ipc/index.ts'
import type { Failure } from '#shared/kinds/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { toBudgetOutcome } from './budgets.ts'
import type { Outcome } from './outcomes.ts'
import type { Settlement } from './settle.ts'
import { findTrafficLosses } from './traffic.ts'
import { isServingPod, readWorkload } from './workloads.ts'

function keyOf({ responsibleObject, errorKey, code }: Failure): string {
  return `${idOfObject(responsibleObject)}|${errorKey ?? code}`
}

/** The failures that are new, more severe, or affect more requests. */
export function findNewFailures(before: readonly Failure[], after: readonly Failure[]): readonly Failure[] {
  const old = Map.groupBy(before, keyOf)
  const covers = (earlier: Failure, { effect, namespaces }: Failure): boolean =>
    (earlier.effect === effect || earlier.effect === 'blocked') &&
    (!earlier.namespaces || namespaces?.every(name => earlier.namespaces?.includes(name)) === true)
  return after.filter(failure => !old.get(keyOf(failure))?.some(earlier => covers(earlier, failure)))
}

export function findEndedFailures(before: readonly Failure[], after: readonly Failure[]): readonly Failure[] {
  const remaining = new Set(after.map(keyOf))
  return before.filter(failure => !remaining.has(keyOf(failure)))
}

/** The workloads, Services, routes and evictions that fail once the cluster has settled. */
export function findSettledOutcomes({
  before,
  after,
  rollouts,
  blockers,
  services,
  heldEvictions,
}: Settlement): readonly Outcome[] {
  const workloads = rollouts.flatMap(({ workload: { resource }, strategy, outdated, halt }): Outcome | [] => {
    const blocker = blockers.get(resource.id)
    if (blocker === undefined) return []
    const readyCount = readWorkload(after, resource.id)?.pods.filter(isServingPod).length ?? 0
    const explain = (): Explanation => blocker
    if (outdated.length === 0 && readyCount > strategy.desired)
      return { type: 'scaleDown', resource, status: `${pluralize(readyCount, 'Pod')} left`, explain }
    const status =
      readyCount > 0 && readyCount >= strategy.desired
        ? 'Rollout stalls, old Pods stay'
        : `${readyCount} of ${pluralize(strategy.desired, 'Pod')} ready`
    const type = blocker === halt && outdated.length > 0 ? 'stall' : 'rollout'
    return { type, resource, status, explain }
  })
  return [
    ...workloads,
    ...findTrafficLosses(before, after, services),
    ...heldEvictions.flatMap(({ pdb, denial }) =>
      toBudgetOutcome(
        after,
        pdb,
        denial ?? 'The evicted Pods cannot be replaced, so the remaining evictions are never allowed.',
      ),
    ),
  ]
}

/** Says so if a failing webhook is what keeps its own Pods from starting. */
export function withDeadlock(problem: Break, { awaitedWebhooks }: Settlement): Break {
  const webhook = problem.blocksRequests
    ? problem.chain.flatMap(item => awaitedWebhooks.get(idOfObject(item)) ?? [])[0]
    : undefined
  if (!webhook?.isCertain) return problem
  return {
    ...problem,
    detail: `${problem.detail}\nThe Pods behind the Service must be admitted by webhook ${webhook.name}, so they cannot restart once the last one has stopped.`,
    suggestedFix: `Exclude the namespace of these Pods from webhook ${webhook.name}, or keep a replica running on another node.`,
  }
}
