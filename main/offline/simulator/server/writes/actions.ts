import { createHash } from 'node:crypto'
import {
  at,
  fieldsOf,
  type Json,
  type JsonObject,
  type KubeObject,
  listAt,
  listOf,
  objectOf,
} from '#shared/kube/index.ts'
import { formatTimestamp } from '../../lifecycle/deletion.ts'
import { toInteger, toText } from '../../tables/index.ts'
import type { StatusError } from '../status.ts'
import { conflictError } from './conflicts.ts'

/**
 * Assigns the Pod to the Binding's node.
 * @param now milliseconds since the epoch
 * @throws StatusError 400, 409
 */
export function bindPod(pod: KubeObject, binding: JsonObject, now: number): KubeObject {
  const { name } = pod.metadata
  const node = toText(at(binding, 'target', 'name'))
  const conflict = (reason: string): StatusError =>
    conflictError({ group: '', resource: 'pods/binding' }, name, reason)
  if (pod.metadata.deletionTimestamp !== undefined)
    throw conflict(`pod ${name} is being deleted, cannot be assigned to a host`)
  const currentNode = toText(at(pod, 'spec', 'nodeName'))
  if (currentNode !== '') throw conflict(`pod ${name} is already assigned to node "${currentNode}"`)
  const lastTransitionTime = formatTimestamp(now)
  const condition = { type: 'PodScheduled', status: 'True', lastProbeTime: null, lastTransitionTime }
  const others = listAt(pod, 'status', 'conditions').filter(
    existing => at(existing, 'type') !== 'PodScheduled',
  )
  return {
    ...pod,
    spec: { ...fieldsOf(pod.spec), nodeName: node },
    status: { ...fieldsOf(pod.status), conditions: [...others, condition] },
  }
}

/** Omits zero replicas, like Go's `omitempty`. */
export function serializeScale(scale: Readonly<Record<string, unknown>>): object {
  return at(scale, 'spec', 'replicas') === 0 ? { ...scale, spec: {} } : scale
}

const defaultExpirationSeconds = 3600

/**
 * Completes a TokenRequest with a fake token that is labeled as simulated.
 * @param now milliseconds since the epoch
 */
export function createSimulatedToken(account: KubeObject, request: JsonObject, now: number): JsonObject {
  const spec = objectOf(request.spec)
  const seconds = toInteger(spec.expirationSeconds, defaultExpirationSeconds)
  const { namespace = '', name, uid = '' } = account.metadata
  const subject = `system:serviceaccount:${namespace}:${name}`
  const hash = createHash('sha256').update(`${uid}${now}`).digest('hex').slice(0, 16)
  const audiences = listOf(spec.audiences).length > 0 ? spec.audiences : ['https://kubernetes.default.svc']
  return {
    ...request,
    metadata: { name, namespace, creationTimestamp: formatTimestamp(now) },
    spec: { ...spec, audiences: audiences as Json, expirationSeconds: seconds },
    status: {
      token: `simulated-token-of-the-sample-cluster.${subject}.${hash}`,
      expirationTimestamp: formatTimestamp(now + seconds * 1000),
    },
  }
}

/** Generates a new Job's selector and labels. Source: kubernetes/pkg/registry/batch/job/strategy.go. */
export function generateJobSelector(job: JsonObject): JsonObject {
  const spec = objectOf(job.spec)
  if (spec.manualSelector === true) return job
  const { uid, name } = fieldsOf(job.metadata) as { readonly uid?: string; readonly name?: string }
  const template = objectOf(spec.template)
  const templateMetadata = objectOf(template.metadata)
  const labels = {
    'batch.kubernetes.io/controller-uid': uid ?? '',
    'batch.kubernetes.io/job-name': name ?? '',
    'controller-uid': uid ?? '',
    'job-name': name ?? '',
  }
  const jobMetadata = objectOf(job.metadata)
  const templateLabels = { ...objectOf(templateMetadata.labels), ...labels }
  const hasLabels = Object.keys(fieldsOf(jobMetadata.labels)).length > 0
  return {
    ...job,
    // A Job's labels default to its template's labels.
    metadata: hasLabels ? jobMetadata : { ...jobMetadata, labels: templateLabels },
    spec: {
      ...spec,
      selector: { matchLabels: { 'batch.kubernetes.io/controller-uid': uid ?? '' } },
      template: {
        ...template,
        metadata: { ...templateMetadata, labels: templateLabels },
      },
    },
  }
}
