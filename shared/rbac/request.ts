/** Who asks. */
export interface Subject {
  readonly username: string
  readonly uid?: string
  readonly groups: readonly string[]
  readonly extra?: ReadonlyMap<string, readonly string[]>
}

/** What an expression wants to know of the authorizer. */
export type AuthorizationQuestion =
  | { readonly kind: 'path'; readonly subject: Subject; readonly verb: string; readonly path: string }
  | {
      readonly kind: 'resource'
      readonly subject: Subject
      readonly verb: string
      readonly resource: ResourceAttributes
    }

/** The version is always `*`. Empty texts stand for what was not said; an empty namespace is the cluster. */
export interface ResourceAttributes {
  readonly group: string
  readonly resource: string
  readonly subresource: string
  readonly namespace: string
  readonly name: string
  /** As written; one that does not parse restricts nothing. */
  readonly fieldSelector: string
  readonly labelSelector: string
}

export interface AuthorizationAnswer {
  readonly decision: 'allow' | 'deny' | 'noOpinion'
  readonly reason: string
  /** Why the authorizer failed, where it did. */
  readonly error?: string
}

/** Answers a question at once; undefined where the answer is not known yet. */
export type AuthorizationLookup = (question: AuthorizationQuestion) => AuthorizationAnswer | undefined
