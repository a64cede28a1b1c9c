import type { ApiPath } from '#shared/kube/index.ts'

/** The user that an authorization check is about. */
export interface Subject {
  readonly username: string
  readonly uid?: string
  readonly groups: readonly string[]
  readonly extra?: ReadonlyMap<string, readonly string[]>
}

export type AuthorizationQuery =
  | { readonly kind: 'path'; readonly subject: Subject; readonly verb: string; readonly path: string }
  | {
      readonly kind: 'resource'
      readonly subject: Subject
      readonly verb: string
      readonly resource: ResourceAttributes
    }

/** The version is always `*`. Unset fields are empty, and an empty namespace is cluster-wide. */
export interface ResourceAttributes extends ApiPath {
  /** The raw selector. One that fails to parse is ignored. */
  readonly fieldSelector: string
  readonly labelSelector: string
}

export interface AuthorizationResult {
  readonly decision: 'allow' | 'deny' | 'noOpinion'
  readonly reason: string
  /** Set if the authorizer failed. */
  readonly error?: string
}

/** Synchronous. Returns undefined if the decision is not available yet. */
export type AuthorizationLookup = (query: AuthorizationQuery) => AuthorizationResult | undefined
