/** Predicts a workload's next Pod. Its stored Pods may come from an older template, and have fields that new Pods lack. */

import { decodeMutated } from '#shared/admission/evaluation/versions.ts'
import { prepareObject } from '#shared/admission/trace/prepare.ts'
import { runMutatingChain } from '#shared/admission/trace/traceRequest.ts'
import { TraceRun, type TraceRunOptions } from '#shared/admission/trace/traceRun.ts'
import { createPodRequest } from '#shared/admission/trace/workloadPod.ts'
import type { ClusterState } from '#shared/apiserver/request/types.ts'
import { mainOwner } from '#shared/kinds/index.ts'
import { at, fieldsOf, isSet, type KubeObject, listAt, objectOf, textAt } from '#shared/kube/index.ts'
import type { ObjectAuditResult } from './auditor.ts'
import { isWorkloadKind } from './owners.ts'
import type { AuditedObject } from './types.ts'
import { getScopeChangeTime } from './webhookScope.ts'

export interface NextPod {
  /** As validating admission receives it. */
  readonly pod: KubeObject
  /** Why the real Pod may differ, or null. */
  readonly uncertainty: string | null
  /** Only a Pod that was created after this time shows what webhooks do to the next one. */
  readonly webhooksChangedAt?: number
}

const podCountFields = ['replicas', 'currentNumberScheduled']

export function hasPods(workload: KubeObject): boolean {
  const fields = workload.kind === 'Job' ? ['active'] : podCountFields
  return workload.kind === 'Pod' || fields.some(field => Boolean(at(workload, 'status', field)))
}

/** False if all Pods come from an older template, as in a paused Deployment or with the OnDelete strategy. */
export function hasCurrentPods(workload: KubeObject): boolean {
  if (!['Deployment', 'StatefulSet', 'DaemonSet'].includes(workload.kind)) return hasPods(workload)
  const { observedGeneration, updatedReplicas, updatedNumberScheduled } = fieldsOf(workload.status)
  return (
    observedGeneration === workload.metadata.generation && Boolean(updatedReplicas ?? updatedNumberScheduled)
  )
}

/** False if the object creates no more Pods, or if its owner has the template. */
export function hasOwnNextPod(workload: KubeObject): boolean {
  return !isWorkloadKind(mainOwner(workload)?.kind.kind ?? '') && !isFinishedJob(workload)
}

export function predictNextPod(
  workload: KubeObject,
  cluster: ClusterState,
  options: TraceRunOptions,
): NextPod | null {
  if (!hasOwnNextPod(workload)) return null
  if (workload.kind === 'Pod' && workload.apiVersion === 'v1')
    return { pod: toUnscheduled(workload), uncertainty: null }
  const request = createPodRequest(objectOf(workload), workload.metadata.namespace ?? '')
  if (request?.object == null) return null
  const decoded = decodeMutated(request.object, request, cluster)
  const run = new TraceRun(
    decoded.type === 'decoded' ? { ...request, object: decoded.object } : request,
    cluster,
    options,
  )
  runMutatingChain(run)
  prepareObject(run)
  const metadata = fieldsOf(run.object?.metadata)
  const name = textAt(metadata, 'name') || `${metadata.generateName}xxxxx`
  const changeTimes = [...run.unknownMutators].map(webhook =>
    getScopeChangeTime(webhook, request.namespace, cluster),
  )
  return {
    pod: { ...run.object, apiVersion: 'v1', kind: 'Pod', metadata: { ...metadata, name } },
    uncertainty: run.denial === null ? run.unknownMutationReason : 'it is rejected before validation',
    webhooksChangedAt: Math.max(0, ...changeTimes),
  }
}

function isFinishedJob(workload: KubeObject): boolean {
  const isFinal = (item: unknown): boolean =>
    ['Complete', 'Failed'].includes(textAt(item, 'type')) && textAt(item, 'status') === 'True'
  return workload.kind === 'Job' && listAt(workload, 'status', 'conditions').some(isFinal)
}

/** Removes what was added after the Pod was created. The scheduler does not become a manager of `nodeName`. */
function toUnscheduled(pod: KubeObject): KubeObject {
  const { nodeName, ephemeralContainers: _added, ...spec } = fieldsOf(pod.spec)
  const isPinned = listAt(pod, 'metadata', 'managedFields').some(entry =>
    isSet(entry, 'fieldsV1', 'f:spec', 'f:nodeName'),
  )
  const status = { phase: 'Pending', qosClass: textAt(pod, 'status', 'qosClass') }
  return { ...pod, spec: isPinned ? { ...spec, nodeName } : spec, status }
}

/** Attributes a Pod's violations to its workload, except those that the workload's own result already has. */
export function toWorkloadResult(
  { findings }: ObjectAuditResult,
  object: AuditedObject,
  workloadResult: ObjectAuditResult | undefined,
): ObjectAuditResult {
  const reported = new Set(workloadResult?.findings.map(({ policy, effect }) => `${policy} ${effect}`))
  const violations = findings
    .filter(
      ({ policy, effect }) =>
        !reported.has(`${policy} ${effect}`) && effect !== 'mutated' && effect !== 'called',
    )
    .map(finding => ({ ...finding, object, message: `New Pods: ${finding.message}` }))
  return { findings: violations, coverage: [], evaluations: 0 }
}

/** The next ReplicaSet of a Deployment, or the next Job of a CronJob. */
export function createPodOwner({
  apiVersion,
  kind,
  metadata: { name, namespace = '', uid = '' },
  spec,
}: KubeObject): readonly KubeObject[] {
  const identity = {
    name: `${name}-00000000`,
    namespace,
    ownerReferences: [{ apiVersion, kind, name, uid, controller: true }],
  }
  const { jobTemplate, template, replicas, selector } = fieldsOf(spec)
  const metadata = { ...fieldsOf(at(jobTemplate ?? template, 'metadata')), ...identity }
  if (kind === 'CronJob') return [{ apiVersion, kind: 'Job', metadata, spec: at(jobTemplate, 'spec') }]
  return kind === 'Deployment'
    ? [{ apiVersion, kind: 'ReplicaSet', metadata, spec: { replicas, selector, template } }]
    : []
}
