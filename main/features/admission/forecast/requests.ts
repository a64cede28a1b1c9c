/** The requests that deployers and the control plane make for a workload. */

import { jobTrackingFinalizer } from '#shared/admission/trace/workloadPod.ts'
import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import { finalizersOf } from '#shared/kinds/index.ts'
import {
  at,
  type Fields,
  fieldsOf,
  type KubeObject,
  numberAt,
  objectOf,
  parseApiVersion,
  scaleCount,
  stringMapAt,
  withImplicitGroups,
} from '#shared/kube/index.ts'
import { createAuditRequest } from '#shared/policy/audit/auditor.ts'
import { createPodOwner } from '#shared/policy/audit/nextPod.ts'
import { getLikelyRequester } from '#shared/policy/audit/requester.ts'

const restartableKinds: readonly string[] = ['Deployment', 'StatefulSet', 'DaemonSet']
const placeholderNode = 'xxxxx'
const placeholderHash = 'xxxxxxxxxx'
const hashLabel: Fields = { 'pod-template-hash': placeholderHash }

export function createRequest(object: KubeObject, operation: 'CREATE' | 'UPDATE'): TraceRequest {
  const { apiVersion, kind } = object
  const info = { ...parseApiVersion(apiVersion), kind, resource: `${kind.toLowerCase()}s`, namespaced: true }
  return createAuditRequest(object, info, operation, getLikelyRequester(object))
}

function addAt(value: unknown, [key, ...rest]: readonly string[], fields: Fields): Fields {
  return {
    ...fieldsOf(value),
    ...(key === undefined ? fields : { [key]: addAt(at(value, key), rest, fields) }),
  }
}

/** The update that `kubectl rollout restart` makes, or an unchanged update for a kind without rollouts. */
export function createDeployRequest(workload: KubeObject, now: number): TraceRequest {
  const request = createRequest(workload, 'UPDATE')
  if (!restartableKinds.includes(workload.kind)) return request
  const annotation = { 'kubectl.kubernetes.io/restartedAt': new Date(now).toISOString() }
  return {
    ...request,
    object: objectOf(addAt(workload, ['spec', 'template', 'metadata', 'annotations'], annotation)),
  }
}

/** Creates the ReplicaSet of a Deployment or the Job of a CronJob. Null for other kinds. */
export function createOwnerRequest(workload: KubeObject): TraceRequest | null {
  const [owner] = createPodOwner(workload)
  if (owner === undefined) return null
  if (owner.kind !== 'ReplicaSet') return createRequest(owner, 'CREATE')
  // Source: kubernetes, pkg/controller/deployment/sync.go.
  const annotations = { 'deployment.kubernetes.io/revision': '1', ...workload.metadata.annotations }
  const replicaSet = [
    ['metadata', 'labels'],
    ['spec', 'selector', 'matchLabels'],
    ['spec', 'template', 'metadata', 'labels'],
  ].reduce((object, path) => addAt(object, path, hashLabel), addAt(owner, ['metadata'], { annotations }))
  const object = objectOf(addAt(replicaSet, ['spec'], { replicas: getInitialReplicas(workload) }))
  return { ...createRequest(owner, 'CREATE'), object }
}

/** Source: NewRSNewReplicas in kubernetes, pkg/controller/deployment/util. */
function getInitialReplicas(deployment: KubeObject): number {
  const desired = numberAt(deployment, 'spec', 'replicas') ?? 1
  const strategy = at(deployment, 'spec', 'strategy')
  if (at(strategy, 'type') === 'Recreate') return desired
  const surge = scaleCount(at(strategy, 'rollingUpdate', 'maxSurge') ?? '25%', desired, Math.ceil)
  return Math.max(0, Math.min(desired, desired + surge - getCurrentReplicas(deployment)))
}

function getCurrentReplicas(deployment: KubeObject): number {
  return numberAt(deployment, 'status', 'replicas') ?? 0
}

/** Changes the size of a Deployment's current ReplicaSet. Null if it already has that size. */
export function createResizeRequest(deployment: KubeObject, target: number): TraceRequest | null {
  const replicas = getCurrentReplicas(deployment)
  const creation = replicas === target ? null : createOwnerRequest(deployment)
  if (creation === null) return null
  const scaleTo = (count: number): Fields => addAt(creation.object, ['spec'], { replicas: count })
  return { ...createRequest(scaleTo(replicas) as KubeObject, 'UPDATE'), object: objectOf(scaleTo(target)) }
}

/** Source: newRevision in kubernetes, pkg/controller/statefulset, and snapshot in pkg/controller/daemon. */
export function createRevisionRequest({ apiVersion, kind, metadata, spec }: KubeObject): TraceRequest {
  const { name, namespace = '', uid = '', annotations } = metadata
  const template = fieldsOf(at(spec, 'template'))
  const hashKey = kind === 'StatefulSet' ? 'controller.kubernetes.io/hash' : 'controller-revision-hash'
  const revision = {
    apiVersion,
    kind: 'ControllerRevision',
    metadata: {
      name: `${name}-${placeholderHash}`,
      namespace,
      labels: { ...stringMapAt(template, 'metadata', 'labels'), [hashKey]: placeholderHash },
      ...(annotations && { annotations }),
      ownerReferences: [{ apiVersion, kind, name, uid, controller: true }],
    },
    data: { spec: { template: { ...template, $patch: 'replace' } } },
    revision: 1,
  }
  return createRequest(revision, 'CREATE')
}

/** The scheduler assigns the Pod to a node. */
export function createBindingRequest({ metadata: { name, namespace } }: KubeObject): TraceRequest {
  const target = { kind: 'Node', name: placeholderNode }
  const binding = {
    apiVersion: 'v1',
    kind: 'Binding',
    metadata: { name, ...(namespace && { namespace }) },
    target,
  }
  return {
    ...createRequest(binding, 'CREATE'),
    resource: { group: '', version: 'v1', resource: 'pods' },
    subresource: 'binding',
    user: withImplicitGroups('system:kube-scheduler'),
  }
}

function toStoredPod(pod: KubeObject, phase: 'Running' | 'Succeeded'): KubeObject {
  return { ...pod, spec: { nodeName: placeholderNode, ...fieldsOf(pod.spec) }, status: { phase } }
}

/** The Pod's controller deletes it. */
export function createDeletionRequest(pod: KubeObject): TraceRequest {
  return {
    ...createRequest(toStoredPod(pod, 'Running'), 'UPDATE'),
    operation: 'DELETE',
    verb: 'delete',
    object: null,
    options: { kind: 'DeleteOptions', apiVersion: 'meta.k8s.io/v1' },
  }
}

/** A Job counts a Pod only after it has removed this finalizer. Source: kubernetes, pkg/controller/job. */
export function createFinishRequest(pod: KubeObject): TraceRequest {
  const finished = toStoredPod(pod, 'Succeeded')
  const { finalizers: _finalizers, ...metadata } = finished.metadata
  const finalizers = finalizersOf(pod).filter(name => name !== jobTrackingFinalizer)
  return {
    ...createRequest(finished, 'UPDATE'),
    verb: 'patch',
    object: objectOf({
      ...finished,
      metadata: { ...metadata, ...(finalizers.length > 0 && { finalizers }) },
    }),
  }
}
