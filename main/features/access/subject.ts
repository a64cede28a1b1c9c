import { printYaml } from '#shared/diff/index.ts'
import type { AccessCheckResult, PermissionsResult } from '#shared/ipc/index.ts'
import { isEqual } from '#shared/kube/index.ts'
import { findGrant } from '#shared/rbac/model.ts'
import {
  createMinimalRbac,
  findNearestGrants,
  getSubjectRules,
  maxPermissions,
  permissionCount,
} from '#shared/rbac/permissions.ts'
import type { Subject } from '#shared/rbac/request.ts'
import { parseSubject, rbacLabel, subjectKey, userSubject } from '#shared/rbac/subjects.ts'
import {
  type AccessQueryInput,
  detectAuthorizer,
  noSubjectMessage,
  resolveIdentity,
  reviewAccess,
  webhookNote,
} from './queryInput.ts'

const maxRules = 5000
const maxNearestGrants = 10

/** Returns a warning if the subject has no bindings, which often indicates a typo. Otherwise returns ''. */
function getUnboundWarning({ query, rbac }: AccessQueryInput): string {
  const subject = parseSubject(query.subject)
  const key = subjectKey(subject)
  // The group system:masters needs no binding.
  if (query.subject === '' || query.subject === 'Group:system:masters') return ''
  if (rbac.model.subjects().some(item => subjectKey(item) === key)) return ''
  return rbac.loadStates.some(({ state }) => state === 'unreadable')
    ? `No readable binding names ${rbacLabel(subject)}.`
    : `No binding names ${rbacLabel(subject)}. Any permissions come from its groups.`
}

export function listPermissions(
  input: AccessQueryInput,
  defaultNamespace: string,
): PermissionsResult | string | null {
  const { query, rbac, self } = input
  const identity = resolveIdentity(input)
  if (identity === null) return noSubjectMessage
  const isReadable = rbac.loadStates.every(({ state }) => state === 'live' || state === 'stale')
  if (!isReadable && identity === self)
    return listOwnPermissions(input, identity, query.namespace || defaultNamespace)
  const rules = getSubjectRules(rbac.model, identity).filter(
    ({ namespace }) => query.namespace === '' || namespace === '' || namespace === query.namespace,
  )
  let remaining = maxPermissions
  const visibleRules = rules.slice(0, maxRules).filter(({ rule }) => {
    const fits = permissionCount(rule) <= remaining
    if (fits) remaining -= permissionCount(rule)
    return fits
  })
  const authorizer = detectAuthorizer(input)
  if (authorizer === 'pending') return null
  const note = authorizer === 'webhook' ? webhookNote : getUnboundWarning(input)
  const isTruncated = visibleRules.length < rules.length
  return {
    type: 'permissions',
    identity,
    rules: visibleRules,
    isComplete: isReadable && !isTruncated && rbac.gaps.length === 0 && authorizer === 'rbac',
    isFromRulesReview: false,
    note: isTruncated ? 'The subject has too many rules to show. Choose a namespace.' : note,
  }
}

/**
 * A SelfSubjectRulesReview does not report each rule's scope, so the nonexistent namespace `*` is queried to
 * find the cluster-wide rules. Returns an error message on failure, or null while loading.
 */
function listOwnPermissions(
  { query, reviews }: AccessQueryInput,
  identity: Subject,
  namespace: string,
): PermissionsResult | string | null {
  const outcomes = [reviews.ownRules('*'), reviews.ownRules(namespace)]
  const failed = outcomes.find(item => item.state === 'failed')
  if (failed !== undefined) return `Could not load your permissions: ${failed.reason}`
  const [clusterReview, namespaceReview] = outcomes.map(item =>
    item.state === 'done' ? item.value : undefined,
  )
  if (clusterReview === undefined || namespaceReview === undefined) return null
  const isComplete = clusterReview.isComplete && namespaceReview.isComplete
  const caveats = [
    'You cannot read all roles and bindings, so these are the rules that the API server reports for you.',
    query.namespace === '' &&
      `Only namespace ${namespace} is included. Choose another namespace to see its rules.`,
    !isComplete && 'An authorizer could not list its rules, so you may have more permissions.',
  ]
  return {
    type: 'permissions',
    identity,
    rules: [
      ...clusterReview.rules.map(rule => ({ namespace: '', rule, grant: null })),
      ...namespaceReview.rules
        .filter(rule => !clusterReview.rules.some(item => isEqual(item, rule)))
        .map(rule => ({ namespace, rule, grant: null })),
    ],
    isComplete,
    isFromRulesReview: true,
    note: caveats.filter(Boolean).join(' '),
  }
}

export function checkAccess(input: AccessQueryInput): AccessCheckResult | string {
  const { query, request, rbac } = input
  const identity = resolveIdentity(input)
  if (identity === null) return noSubjectMessage
  const isAllowed = rbac.model.can(identity, request)
  const subject = query.subject === '' ? userSubject(identity.username) : parseSubject(query.subject)
  return {
    type: 'check',
    identity,
    request,
    isAllowed,
    grant: findGrant(rbac.model.bindingsOf(identity), request),
    review: reviewAccess(input, identity, request, isAllowed),
    nearestGrants: isAllowed
      ? []
      : findNearestGrants(rbac.model, identity, request).slice(0, maxNearestGrants),
    note: getUnboundWarning(input),
    draft: createMinimalRbac(subject, request)
      .map(object => printYaml(object).trimEnd())
      .join('\n---\n')
      .concat('\n'),
  }
}
