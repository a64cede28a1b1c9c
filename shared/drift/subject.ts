import type { NamespaceCondition } from '#shared/admission/model/selectors.ts'
import type { Part } from './part.ts'
import type { DriftCategory, WorkloadVersion } from './types.ts'

/** The objects of one role that belong to a policy. */
export interface RelatedParts {
  readonly parts: readonly Part[]
  /** Why there may be more. Empty if the list is complete. */
  readonly gap: string
}

export const relatedRoles = [
  'binding',
  'constraint',
  'exception',
  'parameter',
  'namespace parameter',
] as const
export type RelatedRole = (typeof relatedRoles)[number]

export type Pair<Value> = readonly [reference: Value, other: Value]

export interface PartDifference {
  readonly summary: string
  /** Identifies the difference. It stays the same if both clusters get the same unrelated update. */
  readonly digest: string
  /** The digest of the same difference in release c07f901f, whose marks still apply. */
  readonly releasedDigest?: string
  readonly reference: Part | null
  readonly part: Part | null
}

/** Where a policy or webhook applies. */
export interface Scope {
  /** For example `Deny`. */
  readonly actions: readonly string[]
  readonly namespaces: readonly NamespaceCondition[]
}

/** Everything that decides the effect of one row of the matrix, in one cluster. */
export interface Subject {
  readonly category: DriftCategory
  readonly part: Part
  readonly workload?: WorkloadVersion
  /** What the object grants, for a cluster that lacks it, such as `aggregated into view`. */
  readonly effect?: string
  /** For a webhook configuration: the lists that `part` sorts although their order has an effect. */
  readonly callOrder?: Part
  readonly related?: Partial<Record<RelatedRole, RelatedParts>>
  readonly scopes?: readonly Scope[]
  /** The engine's configuration and webhooks, which can narrow `scopes`. */
  readonly settings?: readonly Part[]
  /** Whether a webhook calls the policy's engine. Not set for a manifest, as engines create their webhooks. */
  readonly hasWebhook?: boolean
  /** Why `scopes` is unknown. */
  readonly scopeGap?: string
  /** Why the object itself could not be read. */
  readonly error?: string
  /** Having the object is the same as not having it, as for a namespace without Pod Security labels. */
  readonly hasNoEffect?: boolean
  /** A default of the Kubernetes release. Null if it is unknown whether the object was edited. */
  readonly isReleaseDefault?: boolean | null
  /** For a ClusterRole: the IDs of the aggregated roles that include it, and its labels. */
  readonly aggregation?: { readonly roles: readonly string[]; readonly labels: Part }
}

export function subjectId({ link: { kind, namespace, name, ref } }: Part): string {
  return [ref?.resource.group ?? '', kind, namespace, name].join('/')
}
