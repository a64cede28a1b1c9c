import type {
  AuthorizationAnswer,
  AuthorizationLookup,
  AuthorizationQuestion,
  ResourceAttributes,
} from '#shared/rbac/request.ts'

/**
 * Caches authorizer decisions, as the API server does for the duration of a request. If an evaluation needs a
 * missing decision, resolve it with a SubjectAccessReview or RBAC, `add` it and evaluate again.
 */
export class KnownAnswers {
  readonly #answers = new Map<string, AuthorizationAnswer>()

  readonly lookUp: AuthorizationLookup = question => this.#answers.get(keyOf(question))

  add(question: AuthorizationQuestion, answer: AuthorizationAnswer): void {
    this.#answers.set(keyOf(question), answer)
  }

  remove(question: AuthorizationQuestion): void {
    this.#answers.delete(keyOf(question))
  }
}

const attributeNames = [
  ...(['group', 'resource', 'subresource', 'namespace', 'name'] as const),
  ...(['fieldSelector', 'labelSelector'] as const),
]

function keyOf(question: AuthorizationQuestion): string {
  const { username, uid, groups, extra } = question.subject
  const about =
    question.kind === 'path' ? [question.path] : attributeNames.map(name => question.resource[name])
  return JSON.stringify([question.kind, question.verb, about, username, uid, groups, [...(extra ?? [])]])
}

/** Builds the equivalent SubjectAccessReview spec. */
export function reviewSpec(question: AuthorizationQuestion): Readonly<Record<string, unknown>> {
  const { username, uid, groups, extra } = question.subject
  return {
    user: username,
    groups,
    ...(uid === undefined ? {} : { uid }),
    ...(extra === undefined ? {} : { extra: Object.fromEntries(extra) }),
    ...(question.kind === 'path'
      ? { nonResourceAttributes: { path: question.path, verb: question.verb } }
      : { resourceAttributes: resourceAttributes(question.verb, question.resource) }),
  }
}

function resourceAttributes(
  verb: string,
  { fieldSelector, labelSelector, ...resource }: ResourceAttributes,
): Readonly<Record<string, unknown>> {
  const named = Object.entries(resource).filter(([, value]) => value !== '')
  return {
    verb,
    version: '*',
    ...Object.fromEntries(named),
    // Like the CEL library, the API server applies a raw selector only if it can parse it.
    ...(fieldSelector === '' ? {} : { fieldSelector: { rawSelector: fieldSelector } }),
    ...(labelSelector === '' ? {} : { labelSelector: { rawSelector: labelSelector } }),
  }
}
