import type {
  AuthorizationLookup,
  AuthorizationQuery,
  AuthorizationResult,
  ResourceAttributes,
} from '#shared/rbac/request.ts'

/**
 * Caches authorizer decisions, as the API server does for the duration of a request. If an evaluation needs a
 * missing decision, resolve it with a SubjectAccessReview or RBAC, `add` it and evaluate again.
 */
export class AuthorizationCache {
  readonly #decisions = new Map<string, AuthorizationResult>()

  readonly lookUp: AuthorizationLookup = query => this.#decisions.get(keyOf(query))

  add(query: AuthorizationQuery, decision: AuthorizationResult): void {
    this.#decisions.set(keyOf(query), decision)
  }

  remove(query: AuthorizationQuery): void {
    this.#decisions.delete(keyOf(query))
  }
}

const identityNames = ['group', 'resource', 'subresource', 'namespace', 'name'] as const
const attributeNames = [...identityNames, 'fieldSelector', 'labelSelector'] as const

function keyOf(query: AuthorizationQuery): string {
  const { username, uid, groups, extra } = query.subject
  const target = query.kind === 'path' ? [query.path] : attributeNames.map(name => query.resource[name])
  return JSON.stringify([query.kind, query.verb, target, username, uid, groups, [...(extra ?? [])]])
}

/** Builds the equivalent SubjectAccessReview spec. */
export function toAccessReviewSpec(query: AuthorizationQuery): Readonly<Record<string, unknown>> {
  const { username, uid, groups, extra } = query.subject
  return {
    user: username,
    groups,
    ...(uid === undefined ? {} : { uid }),
    ...(extra === undefined ? {} : { extra: Object.fromEntries(extra) }),
    ...(query.kind === 'path'
      ? { nonResourceAttributes: { path: query.path, verb: query.verb } }
      : { resourceAttributes: toResourceAttributes(query.verb, query.resource) }),
  }
}

function toResourceAttributes(
  verb: string,
  { fieldSelector, labelSelector, ...resource }: ResourceAttributes,
): Readonly<Record<string, unknown>> {
  const nonEmptyFields = Object.entries(resource).filter(([, value]) => value !== '')
  return {
    verb,
    version: '*',
    ...Object.fromEntries(nonEmptyFields),
    // Like the CEL library, the API server applies a raw selector only if it can parse it.
    ...(fieldSelector === '' ? {} : { fieldSelector: { rawSelector: fieldSelector } }),
    ...(labelSelector === '' ? {} : { labelSelector: { rawSelector: labelSelector } }),
  }
}
