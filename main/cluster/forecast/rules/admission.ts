/** What a forecast asks of admission. Only `dryRunPod` sends a request through admission. */

import type { ClusterModel } from '#main/cluster/model/index.ts'
import type { PodDryRun } from '#shared/apiserver/request/types.ts'
import type { Steps } from '#shared/async/index.ts'
import type { Failure, LinkedObject } from '#shared/kinds/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'

/** The cluster without or with the planned changes. */
export type Side = 'before' | 'after'

export interface AdmissionQuestion {
  /**
   * `pod`: the controllers create the next Pod and the Job that owns it, and make their other requests.
   * `deploy`: the workload's deployer rolls it out again with the same spec.
   * `claim`: a controller creates a PersistentVolumeClaim from a template.
   */
  readonly type: 'pod' | 'deploy' | 'claim'
  readonly side: Side
  /** A built-in workload as it is on that side, or the new claim. */
  readonly workload: KubeObject
  /** The name of its newest running Pod, which shows what mutating webhooks add. */
  readonly samplePod: string | null
}

/** A webhook with `failurePolicy: Fail` that the request reaches. */
export interface RequiredWebhook {
  readonly configuration: LinkedObject
  readonly name: string
  /** False if a match condition or selector has an unknown result. */
  readonly isCertain: boolean
}

export type Denial = Pick<AdmissionAnswer, 'denial' | 'deniedBy'>

/** What the control plane requests for a workload, apart from creating its Pods. */
export type ControllerRequest =
  | 'createReplicaSet'
  /** Scales the old ReplicaSet to zero, which ends a rollout. */
  | 'retireReplicaSet'
  /** Follows a planned change of the replica count. */
  | 'resizeReplicaSet'
  /** Records a new template of a StatefulSet or DaemonSet. Without it, their controllers do nothing. */
  | 'createControllerRevision'
  | 'bindPod'
  | 'deletePod'
  /** Removes the finalizer with which a Job tracks its Pod. */
  | 'finishPod'

/** Assumes that every webhook is available, and ignores ResourceQuotas. The forecast checks both itself. */
export interface AdmissionAnswer {
  /** The API server's error, with Secret values masked. Null unless the denial is certain. */
  readonly denial: string | null
  /** The policy, constraint or other object that denies the request, if the trace names one. */
  readonly deniedBy: LinkedObject | null
  /** Why the result is unknown, such as a policy that cannot be read. A webhook's own logic is not a gap. */
  readonly gaps: readonly string[]
  /** Whether one of the gaps concerns the creation of the Pod. */
  readonly isPodUncertain?: boolean
  /** The Pod after defaults and mutation, as far as they are known. Null for other questions. */
  readonly pod: KubeObject | null
  readonly webhooks: readonly RequiredWebhook[]
  /** The mutating webhooks that match the Pod, and whose changes no sample Pod shows. */
  readonly unknownMutators: readonly string[]
  /** The other requests that are certain to be denied. Only for a `pod` question. */
  readonly otherDenials?: Readonly<Partial<Record<ControllerRequest, Denial>>>
  /** What changes a Pod label that the workload selects by, so that the controller creates more endlessly. */
  readonly selectorMutator?: LinkedObject | null
  /** What changes the template of a Deployment's new ReplicaSet, so that the controller creates more endlessly. */
  readonly replicaSetMutator: { readonly object: LinkedObject; readonly isCertain: boolean } | null
}

/** The result of a Pod's dry run, which sees the cluster without the planned changes. Secret values are masked. */
export type PodDryRunAnswer =
  | { readonly type: 'inconclusive'; readonly reason: string }
  | ({ readonly type: 'responded' } & PodDryRun)

export interface FoundFailures {
  readonly failures: readonly Failure[]
  /** What may fail, but could not be checked. */
  readonly gaps: readonly string[]
}

/** Like the model, it never waits. It records what it lacks, and the caller loads that and asks again. */
export interface AdmissionEvidence {
  /** Undefined until the answer is available. */
  admit(question: AdmissionQuestion): AdmissionAnswer | undefined
  /** Sends the workload's next Pod as a dry run, once. Undefined until the response, and if dry runs are off. */
  dryRunPod?(workload: KubeObject): PodDryRunAnswer | undefined
  /**
   * The webhooks, conversion webhooks, APIServices and policies that fail in `planned`, in the form that the
   * problem list uses. Pass `current` twice for the cluster as it is.
   */
  findFailures(current: ClusterModel, planned: ClusterModel, side: Side): Steps<FoundFailures>
}
