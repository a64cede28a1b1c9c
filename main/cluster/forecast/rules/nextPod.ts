import {
  createExplanation,
  type Explanation,
  explainCreateFailure,
  stripErrorPrefix,
} from '#main/cluster/diagnosis/index.ts'
import { podKind } from '#main/cluster/model/index.ts'
import { createPodRequest } from '#shared/admission/trace/workloadPod.ts'
import type { LinkedObject } from '#shared/kinds/index.ts'
import { type KubeObject, objectOf } from '#shared/kube/index.ts'
import { createPodOwner } from '#shared/policy/audit/nextPod.ts'
import type { AdmissionAnswer, AdmissionQuestion, ControllerRequest, Denial } from './admission.ts'
import type { Capacity } from './capacity.ts'
import type { ClusterSide } from './clusterSide.ts'
import { findKubeletRejection } from './kubelet.ts'
import { findDryRunDenial } from './podDryRun.ts'
import { findQuotaDenial } from './quotas.ts'
import { findMissingReference, findMissingSubPath } from './references.ts'
import { listOwnedPods, type Workload } from './workloads.ts'

/** The Pod that a workload's controller would create next. */
export interface NextPod extends Pick<AdmissionAnswer, 'webhooks' | 'unknownMutators' | 'replicaSetMutator'> {
  readonly pod: KubeObject
  /** Why no such Pod can start, however much room there is. */
  readonly blocker: Explanation | null
  /** Why admission denies one of the controller's other requests. */
  explainDenied(request: ControllerRequest): Explanation | null
  /** Admission has not answered yet, so this computation will be repeated. */
  readonly isProvisional: boolean
}

const requestLabels: Readonly<Record<ControllerRequest, string>> = {
  createReplicaSet: 'new ReplicaSets',
  retireReplicaSet: 'ReplicaSet updates',
  resizeReplicaSet: 'ReplicaSet updates',
  createControllerRevision: 'new ControllerRevisions',
  bindPod: 'Pod bindings',
  deletePod: 'Pod deletions',
  finishPod: 'Pod updates',
}

function ask(
  { context, side }: ClusterSide,
  type: AdmissionQuestion['type'],
  { object, resource }: Workload,
): AdmissionAnswer | undefined {
  // The stored Pods are still a sample if the plan removes them.
  const [sample] = listOwnedPods(context.input.model, resource)
  const answer = context.input.admission.admit({
    type,
    side,
    workload: object,
    samplePod: sample?.name ?? null,
  })
  for (const gap of answer?.gaps ?? []) context.gaps.add(gap)
  return answer
}

/** The next Pod before admission. */
export function toTemplatePod({ object, resource }: Workload): KubeObject {
  return (createPodRequest(objectOf(object), resource.namespace)?.object ?? object) as KubeObject
}

/** @param readsSecrets whether to load Secrets to check their keys */
export function checkNextPod(cluster: ClusterSide, workload: Workload, readsSecrets: boolean): NextPod {
  const answer = workload.resource.kind === podKind ? undefined : ask(cluster, 'pod', workload)
  const {
    denial = null,
    deniedBy = null,
    webhooks = [],
    unknownMutators = [],
    replicaSetMutator = null,
  } = answer ?? {}
  const pod = answer?.pod ?? toTemplatePod(workload)
  const explainDenied = (request: ControllerRequest): Explanation | null =>
    explainOtherDenial(workload, answer, request)
  const startBlocker =
    explainSelectorMutation(answer?.selectorMutator ?? null) ??
    explainDenied('bindPod') ??
    findMissingReference(cluster, pod, readsSecrets) ??
    findMissingSubPath(cluster, workload, readsSecrets) ??
    findKubeletRejection(cluster, workload, pod)
  const blocker =
    denial === null
      ? (startBlocker ?? (answer?.isPodUncertain ? findDryRunDenial(cluster, workload) : null))
      : explainPodDenial(cluster, workload, denial, deniedBy)
  return {
    pod,
    blocker,
    explainDenied,
    isProvisional: answer === undefined,
    webhooks,
    unknownMutators,
    replicaSetMutator,
  }
}

