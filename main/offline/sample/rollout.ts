import type { SnapshotStore } from '#main/offline/simulator/store/index.ts'
import { at, isPodReady, type KubeObject } from '#shared/kube/index.ts'
import { SampleBuilder } from './builder.ts'
import { makeEvent } from './events.ts'
import { mergeFields, touchManagedFields } from './heartbeats.ts'
import { getStoredResource, kinds } from './kinds.ts'
import { makeEndpointSlice } from './networking.ts'
import { annotate, toTimestamp } from './objects.ts'
import { webWorkload } from './shop.ts'
import {
  makeDeploymentStatus,
  makePodTemplate,
  makeReplicaPod,
  makeReplicaSet,
  templateHash,
  type WorkloadOptions,
} from './workloads.ts'

/** Simulates a rolling update of `web`: creates a ReplicaSet, then replaces one Pod at a time. */
export class RollingUpdate {
  readonly #store: SnapshotStore
  readonly #builder = new SampleBuilder(0)
  readonly #isManaged: (uid: string) => boolean
  #workload: WorkloadOptions = webWorkload
  #replacedCount: number | null = null

  /** @param isManaged returns true for UIDs that another controller manages, which are skipped */
  constructor(store: SnapshotStore, isManaged: (uid: string) => boolean = () => false) {
    this.#store = store
    this.#isManaged = isManaged
  }

  /** Runs the next step. Returns 'more' while the rollout is in progress. */
  step(now: number): 'more' | 'done' {
    const uid = this.#getDeployment()?.metadata.uid
    if (uid === undefined || this.#isManaged(uid)) return 'done'
    // Stop if any node is cordoned, because these Pods bypass the scheduler and could run on it.
    const nodes = this.#store.collection(kinds.Node).list()
    if (nodes.some(node => at(node, 'spec', 'unschedulable') === true)) return 'done'
    if (this.#replacedCount === null) {
      this.#begin(now)
      this.#replacedCount = 0
      return 'more'
    }
    const index = this.#replacedCount++
    this.#replacePod(index, now)
    if (this.#replacedCount < this.#workload.replicas) return 'more'
    this.#finish(now)
    this.#replacedCount = null
    return 'done'
  }

  #begin(now: number): void {
    const imageTags = [...this.#workload.imageTags, nextTag(this.#workload.imageTags.at(-1) ?? '')].slice(-3)
    this.#workload = { ...webWorkload, imageTags }
    const deployment = this.#getDeployment()
    if (deployment === null) return
    const { namespace } = this.#workload
    const hash = templateHash(namespace, this.#workload.name, imageTags.at(-1) ?? '')
    const revision = revisionOf(deployment) + 1
    const template = makePodTemplate(this.#workload)
    const withNewRevision = annotate(mergeFields(deployment, 'spec', { template }), {
      'deployment.kubernetes.io/revision': String(revision),
    })
    const generation = (deployment.metadata.generation ?? 0) + 1
    const updated = { ...withNewRevision, metadata: { ...withNewRevision.metadata, generation } }
    this.#store.put(kinds.Deployment, touchManagedFields(updated, 'argocd-controller', now))
    const replicaSet = makeReplicaSet(this.#builder, updated, this.#workload, imageTags.length - 1, true)
    const newReplicaSet = annotate(replicaSet, { 'deployment.kubernetes.io/revision': String(revision) })
    this.#store.put(kinds.ReplicaSet, {
      ...newReplicaSet,
      metadata: { ...newReplicaSet.metadata, creationTimestamp: toTimestamp(now) },
    })
    this.#pruneReplicaSets(hash)
    const message = `Scaled up replica set ${replicaSet.metadata.name} from 0 to 1`
    this.#recordEvent(updated, 'ScalingReplicaSet', message, now)
  }

  #replacePod(index: number, now: number): void {
    const { namespace, name, imageTags } = this.#workload
    const hash = templateHash(namespace, name, imageTags.at(-1) ?? '')
    const replicaSet = this.#store.get(kinds.ReplicaSet, namespace, `${name}-${hash}`)
    if (replicaSet === null) return
    const pod = makeReplicaPod(this.#builder, replicaSet, this.#workload, index, now)
    this.#store.put(kinds.Pod, pod)
    const oldPod = this.#list('Pod').find(({ metadata }) => metadata.labels?.['pod-template-hash'] !== hash)
    if (oldPod !== undefined) this.#store.remove(kinds.Pod, namespace, oldPod.metadata.name)
    this.#updateEndpoints()
    const message = `Successfully assigned ${namespace}/${pod.metadata.name} to a node`
    this.#recordEvent(pod, 'Scheduled', message, now)
  }

  #finish(now: number): void {
    const { namespace, name, imageTags, replicas } = this.#workload
    const hash = templateHash(namespace, name, imageTags.at(-1) ?? '')
    for (const replicaSet of this.#list('ReplicaSet')) {
      const isCurrent = replicaSet.metadata.name === `${name}-${hash}`
      const spec = replicaSet.spec as { readonly replicas: number }
      if (!isCurrent && spec.replicas === 0) continue
      const desired = isCurrent ? replicas : 0
      const scaled = mergeFields(mergeFields(replicaSet, 'spec', { replicas: desired }), 'status', {
        replicas: desired,
        readyReplicas: desired,
        availableReplicas: desired,
        fullyLabeledReplicas: desired,
      })
      this.#store.put(kinds.ReplicaSet, scaled)
    }
    const deployment = this.#getDeployment()
    if (deployment === null) return
    const created = Date.parse(deployment.metadata.creationTimestamp ?? '')
    const status = makeDeploymentStatus(deployment, replicas, replicas, created, now)
    this.#store.put(
      kinds.Deployment,
      touchManagedFields({ ...deployment, status }, 'kube-controller-manager', now),
    )
  }

  #getDeployment(): KubeObject | null {
    return this.#store.get(kinds.Deployment, this.#workload.namespace, this.#workload.name)
  }

