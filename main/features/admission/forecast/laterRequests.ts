/** Lists the requests that follow the creation of a workload's next Pod. */

import type { ControllerRequest } from '#main/cluster/forecast/index.ts'
import { type Rule, ruleMatches } from '#shared/admission/model/rules.ts'
import { readWebhooks } from '#shared/admission/model/webhooks.ts'
import { getWorkloadTemplate } from '#shared/admission/trace/workloadPod.ts'
import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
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
} from './requests.ts'
import { isRolledOut } from './workloads.ts'

interface LaterRequestInput {
  readonly cluster: ClusterState
  readonly workload: KubeObject
  /** The workload before the plan. */
  readonly stored: KubeObject
  /** The next Pod, after mutation. Null if it is denied. */
  readonly pod: KubeObject | null
  /** Returns a Pod of the stored template. */
  getOldPod(): KubeObject | null
}

type LaterRequests = Partial<Record<ControllerRequest, TraceRequest | null>>

const policyKinds = ['ValidatingAdmissionPolicy', 'MutatingAdmissionPolicy']
const matchesByCluster = new WeakMap<ClusterState, Map<string, boolean>>()
const rulesByConfiguration = new WeakMap<KubeObject, readonly Rule[]>()

/** Leaves out the requests that no webhook or policy matches, because the built-in plugins allow them. */
export function listLaterRequests(
  input: LaterRequestInput,
): readonly (readonly [ControllerRequest, TraceRequest])[] {
  const { cluster, workload, stored, pod } = input
  const isSameTemplate = isEqual(getWorkloadTemplate(stored), getWorkloadTemplate(workload))
  const isJob = workload.kind === 'Job' || workload.kind === 'CronJob'
  const isPodMatched = (operation: string, subresource = ''): boolean =>
    isMatched(cluster, { operation, group: '', resource: 'pods', subresource })
  const requests: LaterRequests = {}
  if (
    workload.kind === 'Deployment' &&
    isMatched(cluster, { operation: 'UPDATE', group: 'apps', resource: 'replicasets', subresource: '' })
  ) {
    // During a rollout, the template of the old ReplicaSet is not known.
    requests.retireReplicaSet = createResizeRequest(isRolledOut(stored) ? stored : workload, 0)
    if (isSameTemplate && getReplicas(stored) !== getReplicas(workload))
      requests.resizeReplicaSet = createResizeRequest(stored, getReplicas(workload))
  }
  if (pod !== null && !isSet(pod, 'spec', 'nodeName') && isPodMatched('CREATE', 'binding'))
    requests.bindPod = createBindingRequest(pod)
  if (pod !== null && isJob && isPodMatched('UPDATE')) requests.finishPod = createFinishRequest(pod)
  if (!isJob && isPodMatched('DELETE')) {
    const oldPod = (isSameTemplate && pod) || input.getOldPod()
    requests.deletePod = oldPod && createDeletionRequest(oldPod)
  }
  return Object.entries(requests).flatMap(([name, request]) =>
    request === null ? [] : [[name as ControllerRequest, request] as const],
  )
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
