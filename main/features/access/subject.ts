/** Queries about one subject: listing its permissions and checking a single request. */

import { printYaml } from '#shared/diff/index.ts'
import type { PermissionsAnswer, RequestAnswer } from '#shared/ipc/index.ts'
import { isEqual } from '#shared/kube/index.ts'
import { findGrant } from '#shared/rbac/model.ts'
import {
  maxPermissions,
  minimalGrant,
  nearestGrants,
  permissionCount,
  rulesOf,
} from '#shared/rbac/permissions.ts'
import type { Subject } from '#shared/rbac/request.ts'
import { parseSubject, rbacLabel, subjectKey, userSubject } from '#shared/rbac/subjects.ts'
import { authorizerOf, identityOf, noSubject, type Question, reviewOf, webhookNote } from './question.ts'

const maxRules = 5000
const maxNearest = 10

/** Returns a warning if the subject has no bindings, which often indicates a typo. Otherwise returns ''. */
function unboundNote({ query, rbac }: Question): string {
  const subject = parseSubject(query.subject)
  const key = subjectKey(subject)
  // The group system:masters needs no binding.
  if (query.subject === '' || query.subject === 'Group:system:masters') return ''
  if (rbac.model.subjects().some(each => subjectKey(each) === key)) return ''
  return rbac.notes.some(({ state }) => state === 'unreadable')
    ? `No readable binding names ${rbacLabel(subject)}.`
    : `No binding names ${rbacLabel(subject)}. Any permissions come from its groups.`
}

export function permissions(question: Question, defaultNamespace: string): PermissionsAnswer | string | null {
  const { query, rbac, self } = question
  const identity = identityOf(question)
  if (identity === null) return noSubject
  const isReadable = rbac.notes.every(({ state }) => state === 'live' || state === 'stale')
  if (!isReadable && identity === self)
    return ownPermissions(question, identity, query.namespace || defaultNamespace)
  const rules = rulesOf(rbac.model, identity).filter(
    ({ namespace }) => query.namespace === '' || namespace === '' || namespace === query.namespace,
  )
  let remaining = maxPermissions
  const shown = rules.slice(0, maxRules).filter(({ rule }) => {
    const fits = permissionCount(rule) <= remaining
    if (fits) remaining -= permissionCount(rule)
    return fits
  })
  const authorizer = authorizerOf(question)
  if (authorizer === 'pending') return null
  const note = authorizer === 'webhook' ? webhookNote : unboundNote(question)
  const isCut = shown.length < rules.length
  return {
    type: 'permissions',
    identity,
    rules: shown,
    isComplete: isReadable && !isCut && rbac.gaps.length === 0 && authorizer === 'rbac',
    isFromReview: false,
    note: isCut ? 'The subject has too many rules to show. Choose a namespace.' : note,
  }
}

/**
 * A rules review does not report each rule's scope. Querying the nonexistent namespace `*` yields only the
 * cluster-wide rules.
 */
function ownPermissions(
  { query, reviews }: Question,
  identity: Subject,
  namespace: string,
): PermissionsAnswer | string | null {
  const outcomes = [reviews.ownRules('*'), reviews.ownRules(namespace)]
  const failed = outcomes.find(each => each.state === 'failed')
  if (failed !== undefined) return `Could not load your permissions: ${failed.reason}`
  const [cluster, local] = outcomes.map(each => (each.state === 'done' ? each.value : undefined))
  if (cluster === undefined || local === undefined) return null
  const isComplete = cluster.isComplete && local.isComplete
  const notes = [
    'You cannot read all roles and bindings, so these are the rules that the API server reports for you.',
    query.namespace === '' &&
      `Only namespace ${namespace} is included. Choose another namespace to see its rules.`,
    !isComplete && 'An authorizer could not list its rules, so you may have more permissions.',
  ]
  return {
    type: 'permissions',
    identity,
    rules: [
      ...cluster.rules.map(rule => ({ namespace: '', rule, grant: null })),
      ...local.rules
        .filter(rule => !cluster.rules.some(each => isEqual(each, rule)))
        .map(rule => ({ namespace, rule, grant: null })),
    ],
    isComplete,
    isFromReview: true,
    note: notes.filter(Boolean).join(' '),
  }
}

export function check(question: Question): RequestAnswer | string {
  const { query, request, rbac } = question
  const identity = identityOf(question)
  if (identity === null) return noSubject
  const isAllowed = rbac.model.can(identity, request)
  const subject = query.subject === '' ? userSubject(identity.username) : parseSubject(query.subject)
  return {
    type: 'check',
    identity,
    request,
    isAllowed,
    grant: findGrant(rbac.model.bindingsOf(identity), request),
    review: reviewOf(question, identity, request, isAllowed),
    nearest: isAllowed ? [] : nearestGrants(rbac.model, identity, request).slice(0, maxNearest),
    note: unboundNote(question),
    draft: minimalGrant(subject, request)
      .map(object => printYaml(object).trimEnd())
      .join('\n---\n')
      .concat('\n'),
  }
}
