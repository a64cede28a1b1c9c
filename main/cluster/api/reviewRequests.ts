import {
  type ApiRequest,
  accessReviewRequest,
  type ClusterSession,
  selfAccessReviewRequest,
  selfReviewRequest,
  selfRulesReviewRequest,
} from '#main/cluster/session/index.ts'
import { toAccessReviewSpec } from '#shared/cel/kubernetes/index.ts'
import { appError } from '#shared/errors/index.ts'
import { at, type Fields, fieldsOf, isMapping, listOf, stringOf, stringsOf } from '#shared/kube/index.ts'
import type { AuthorizationQuery, AuthorizationResult, Subject } from '#shared/rbac/request.ts'
import { type RoleRule, readRoleRules } from '#shared/rbac/roleRule.ts'

export interface OwnRules {
  readonly rules: readonly RoleRule[]
  /** False if an authorizer could not list its rules. */
  readonly isComplete: boolean
}

async function sendReview(session: ClusterSession, request: ApiRequest): Promise<Fields> {
  const status = at(await (await session.request(request)).json(), 'status')
  if (isMapping(status)) return status
  throw appError('serverFault', 'The API server returned a review without a status.')
}

/** @param isSelf true for a SelfSubjectAccessReview, which needs no extra permission */
export async function reviewAccess(
  session: ClusterSession,
  query: AuthorizationQuery,
  isSelf: boolean,
  signal: AbortSignal,
): Promise<AuthorizationResult> {
  const spec = toAccessReviewSpec(query)
  const { allowed, denied, reason, evaluationError } = await sendReview(session, {
    // The spec of a self review has no subject fields, so its serializer omits them.
    ...(await (isSelf ? selfAccessReviewRequest(spec) : accessReviewRequest(spec))),
    purpose: `check the permissions of ${query.subject.username || 'a group'}`,
    signal,
  })
  const error = stringOf(evaluationError)
  return {
    decision: allowed === true ? 'allow' : denied === true ? 'deny' : 'noOpinion',
    reason: stringOf(reason),
    ...(error === '' ? {} : { error }),
  }
}

/** The current user with groups and extra fields. */
export async function readCurrentUser(session: ClusterSession, signal: AbortSignal): Promise<Subject> {
  const { userInfo } = await sendReview(session, {
    ...(await selfReviewRequest()),
    purpose: 'identify the current user',
    signal,
  })
  const { username, groups, uid, extra } = fieldsOf(userInfo)
  if (typeof username !== 'string')
    throw appError('serverFault', 'The API server did not identify the current user.')
  const extraEntries = Object.entries(fieldsOf(extra)).map(
    ([key, values]) => [key, stringsOf(values)] as const,
  )
  return {
    username,
    groups: stringsOf(groups),
    ...(stringOf(uid) === '' ? {} : { uid: stringOf(uid) }),
    ...(extraEntries.length === 0 ? {} : { extra: new Map(extraEntries) }),
  }
}

export async function readOwnRules(
  session: ClusterSession,
  namespace: string,
  signal: AbortSignal,
): Promise<OwnRules> {
  const { resourceRules, nonResourceRules, incomplete } = await sendReview(session, {
    ...(await selfRulesReviewRequest(namespace)),
    purpose: 'list the permissions of the current user',
    signal,
  })
  return {
    rules: readRoleRules([...listOf(resourceRules), ...listOf(nonResourceRules)]),
    isComplete: incomplete !== true,
  }
}
