import type { ReviewCache } from '#main/cluster/api/index.ts'
import type { AccessQuery, AccessReview } from '#shared/ipc/index.ts'
import type { ResourceInfo } from '#shared/kube/index.ts'
import type { Subject } from '#shared/rbac/request.ts'
import { scopeOf, virtualResources } from '#shared/rbac/scope.ts'
import {
  type AccessRequest,
  accessRequest,
  identityOfSubject,
  parseSubject,
  type RbacSubject,
  toAuthorizationQuery,
} from '#shared/rbac/subjects.ts'
import type { Rbac } from './inputs.ts'

interface ScopedRequest {
  readonly request: AccessRequest
  readonly scope: ReturnType<typeof scopeOf>
  /** True if RoleBindings in all namespaces are considered. */
  readonly inAnyNamespace: boolean
}

export interface AccessQueryInput {
  readonly query: AccessQuery
  /** The request for the first verb. */
  readonly request: AccessRequest
  /** One request per verb. */
  readonly requests: readonly ScopedRequest[]
  readonly isUnknownResource: boolean
  readonly rbac: Rbac
  readonly reviews: Pick<ReviewCache, 'access' | 'ownRules'>
  /** The current user. Null if unknown. */
  readonly self: Subject | null
}

export const maxVerbs = 20

/** Builds the request attributes that the API server would pass to its authorizers. */
export function buildRequests(
  query: AccessQuery,
  resources: readonly ResourceInfo[],
): Pick<AccessQueryInput, 'request' | 'requests' | 'isUnknownResource'> {
  const isUrl = query.resource.startsWith('/')
  const target = isUrl
    ? { ...accessRequest('', ''), path: query.resource }
    : accessRequest('', query.resource, query.namespace === '*' ? '' : query.namespace, query.name)
  const resourceInfo = resources.find(
    ({ group, resource }) => group === target.group && resource === target.resource,
  )
  const verbs = [...new Set(query.verb.split(',').map(verb => verb.trim()))].filter(Boolean)
  const requests = verbs.map((verb): ScopedRequest => {
    const scope = isUrl ? 'cluster' : scopeOf({ ...target, verb }, resourceInfo)
    // The scope `self` is for Namespace objects, which are authorized in their own namespace.
    const fixedNamespace =
      scope === 'cluster' ? '' : scope === 'self' && target.name !== '' ? target.name : null
    return {
      request: { ...target, verb, namespace: fixedNamespace ?? target.namespace },
      scope,
      inAnyNamespace: fixedNamespace === null && query.namespace === '',
    }
  })
  const isOutsideDiscovery =
    isUrl || target.group === '*' || ['*', ...virtualResources].includes(target.resource)
  return {
    request: requests[0]?.request ?? target,
    requests,
    isUnknownResource: resourceInfo === undefined && !isOutsideDiscovery,
  }
}

/** The current user. Undefined while loading, and null if unknown. */
export function getCurrentUser(reviews: ReviewCache): Subject | null | undefined {
  const outcome = reviews.currentUser()
  if (outcome.state !== 'done') return outcome.state === 'pending' ? undefined : null
  const { username, groups } = outcome.value
  return username === '' ? null : { username, groups }
}

/** Only RBAC and the Node authorizer can list their rules, so an incomplete list reveals a webhook. */
export function detectAuthorizer({ reviews }: AccessQueryInput): 'pending' | 'webhook' | 'rbac' {
  const rules = reviews.ownRules('*')
  if (rules.state === 'pending') return 'pending'
  return rules.state === 'done' && !rules.value.isComplete ? 'webhook' : 'rbac'
}

export const webhookNote =
  'The cluster also uses a webhook authorizer, such as cloud IAM. The access that it grants cannot be listed.'

/** @param expected the locally computed RBAC decision. The review is repeated when it changes. */
export function reviewAccess(
  { reviews, self }: AccessQueryInput,
  identity: Subject,
  request: AccessRequest,
  expected: boolean,
): AccessReview {
  const isSelf = identity === self
  const outcome = reviews.access(toAuthorizationQuery(identity, request), isSelf, `${isSelf} ${expected}`)
  if (outcome.state === 'failed') return outcome
  if (outcome.state !== 'done') return { state: outcome.state, reason: '' }
  const { decision, reason, error = '' } = outcome.value
  return { state: decision === 'allow' ? 'allowed' : 'denied', reason: reason || error }
}

/** Resolves the query's subject. Only the current user's groups are known; others get the implicit groups. */
export function resolveIdentity({ query, self }: AccessQueryInput): Subject | null {
  if (query.subject === '') return self
  const identity = identityOfSubject(parseSubject(query.subject))
  return identity.username === self?.username ? self : identity
}

export const noSubjectMessage = 'Choose a subject. The current user is unknown in this context.'

/** Whether the subject is a Kubernetes component. Checks names, because default bindings can be edited. */
export function isSystemComponent({ kind, name, namespace }: RbacSubject): boolean {
  if (kind === 'ServiceAccount') return namespace === 'kube-system' && name !== 'default'
  return /^system:(?!anonymous$|(un)?authenticated$|serviceaccounts)/.test(name)
}
