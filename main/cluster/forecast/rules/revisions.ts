import { getWorkloadTemplate } from '#shared/admission/trace/workloadPod.ts'
import { isEqual, type KubeObject, numberAt } from '#shared/kube/index.ts'
import { hasFieldChanged } from './clusterSide.ts'

/** Whether an update changes the Pod template, or releases a rollout that was held. */
export function startsRevision(before: KubeObject, after: KubeObject): boolean {
  if (!isEqual(getWorkloadTemplate(before), getWorkloadTemplate(after))) return true
  const change = { before, after }
  const isReleased =
    hasFieldChanged(change, 'spec', 'paused') || hasFieldChanged(change, 'spec', 'updateStrategy')
  return (
    isReleased &&
    (numberAt(before, 'status', 'updatedReplicas') ??
      numberAt(before, 'status', 'updatedNumberScheduled') ??
      0) <
      (numberAt(before, 'status', 'replicas') ?? numberAt(before, 'status', 'currentNumberScheduled') ?? 0)
  )
}
