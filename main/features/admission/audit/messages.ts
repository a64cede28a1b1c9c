import type { RegoAnswer, RegoQuery } from '#shared/admission/engines/model.ts'
import type { Dependency } from '#shared/apiserver/request/types.ts'
import type { ViolationScope } from '#shared/ipc/index.ts'
import type { KubeObject, ResourceInfo } from '#shared/kube/index.ts'
import type { ImpactGroup } from '#shared/policy/audit/impact.ts'
import type { AuditGroup, AuditTotals, EngineAudit, ObjectChange } from '#shared/policy/audit/types.ts'
import type { Subject } from '#shared/rbac/request.ts'

/** What an audit is begun with. */
export interface AuditSetup {
  /** Minor of the server's release. */
  readonly minor: number
  /** Milliseconds since the epoch. */
  readonly now: number
  readonly user: Subject
  /** Names of policies; null: all. */
  readonly policies: readonly string[] | null
  /** Objects of a draft; null where nothing is tried. */
  readonly draft: readonly KubeObject[] | null
  /** Set to compare the cluster before and after planned writes. */
  readonly review?: Review
}

export type ObjectId = NonNullable<ViolationScope['object']>

export interface Review {
  readonly changes: readonly ObjectChange[]
  /** Names of the webhook configurations to match. */
  readonly webhooks: readonly string[]
}

/** The Rego queries of one template. The inventory can be large, so it is sent only once. */
export interface RegoBatch extends Omit<RegoQuery, 'key' | 'input'> {
  readonly inputs: Map<string, string>
}

export interface RegoAnswers {
  readonly answers: ReadonlyMap<string, RegoAnswer>
  /** No more queries will run. */
  readonly isFinal: boolean
}

/** How an audit stands. */
export interface AuditProgress {
  /** What it asked its world for; where some of it was not known, what was handed over has to be again. */
  readonly asked: readonly Dependency[]
  readonly isWaiting: boolean
  /** Resources whose objects it is about. */
  readonly resources: readonly ResourceInfo[]
  /** Those of `resources` that only engine policies match, as `group/resource`. */
  readonly engineResources: readonly string[]
  readonly policies: number
  /** Null if the cluster has no policy engine. */
  readonly engines: EngineAudit | null
  /** The names of all engine policies and constraints. */
  readonly engineNames: readonly string[]
  /** If not empty, nothing was counted, and the objects must be sent again with the answers. */
  readonly queries: readonly RegoBatch[]
  readonly totals: AuditTotals
  readonly groups: readonly AuditGroup[]
  readonly otherGroups: number
  /** Empty without a review. */
  readonly impact: readonly ImpactGroup[]
  /** A review does not list Secrets, although a rule matches them. */
  readonly skipsSecrets: boolean
}