  #list(kind: 'Pod' | 'ReplicaSet'): readonly KubeObject[] {
    const objects = this.#store.collection(kinds[kind]).list(this.#workload.namespace)
    return objects.filter(
      ({ metadata }) => metadata.labels?.['app.kubernetes.io/name'] === this.#workload.name,
    )
  }

  /** Keeps four ReplicaSets, like a small revisionHistoryLimit. */
  #pruneReplicaSets(currentHash: string): void {
    const oldReplicaSets = this.#list('ReplicaSet')
      .filter(({ metadata }) => !metadata.name.endsWith(currentHash))
      .sort((a, b) => revisionOf(a) - revisionOf(b))
    for (const replicaSet of oldReplicaSets.slice(0, Math.max(0, oldReplicaSets.length - 3)))
      this.#store.remove(kinds.ReplicaSet, this.#workload.namespace, replicaSet.metadata.name)
  }

  #updateEndpoints(): void {
    const { namespace, name } = this.#workload
    const service = this.#store.get(kinds.Service, namespace, name)
    if (service === null) return
    const slice = makeEndpointSlice(service, this.#list('Pod').filter(isPodReady), 0, 8080, 'http')
    const existing = this.#store.get(kinds.EndpointSlice, namespace, slice.metadata.name)
    this.#store.put(
      kinds.EndpointSlice,
      existing === null ? slice : { ...slice, metadata: existing.metadata },
    )
  }

  /** Records an Event and deletes Events older than an hour. */
  #recordEvent(involvedObject: KubeObject, reason: string, message: string, now: number): void {
    const component = reason === 'Scheduled' ? 'default-scheduler' : 'deployment-controller'
    const event = makeEvent({ involvedObject, reason, message, component, firstSeen: now })
    this.#store.put(getStoredResource(event), event)
    const events = this.#store.collection(kinds.Event).list(this.#workload.namespace)
    const expired = events.filter(
      ({ lastTimestamp }) => now - Date.parse(String(lastTimestamp)) > 60 * 60_000,
    )
    for (const { metadata } of expired)
      this.#store.remove(kinds.Event, metadata.namespace ?? '', metadata.name)
  }
}

function revisionOf(object: KubeObject): number {
  return Number(object.metadata.annotations?.['deployment.kubernetes.io/revision'] ?? 0)
}

/** The next patch version. */
function nextTag(tag: string): string {
  const parts = tag.split('.')
  return [...parts.slice(0, -1), String(Number(parts.at(-1)) + 1)].join('.')
}
