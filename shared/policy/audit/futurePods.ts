/** A draft or a review also checks the next Pod of each workload whose Pods may not exist now. */

import { decodeMutated } from '#shared/admission/evaluation/versions.ts'
import { createPodRequest } from '#shared/admission/trace/workloadPod.ts'
import type { ClusterState } from '#shared/apiserver/request/types.ts'
import { at, type KubeObject, objectOf } from '#shared/kube/index.ts'
import type { ObjectAuditResult } from './auditor.ts'
import type { AuditedObject } from './types.ts'

const podCountFields = new Map([
  ['Deployment', 'replicas'],
  ['StatefulSet', 'replicas'],
  ['DaemonSet', 'currentNumberScheduled'],
])

/** Returns the next Pod of a CronJob, or of a workload without Pods. It has defaults, but no mutations. */
export function getFuturePod(workload: KubeObject, cluster: ClusterState): KubeObject | null {
  const field = podCountFields.get(workload.kind)
  if (field === undefined ? workload.kind !== 'CronJob' : at(workload, 'status', field)) return null
  const request = createPodRequest(objectOf(workload), workload.metadata.namespace ?? '')
  if (request?.object == null) return null
  const decoded = decodeMutated(request.object, request, cluster)
  const pod = (decoded.type === 'decoded' ? decoded.object : request.object) as unknown as KubeObject
  return {
    ...pod,
    metadata: { ...pod.metadata, name: request.name || `${at(pod.metadata, 'generateName')}xxxxx` },
  }
}

/** Attributes a Pod's violations to its workload, except for policies that already report the workload. */
export function toWorkloadResult(
  { findings }: ObjectAuditResult,
  object: AuditedObject,
  workloadResult: ObjectAuditResult | undefined,
): ObjectAuditResult {
  const reported = new Set(workloadResult?.findings.map(({ policy }) => policy))
  const violations = findings
    .filter(({ policy, effect }) => !reported.has(policy) && effect !== 'mutated' && effect !== 'called')
    .map(finding => ({ ...finding, object, message: `New Pods: ${finding.message}` }))
  return { findings: violations, coverage: [], evaluations: 0 }
}
