/** Lists the control plane's requests for a workload, other than the creation of its Pod and that Pod's owner. */

import type { ControllerRequest } from '#main/cluster/forecast/index.ts'
import { type Rule, ruleMatches } from '#shared/admission/model/rules.ts'
import { readWebhooks } from '#shared/admission/model/webhooks.ts'
import { getWorkloadTemplate } from '#shared/admission/trace/workloadPod.ts'
import type { ClusterState } from '#shared/apiserver/request/types.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { webhookKinds } from '#shared/kinds/index.ts'
import { isEqual, isSet, itemsOf, type KubeObject, numberAt } from '#shared/kube/index.ts'
import { getParsedPolicy } from '#shared/policy/audit/auditor.ts'
import { admissionKindQuery } from '#shared/policy/audit/clusterState.ts'
import {
  createBindingRequest,
  createDeletionRequest,
  createFinishRequest,
  createResizeRequest,
  createRevisionRequest,
} from './requests.ts'
import type { CheckedTrace } from './verdict.ts'
import { isRolledOut } from './workloads.ts'

export interface PredictedPod {
  readonly pod: KubeObject
  /** The mutating webhooks whose changes `pod` lacks. */
  readonly unseen: readonly string[]
}

interface LaterRequestInput {
  readonly cluster: ClusterState
  readonly workload: KubeObject
  /** The workload before the plan. */
  readonly stored: KubeObject
  /** The next Pod. Null if it is denied. */
  readonly next: PredictedPod | null
  /** Returns a Pod of the stored template. */
  getOldPod(): PredictedPod | null
}

interface LaterRequest extends Pick<CheckedTrace, 'request' | 'unseenOnCreate'> {
  readonly name: ControllerRequest
}

const policyKinds = ['ValidatingAdmissionPolicy', 'MutatingAdmissionPolicy']
const matchesByCluster = new WeakMap<ClusterState, Map<string, boolean>>()
const rulesByConfiguration = new WeakMap<KubeObject, readonly Rule[]>()

/** Leaves out the requests that no webhook or policy matches, because the built-in plugins allow them. */
export function listLaterRequests(input: LaterRequestInput): readonly LaterRequest[] {
  const { cluster, workload, stored, next } = input
  const isSameTemplate = isEqual(getWorkloadTemplate(stored), getWorkloadTemplate(workload))
  const isJob = workload.kind === 'Job' || workload.kind === 'CronJob'
  const isPodMatched = (operation: string, subresource = ''): boolean =>
    isMatched(cluster, { operation, group: '', resource: 'pods', subresource })
  const requests: LaterRequest[] = []
  const addResize = (name: ControllerRequest, deployment: KubeObject, replicas: number): void => {
    const request = createResizeRequest(deployment, replicas)
    if (request !== null) requests.push({ name, request })
  }
  if (
    workload.kind === 'Deployment' &&
    isMatched(cluster, { operation: 'UPDATE', group: 'apps', resource: 'replicasets', subresource: '' })
  ) {
    // During a rollout, the template of the old ReplicaSet is not known.
    addResize('retireReplicaSet', isRolledOut(stored) ? stored : workload, 0)
    if (isSameTemplate && getReplicas(stored) !== getReplicas(workload))
      addResize('resizeReplicaSet', stored, getReplicas(workload))
  }
  if (
    ['StatefulSet', 'DaemonSet'].includes(workload.kind) &&
    isMatched(cluster, {
      operation: 'CREATE',
      group: 'apps',
      resource: 'controllerrevisions',
      subresource: '',
    })
  )
    requests.push({ name: 'createControllerRevision', request: createRevisionRequest(workload) })
  if (next !== null && !isSet(next.pod, 'spec', 'nodeName') && isPodMatched('CREATE', 'binding'))
    requests.push({ name: 'bindPod', request: createBindingRequest(next.pod), unseenOnCreate: [] })
  if (next !== null && isJob && isPodMatched('UPDATE'))
    requests.push({ name: 'finishPod', request: createFinishRequest(next.pod), unseenOnCreate: next.unseen })
  const old = !isJob && isPodMatched('DELETE') && ((isSameTemplate && next) || input.getOldPod())
  if (old)
    requests.push({ name: 'deletePod', request: createDeletionRequest(old.pod), unseenOnCreate: old.unseen })
  return requests
}

function getReplicas(workload: KubeObject): number {
  return numberAt(workload, 'spec', 'replicas') ?? 1
}

function isMatched(
  cluster: ClusterState,
  request: Readonly<Record<'operation' | 'group' | 'resource' | 'subresource', string>>,
): boolean {
  const attributes = { ...request, version: '', namespaced: true }
  const matches = getOrCreate(matchesByCluster, cluster, () => new Map<string, boolean>())
  return getOrCreate(matches, Object.values(request).join(), () =>
    listRules(cluster).some(rule => ruleMatches(rule, attributes)),
  )
}

/** The trace of the Pod reports the kinds that cannot be read. */
function listRules(cluster: ClusterState): readonly Rule[] {
  const list = (kind: string): readonly KubeObject[] => itemsOf(cluster.objects(admissionKindQuery(kind)))
  return [
    ...policyKinds.flatMap(list).flatMap(policy => getParsedPolicy(policy).match.rules),
    ...webhookKinds
      .flatMap(({ kind }) => list(kind))
      .flatMap(object =>
        getOrCreate(rulesByConfiguration, object, () => readWebhooks(object).flatMap(({ rules }) => rules)),
      ),
  ]
}
