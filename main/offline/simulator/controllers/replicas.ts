import { at, fieldsOf, type KubeObject } from '#shared/kube/index.ts'
import type { StoredResource } from '../store/index.ts'
import { hasCondition, matchesSelector, toText } from '../tables/index.ts'
import {
  type ControllerClient,
  controllerOf,
  getSpecNumber,
  isPodFinished,
  isTerminating,
  maxPodsPerWorkload,
  newControllerRef,
  resourceTypes,
} from './controllerClient.ts'

const component = 'replicaset-controller'

export const isReady = (pod: KubeObject): boolean => hasCondition(pod, 'Ready') && !isTerminating(pod)

/** Creates a Pod from a template, controlled by `owner`. */
export function podFromTemplate(
  owner: KubeObject,
  template: unknown,
  name: string,
  overrides: { readonly labels?: object; readonly spec?: object } = {},
): KubeObject {
  const metadata = fieldsOf(at(template, 'metadata'))
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name,
      namespace: owner.metadata.namespace ?? '',
      generation: 1,
      labels: { ...fieldsOf(metadata.labels), ...overrides.labels } as Readonly<Record<string, string>>,
      ...(metadata.annotations === undefined
        ? {}
        : { annotations: metadata.annotations as Readonly<Record<string, string>> }),
      ownerReferences: [newControllerRef(owner)],
    },
    spec: { ...fieldsOf(at(template, 'spec')), ...overrides.spec },
    status: { phase: 'Pending' },
  }
}

/** Adopts objects that match the owner's selector and have no controller. */
export function adoptOrphans(cluster: ControllerClient, resource: StoredResource, owner: KubeObject): void {
  if (isTerminating(owner)) return
  for (const object of cluster.store.list(resource, owner.metadata.namespace)) {
    if (isTerminating(object) || controllerOf(object) !== undefined) continue
    if (!matchesSelector(at(owner, 'spec', 'selector'), object)) continue
    const ownerReferences = [...(object.metadata.ownerReferences ?? []), newControllerRef(owner)]
    cluster.update(resource, { ...object, metadata: { ...object.metadata, ownerReferences } })
  }
}

/** Scales a ReplicaSet's Pods and updates its status. */
export function reconcileReplicaSet(cluster: ControllerClient, replicaSet: KubeObject): void {
  if (isTerminating(replicaSet)) return
  adoptOrphans(cluster, resourceTypes.pods, replicaSet)
  const activePods = listActivePods(cluster, replicaSet)
  const { name, namespace = '', uid = '' } = replicaSet.metadata
  const replicas = getSpecNumber(replicaSet, 'replicas', 1)
  for (let index = activePods.length; index < Math.min(replicas, maxPodsPerWorkload); index++) {
    const podName = cluster.generateName(resourceTypes.pods, namespace, `${name}-`, uid)
    const template = at(replicaSet, 'spec', 'template')
    const pod = cluster.create(resourceTypes.pods, podFromTemplate(replicaSet, template, podName))
    cluster.recordEvent(replicaSet, 'SuccessfulCreate', `Created pod: ${pod.metadata.name}`, component)
  }
  const surplusCount = Math.max(0, activePods.length - replicas)
  for (const pod of activePods.toSorted(byDeletionOrder).slice(0, surplusCount)) {
    cluster.delete(resourceTypes.pods, pod)
    cluster.recordEvent(replicaSet, 'SuccessfulDelete', `Deleted pod: ${pod.metadata.name}`, component)
  }
  const currentPods = listActivePods(cluster, replicaSet)
  const readyCount = currentPods.filter(isReady).length
  cluster.setStatus(resourceTypes.replicaSets, replicaSet, {
    replicas: currentPods.length,
    fullyLabeledReplicas: currentPods.length || undefined,
    readyReplicas: readyCount || undefined,
    availableReplicas: readyCount || undefined,
    observedGeneration: replicaSet.metadata.generation,
  })
}

export function listActivePods(cluster: ControllerClient, owner: KubeObject): readonly KubeObject[] {
  return cluster
    .listControlled(resourceTypes.pods, owner)
    .filter(pod => !isTerminating(pod) && !isPodFinished(pod))
}

/** Sorts unscheduled Pods first, then unready Pods, then the newest. */
function byDeletionOrder(a: KubeObject, b: KubeObject): number {
  const rank = (pod: KubeObject): number =>
    toText(at(pod, 'spec', 'nodeName')) === '' ? 0 : isReady(pod) ? 2 : 1
  const createdAt = (pod: KubeObject): number => Date.parse(pod.metadata.creationTimestamp ?? '')
  return rank(a) - rank(b) || createdAt(b) - createdAt(a) || (a.metadata.name < b.metadata.name ? -1 : 1)
}
