/** Predicts whether webhooks come back after their Pods stop. */

import {
  type ClusterModel,
  type GraphResource,
  type Labels,
  linkByName,
  podKind,
  toServiceSources,
  withoutPods,
} from '#main/cluster/model/index.ts'
import { blocksPodWhenDown } from '#shared/admission/inventory/blocksPod.ts'
import { resolveCallPath, type ServicePath } from '#shared/admission/inventory/callPath.ts'
import { isEmptySelector } from '#shared/admission/model/selectors.ts'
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

/** `possible` also counts the webhooks that may or may not match a Pod. */
export type Certainty = 'certain' | 'possible'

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
  certainty: Certainty,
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
        .map(pod => down.filter(other => blocksReplacement(model, other, pod) ?? certainty === 'possible'))
      const canRecover = blockersByPod.some(blockers => blockers.length === 0)
      return canRecover ? [] : { webhook, pods, blockers: [...new Set(blockersByPod.flat())] }
    })
    if (stuck.length === stopped.length) return stuck
    stopped = stuck
  }
}

/** Whether the Pod's replacement needs the webhook. Null if that is unknown. */
function blocksReplacement(model: ClusterModel, webhook: Webhook, pod: GraphResource): boolean | null {
  const namespaceLabels = findNamespaceLabels(model, pod.namespace)
  const asRunning = blocksPodWhenDown(webhook, pod.labels, namespaceLabels)
  // A new Pod starts with the labels of its template. It gets the others before, during or after admission.
  const labels = isEmptySelector(webhook.objectSelector) ? pod.labels : findTemplateLabels(model, pod)
  const asTemplate = blocksPodWhenDown(webhook, labels, namespaceLabels)
  if (asRunning === false && asTemplate === false) return false
  return asRunning && asTemplate && webhook.matchConditions.length === 0 ? true : null
}

/** Without a template, none of the labels is certain. */
function findTemplateLabels(model: ClusterModel, { owners: [owner] }: GraphResource): Labels {
  return (owner && model.find(owner).resources[0]?.podLabels) ?? {}
}

function findNamespaceLabels({ sources }: ClusterModel, name: string): Labels | null {
  const namespaces = sources.readKind('', 'Namespace', { format: 'metadata' })
  const namespace = itemsOf(namespaces).find(({ metadata }) => metadata.name === name)
  const isKnown = namespace !== undefined || (namespaces.state === 'known' && !namespaces.partialError)
  return isKnown ? { ...namespace?.metadata.labels, 'kubernetes.io/metadata.name': name } : null
}
