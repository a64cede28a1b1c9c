import type { RegoQuery, RegoResult } from '#shared/admission/engines/model.ts'
import type { Dependency } from '#shared/apiserver/request/types.ts'
import type { ViolationScope } from '#shared/ipc/index.ts'
import type { KubeObject, ResourceInfo } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import type { DeniedUpdates } from '#shared/policy/audit/deniedUpdates.ts'
import type { ImpactGroup } from '#shared/policy/audit/impact.ts'
import type { ComparisonResults } from '#shared/policy/audit/policyComparison.ts'
import type { AuditGroup, AuditTotals, CheckedScope, EngineAudit } from '#shared/policy/audit/types.ts'
import type { Subject } from '#shared/rbac/request.ts'

export interface AuditConfig {
  /** Kubernetes minor version of the API server. */
  readonly minor: number
  /** Milliseconds since the epoch. */
  readonly now: number
  readonly user: Subject
  readonly batchTimeoutMs: number
  /** Policy names, or null for all policies. */
  readonly policies: readonly string[] | null
  /** Null if the audit has no draft. */
  readonly draft: readonly KubeObject[] | null
  readonly isBackground?: boolean | undefined
  readonly includesPodSecurity?: boolean | undefined
  /** Set to compare the cluster before and after planned writes. */
  readonly review?: WriteReview
  /** The two sides of a policy comparison. The draft applies only to the second. */
  readonly sides?: readonly string[][] | undefined
}

export type ObjectId = NonNullable<ViolationScope['object']>

export interface WriteReview {
  readonly changes: readonly ObjectChange[]
  /** Names of the webhook configurations to match. */
  readonly webhooks: readonly string[]
  /** Reports everything that is denied or unchecked afterward, instead of only what changes. */
  readonly isReadiness?: boolean
}

/**
 * The Rego queries of one Gatekeeper ConstraintTemplate. They share the inventory of cluster objects, which
 * can be large.
 */
export interface RegoBatch extends Omit<RegoQuery, 'key' | 'input'> {
  readonly inputs: Map<string, string>
}

export interface RegoResults {
  readonly results: ReadonlyMap<string, RegoResult>
  /** True on the last attempt. Queries that still have no result are not retried. */
  readonly isFinal: boolean
}

export interface AuditProgress {
  /** Cluster state that the evaluation read. */
  readonly dependencies: readonly Dependency[]
  /** True if a dependency was not loaded yet, so the batch must be sent again. */
  readonly isWaiting: boolean
  /** The resources to audit. */
  readonly resources: readonly ResourceInfo[]
  /** The subset of `resources` matched only by engine policies, as `group/resource`. */
  readonly engineResources: readonly string[]
  readonly policyCount: number
  /** Set after the last batch. */
  readonly checked?: readonly CheckedScope[]
  /** Null if the cluster has no policy engine. */
  readonly engines: EngineAudit | null
  /** The names of all engine policies and constraints. */
  readonly engineNames: readonly string[]
  /** Pending Rego queries. If there are any, the batch must be resent with their results to be counted. */
  readonly queries: readonly RegoBatch[]
  readonly totals: AuditTotals
  readonly groups: readonly AuditGroup[]
  /** The number of groups omitted from `groups`. */
  readonly otherGroups: number
  /** Empty unless `AuditConfig.review` is set. */
  readonly impact: readonly ImpactGroup[]
  readonly deniedUpdates: readonly DeniedUpdates[]
  /** True if a rule matches Secrets, which are skipped in a review and in the background. */
  readonly skipsSecrets: boolean
  readonly comparison?: ComparisonResults | undefined
}