function explainSelectorMutation(mutator: LinkedObject | null): Explanation | null {
  if (mutator === null) return null
  return createExplanation('mutationLoop', mutator, {
    title: `${mutator.kind} ${mutator.name} changes a label in the selector of new Pods`,
    detail: 'The controller does not recognize the changed Pods, and creates new ones endlessly.',
  })
}

export function explainPodDenial(
  cluster: ClusterSide,
  { resource }: Workload,
  message: string,
  deniedBy: LinkedObject | null = null,
): Explanation {
  const explanation = explainCreateFailure(resource, { message, since: 0 }, cluster.diagnose())
  const isVague = ['create', 'webhook'].includes(explanation.cause.code)
  return deniedBy !== null && isVague ? explainDeniedBy(deniedBy, 'new Pods', message) : explanation
}

function explainDeniedBy(rule: LinkedObject, requests: string, message: string): Explanation {
  return createExplanation(rule.kind === 'LimitRange' ? 'limitRange' : 'policy', rule, {
    title: `${rule.kind} ${rule.name} denies ${requests}`,
    detail: stripErrorPrefix(message),
  })
}

/** Why the workload cannot be rolled out again as it is. */
export function findDeployBlocker(cluster: ClusterSide, workload: Workload): Explanation | null {
  if (['Job', 'ReplicaSet'].includes(workload.object.kind)) return null
  const denial = explainDenial(workload, 'the update', ask(cluster, 'deploy', workload))
  if (denial !== null || workload.pods.length === 0) return denial
  const answer = ask(cluster, 'pod', workload)
  return (
    explainOtherDenial(workload, answer, 'createReplicaSet') ??
    explainOtherDenial(workload, answer, 'createControllerRevision') ??
    explainOtherDenial(workload, answer, 'retireReplicaSet') ??
    explainOtherDenial(workload, answer, 'deletePod')
  )
}

/** Why a Job would never count its Pods as finished. */
export function findFinishBlocker(cluster: ClusterSide, workload: Workload): Explanation | null {
  if (!['Job', 'CronJob'].includes(workload.object.kind)) return null
  return explainOtherDenial(workload, ask(cluster, 'pod', workload), 'finishPod')
}

function explainOtherDenial(
  workload: Workload,
  answer: AdmissionAnswer | undefined,
  request: ControllerRequest,
): Explanation | null {
  return explainDenial(workload, requestLabels[request], answer?.otherDenials?.[request])
}

/** Why admission would deny a claim that is created for the workload's next Pod. */
export function findClaimDenial(
  cluster: ClusterSide,
  workload: Workload,
  claim: KubeObject,
): Explanation | null {
  return explainDenial(workload, 'new PVCs', ask(cluster, 'claim', { ...workload, object: claim }))
}

function explainDenial(
  { resource }: Workload,
  requests: string,
  answer: Denial | undefined,
): Explanation | null {
  const { denial = null, deniedBy = null } = answer ?? {}
  if (denial === null) return null
  return deniedBy === null
    ? createExplanation('policy', resource, { title: `The API server denies ${requests}`, detail: denial })
    : explainDeniedBy(deniedBy, requests, denial)
}

/** Why the ReplicaSet or Job for a new revision would not work. */
export function findRevisionBlocker(
  capacity: Capacity,
  workload: Workload,
  { replicaSetMutator }: NextPod,
): Explanation | null {
  const { cluster } = capacity
  const [owner] = createPodOwner(workload.object)
  const denial = owner && findQuotaDenial(capacity, owner, [])
  if (denial) {
    const { cause } = explainPodDenial(cluster, workload, denial)
    const { kind, name } = cause.responsibleObject
    return { cause: { ...cause, title: `${kind} ${name} blocks new ${owner.kind}s` } }
  }
  if (replicaSetMutator === null) return null
  const { object, isCertain } = replicaSetMutator
  if (isCertain)
    return createExplanation('mutationLoop', object, {
      title: `${object.kind} ${object.name} changes the Pod template of new ReplicaSets`,
      detail:
        'The Deployment controller does not recognize the changed ReplicaSet, and creates new ones endlessly. Mutate only Pods.',
    })
  cluster.context.addNote({
    code: 'mutation',
    object,
    title: `${object.kind} ${object.name} can mutate ReplicaSets`,
    detail:
      'If the webhook changes their Pod template, Deployments create ReplicaSets endlessly. Mutate only Pods.',
  })
  return null
}
