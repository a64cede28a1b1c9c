import type { SourceLoadState } from '#shared/kube/index.ts'
import type { BindingProblem } from '#shared/rbac/bindingChecks.ts'
import type { EscalationPath } from '#shared/rbac/escalation.ts'
import type { FlowSchemaRow } from '#shared/rbac/flowControl.ts'
import type { Grant, SubjectGrants } from '#shared/rbac/model.ts'
import type { NearMissGrant, ScopedRule } from '#shared/rbac/permissions.ts'
import type { Subject } from '#shared/rbac/request.ts'
import type { AccessRequest, RbacSubject } from '#shared/rbac/subjects.ts'
import { stateStream } from './define.ts'
import { contextId, noParams, z } from './schemas.ts'

const textSchema = z.string().max(2000)

const accessQuerySchema = z.strictObject({
  type: z.enum(['whoCan', 'permissions', 'check', 'risks', 'flow']),
  /** `whoCan` accepts comma-separated verbs. Other query types use only the first verb. */
  verb: textSchema,
  /** `RESOURCE[.GROUP][/SUBRESOURCE]`, or a non-resource URL, which starts with a slash. */
  resource: textSchema,
  name: textSchema,
  /** Empty for any namespace, and `*` for the cluster scope. */
  namespace: textSchema,
  /** In `parseSubject` syntax. Empty for the current user. */
  subject: textSchema,
})

export type AccessQuery = z.infer<typeof accessQuerySchema>

/**
 * A server-side access review. `skipped` for a snapshot or if there are too many subjects. `failed` usually
 * means that the user is not allowed to create reviews.
 */
export interface AccessReview {
  readonly state: 'allowed' | 'denied' | 'pending' | 'failed' | 'skipped'
  readonly reason: string
}

/** A group of verbs that a subject is granted in the same set of namespaces. */
export interface AllowedScope {
  readonly verbs: readonly string[]
  /** Empty for cluster-wide. */
  readonly namespaces: readonly string[]
  readonly roles: readonly string[]
  readonly review: AccessReview
}

export interface AllowedSubject extends SubjectGrants {
  /** The verbs of all scopes. */
  readonly verbs: readonly string[]
  readonly scopes: readonly AllowedScope[]
  /** True for a Kubernetes component that is granted access only by default bindings. */
  readonly isDefault: boolean
  readonly review: AccessReview
}

export interface WhoCanResult {
  readonly type: 'whoCan'
  /**
   * The access request for the first queried verb. It has a namespace if any of the verbs is
   * namespace-scoped.
   */
  readonly request: AccessRequest
  readonly subjects: readonly AllowedSubject[]
  /** Why the API server's decisions may differ from RBAC. */
  readonly disagreements: readonly string[]
  /** Warnings about failed reviews and unknown verbs. */
  readonly warnings: readonly string[]
  /** Hints on which RoleBindings apply to a cluster-scoped resource and which verbs expose Secrets. */
  readonly notes: readonly string[]
  /** True if discovery does not list the resource, usually because of a typo. */
  readonly isUnknownResource: boolean
  readonly isReviewing: boolean
}

export interface PermissionsResult {
  readonly type: 'permissions'
  readonly identity: Subject
  readonly rules: readonly ScopedRule[]
  /** Whether `rules` is exhaustive. */
  readonly isComplete: boolean
  /** True if the API server reported the rules, because RBAC objects are unreadable. */
  readonly isFromRulesReview: boolean
  readonly note: string
}

export interface AccessCheckResult {
  readonly type: 'check'
  readonly identity: Subject
  readonly request: AccessRequest
  /** Whether the roles and bindings that could be read allow the request. */
  readonly isAllowed: boolean
  readonly grant: Grant | null
  readonly review: AccessReview
  readonly nearestGrants: readonly NearMissGrant[]
  /** YAML of a role and a binding that allow only this request. */
  readonly draft: string
  /** A hint for the user if no binding references the subject. */
  readonly note: string
}

export interface RisksResult {
  readonly type: 'risks'
  readonly paths: readonly EscalationPath[]
  readonly problems: readonly BindingProblem[]
}

export interface FlowResult {
  readonly type: 'flow'
  readonly schemas: readonly (Omit<FlowSchemaRow, 'rules'> & { readonly limit: string })[]
  /** Null if no FlowSchema matches, or a message if the query or the loaded data is incomplete. */
  readonly match: { readonly name: string; readonly rule: number } | string | null
}

export type AccessResult = WhoCanResult | PermissionsResult | AccessCheckResult | RisksResult | FlowResult

export interface AccessState {
  /** The query that produced `result`. */
  readonly query: AccessQuery
  readonly sources: readonly SourceLoadState[]
  /** Roles and bindings that could not be fully evaluated. */
  readonly malformed: readonly string[]
  /** All subjects referenced by bindings. */
  readonly subjects: readonly RbacSubject[]
  /** Null while loading, or an error message on failure. */
  readonly result: AccessResult | string | null
}

export const access = {
  'access.view': stateStream<AccessState>()(
    z.strictObject({ context: contextId, query: accessQuerySchema }),
    accessQuerySchema,
  ),
  /** Resolves a FlowSchema UID to its name. Emits an empty string until the name is known. */
  'access.flowSchemaName': stateStream<string>()(
    z.strictObject({ context: contextId, uid: textSchema }),
    noParams,
  ),
}
