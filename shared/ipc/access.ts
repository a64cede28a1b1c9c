import type { SourceNote } from '#shared/kube/index.ts'
import type { BindingProblem } from '#shared/rbac/bindingChecks.ts'
import type { EscalationPath } from '#shared/rbac/escalation.ts'
import type { FlowSchemaRow } from '#shared/rbac/flowControl.ts'
import type { Grant, SubjectGrants } from '#shared/rbac/model.ts'
import type { NearGrant, ScopedRule } from '#shared/rbac/permissions.ts'
import type { Subject } from '#shared/rbac/request.ts'
import type { AccessRequest, RbacSubject } from '#shared/rbac/subjects.ts'
import { stateStream } from './define.ts'
import { contextId, noParams, z } from './schemas.ts'

const text = z.string().max(2000)

const accessQuery = z.strictObject({
  type: z.enum(['whoCan', 'permissions', 'check', 'risks', 'flow']),
  /** `whoCan` accepts several, separated by commas. The other types use the first. */
  verb: text,
  /** `RESOURCE[.GROUP][/SUBRESOURCE]`, or a non-resource URL, which starts with a slash. */
  resource: text,
  name: text,
  /** Empty for any namespace, and `*` for the cluster scope. */
  namespace: text,
  /** In `parseSubject` syntax. Empty for the current user. */
  subject: text,
})

export type AccessQuery = z.infer<typeof accessQuery>

/** A review is `skipped` for snapshots or too many subjects. `failed` usually means forbidden. */
export interface AccessReview {
  readonly state: 'allowed' | 'denied' | 'pending' | 'failed' | 'skipped'
  readonly reason: string
}

/** Verbs that a subject has in the same namespaces. */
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
  /** Uses the first verb. Includes a namespace if any verb is authorized per namespace. */
  readonly request: AccessRequest
  readonly subjects: readonly AllowedSubject[]
  /** Why the API server's decisions may differ from RBAC. */
  readonly disagreements: readonly string[]
  /** Reviews that failed, and unknown verbs. */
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
  readonly isFromReview: boolean
  readonly note: string
}

export interface AccessCheckResult {
  readonly type: 'check'
  readonly identity: Subject
  readonly request: AccessRequest
  /** According to the readable roles and bindings. */
  readonly isAllowed: boolean
  readonly grant: Grant | null
  readonly review: AccessReview
  readonly nearest: readonly NearGrant[]
  /** YAML of a role and a binding that allow only this request. */
  readonly draft: string
  /** Set if no binding names the subject. */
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
  /** Null if no FlowSchema matches, or an error message if the query is incomplete. */
  readonly match: { readonly name: string; readonly rule: number } | string | null
}

export type AccessResult = WhoCanResult | PermissionsResult | AccessCheckResult | RisksResult | FlowResult

export interface AccessState {
  /** The query that produced `result`. */
  readonly query: AccessQuery
  readonly sources: readonly SourceNote[]
  /** Roles and bindings that could not be fully evaluated. */
  readonly malformed: readonly string[]
  /** Every subject that a binding names. */
  readonly subjects: readonly RbacSubject[]
  /** Null while loading, or an error message on failure. */
  readonly result: AccessResult | string | null
}

export const access = {
  'access.view': stateStream<AccessState>()(
    z.strictObject({ context: contextId, query: accessQuery }),
    accessQuery,
  ),
  /** The name of a FlowSchema. Empty while it is unknown. */
  'access.flowSchemaName': stateStream<string>()(z.strictObject({ context: contextId, uid: text }), noParams),
}
