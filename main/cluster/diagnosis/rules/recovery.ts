/** Predicts whether webhooks come back after their Pods stop. */

import {
  type ClusterModel,
  type GraphResource,
  linkByName,
  podKind,
  toServiceSources,
  withoutPods,
} from '#main/cluster/model/index.ts'
import { blocksPodWhenDown } from '#shared/admission/inventory/blocksPod.ts'
import { resolveCallPath, type ServicePath } from '#shared/admission/inventory/callPath.ts'
import type { Webhook } from '#shared/admission/model/webhooks.ts'
import { itemsOf } from '#shared/kube/index.ts'

export interface StoppedWebhook {
  readonly webhook: Webhook
  /** The Pods that served it. */
  readonly pods: readonly GraphResource[]
}

export interface StuckWebhook extends StoppedWebhook {
  /** The stopped webhooks that must admit its new Pods. Empty if no controller replaces the Pods. */
  readonly blockers: readonly Webhook[]
}

/** The loaded Pods behind the ready endpoints of a webhook. */
export function findServingPods(model: ClusterModel, { pods }: ServicePath): readonly GraphResource[] {
  return pods.flatMap(({ isReady, ref }) =>
    isReady ? model.find(linkByName(model, podKind, ref.namespace, ref.name)).resources : [],
  )
}

export function findServicePath({ sources }: ClusterModel, webhook: Webhook): ServicePath | null {
  return resolveCallPath(webhook, toServiceSources(sources)).service
}

/** The webhooks that lose their last endpoint with these Pods, and whose Pods are then not created again. */
export function findStuckWebhooks(
  model: ClusterModel,
  webhooks: readonly Webhook[],
  stoppedPods: readonly GraphResource[],
): readonly StuckWebhook[] {
  const after = withoutPods(model, stoppedPods)
  let stopped = webhooks.flatMap((webhook): StoppedWebhook | [] => {
    const path = findServicePath(model, webhook)
    const isStopped = path !== null && path.ready > 0 && findServicePath(after, webhook)?.ready === 0
    return isStopped ? { webhook, pods: findServingPods(model, path) } : []
  })
  // Each webhook that comes back may admit the Pods of another.
  for (;;) {
    const down = stopped.map(({ webhook }) => webhook)
    const stuck = stopped.flatMap(({ webhook, pods }): StuckWebhook | [] => {
      const blockersByPod = pods
        .filter(({ pod }) => pod?.hasController)
        .map(pod => findBlockers(model, pod, down))
      const canRecover = blockersByPod.some(blockers => blockers.length === 0)
      return canRecover ? [] : { webhook, pods, blockers: [...new Set(blockersByPod.flat())] }
    })
    if (stuck.length === stopped.length) return stuck
    stopped = stuck
  }
}

/** An unreadable namespace yields no blocker. The model reports the error, which makes the result incomplete. */
function findBlockers(model: ClusterModel, pod: GraphResource, down: readonly Webhook[]): readonly Webhook[] {
  const namespaces = model.sources.readKind('', 'Namespace', { format: 'metadata' })
  const namespace = itemsOf(namespaces).find(({ metadata }) => metadata.name === pod.namespace)
  const isKnown = namespace !== undefined || (namespaces.state === 'known' && !namespaces.partialError)
  const labels = isKnown
    ? { ...namespace?.metadata.labels, 'kubernetes.io/metadata.name': pod.namespace }
    : null
  return down.filter(webhook => blocksPodWhenDown(webhook, pod.labels, labels))
}
