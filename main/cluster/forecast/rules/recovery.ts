/** Finds the webhooks that would not come back after all their Pods stop. */

import { createExplanation, idOfObject } from '#main/cluster/diagnosis/index.ts'
import { type GraphResource, type Link, linkByName } from '#main/cluster/model/index.ts'
import { podCreateRequest } from '#shared/admission/inventory/blocksPod.ts'
import { ruleMatches } from '#shared/admission/model/rules.ts'
import { readWebhooks, serviceOf, type Webhook } from '#shared/admission/model/webhooks.ts'
import { getOrCreate, type Steps } from '#shared/async/index.ts'
import { kinds, webhookKinds } from '#shared/kinds/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import type { RequiredWebhook } from './admission.ts'
import type { ClusterSide } from './clusterSide.ts'
import { findSelected } from './endpoints.ts'
import type { Outcome } from './outcomes.ts'
import { toDeletion } from './removals.ts'
import { settle } from './settle.ts'
import { findController, isServingPod } from './workloads.ts'

const parsedWebhooks = new WeakMap<KubeObject, readonly Webhook[]>()

export function listWebhooks(cluster: ClusterSide): readonly Webhook[] {
  return webhookKinds
    .flatMap(kind => [...cluster.objects(kind, '').values()])
    .flatMap(object => getOrCreate(parsedWebhooks, object, () => readWebhooks(object)))
}

/** Undefined for a webhook outside the cluster. */
export function linkToBackend({ model }: ClusterSide, webhook: Webhook): Link | undefined {
  const target = serviceOf(webhook)
  return target === null ? undefined : linkByName(model, kinds.service, target.namespace, target.name)
}

/** The Services of the webhooks that block Pod creation while they are down. */
export function listPodWebhookServices(cluster: ClusterSide): readonly Link[] {
  return listWebhooks(cluster)
    .filter(
      ({ failurePolicy, rules }) =>
        failurePolicy.value === 'Fail' && rules.some(rule => ruleMatches(rule, podCreateRequest)),
    )
    .flatMap(webhook => linkToBackend(cluster, webhook) ?? [])
}

export function findBackendPods(cluster: ClusterSide, services: readonly Link[]): readonly GraphResource[] {
  cluster.context.loadNamespaces(services.map(({ namespace }) => namespace))
  const found = new Set(services.flatMap(link => cluster.find(link) ?? []))
  return [...new Set([...found].flatMap(service => findSelected(cluster, service)).filter(isServingPod))]
}

/** Stops all these webhooks at once, which also finds two that must admit each other's Pods. */
export function* findUnrecoverable(cluster: ClusterSide): Steps<readonly Outcome[]> {
  const pods = findBackendPods(cluster, listPodWebhookServices(cluster))
  if (pods.length === 0) return []
  const { awaitedWebhooks } = yield* settle(cluster, pods.map(toDeletion), {
    side: cluster.side,
    readsSecrets: false,
  })
  const backendsOf = ({ configuration, name }: RequiredWebhook): readonly string[] => {
    const links = listWebhooks(cluster)
      .filter(item => item.name === name && item.configuration === configuration.name)
      .flatMap(item => linkToBackend(cluster, item) ?? [])
    return findBackendPods(cluster, links).flatMap(pod => findController(cluster, pod)?.id ?? [])
  }
  return [...awaitedWebhooks].flatMap(([id, webhook]): Outcome | [] => {
    const resource = cluster.model.graph.get(id)
    const { configuration, name, isCertain } = webhook
    // A webhook that is down for another reason is reported for that reason.
    const [blocker] = backendsOf(webhook).flatMap(backend => awaitedWebhooks.get(backend) ?? [])
    if (resource === undefined || !isCertain || blocker === undefined) return []
    const explanation = createExplanation('webhookRecovery', configuration, {
      title: `Webhook ${name} could not recover from an outage`,
      detail:
        blocker.name === name
          ? 'The webhook must admit its own Pods, and has failurePolicy Fail. If they all stop, no new Pod can be created. Exclude its namespace with a namespaceSelector.'
          : `Its Pods must be admitted by webhook ${blocker.name}. If both are down, neither can restart. Exclude the namespaces of both with a namespaceSelector.`,
      key: `${idOfObject(configuration)}|${name}`,
    })
    return { type: 'other', resource, status: 'Cannot restart', explain: () => explanation }
  })
}
