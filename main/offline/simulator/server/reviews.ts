import type { IncomingMessage } from 'node:http'
import type { ClusterState } from '#shared/apiserver/request/types.ts'
import { at, fieldsOf, listAt } from '#shared/kube/index.ts'
import type { AuthorizationQuery, Subject } from '#shared/rbac/request.ts'
import { toText } from '../tables/index.ts'
import { mediaType, parseJson, readBody, unsupportedMediaType } from './body.ts'
import { badRequest } from './status.ts'

/** The default identity of every client. */
export const sampleUser: Subject = {
  username: 'sample-user',
  uid: '6c1f0e2a-5c0b-4c53-9d7c-0f6a6a3f1e10',
  groups: ['sample:visitors', 'system:authenticated'],
}

export interface ReviewContext {
  readonly resource: { readonly group: string; readonly resource: string }
  readonly request: IncomingMessage
  /** Milliseconds since the epoch. */
  readonly now: number
  readonly user: Subject
  /** Source of the RBAC roles and bindings. Null allows everything. */
  readonly cluster: ClusterState | null
}

type Review = Readonly<Record<string, unknown>>
type ReviewHandler = (review: Review, context: ReviewContext) => object | Promise<object>

const handlers: ReadonlyMap<string, ReviewHandler> = new Map<string, ReviewHandler>([
  [
    'authorization.k8s.io/selfsubjectaccessreviews',
    (review, context) => reviewAccess(review, context, context.user),
  ],
  ['authorization.k8s.io/subjectaccessreviews', reviewAccess],
  ['authorization.k8s.io/localsubjectaccessreviews', reviewAccess],
  ['authorization.k8s.io/selfsubjectrulesreviews', reviewRules],
  [
    'authentication.k8s.io/selfsubjectreviews',
    (_review, { now, user }) => ({
      metadata: { creationTimestamp: new Date(now).toISOString().replace(/\.\d+Z$/, 'Z') },
      status: { userInfo: user },
    }),
  ],
])

/**
 * Handles SubjectAccessReview and the other auth review APIs. Returns null for any other resource.
 * @throws StatusError 400 if the body is not a JSON object, 413 if it is too large
 */
export async function handleReview(context: ReviewContext): Promise<object | null> {
  const { group, resource } = context.resource
  const handler = handlers.get(`${group}/${resource}`)
  if (handler === undefined) return null
  if (mediaType(context.request, 'application/json') !== 'application/json')
    throw unsupportedMediaType(['application/json'])
  const body = parseJson(await readBody(context.request), 'the request body is not a JSON object')
  if (fieldsOf(body) !== body) throw badRequest('the request body is not a JSON object')
  const review = fieldsOf(body)
  return { ...review, metadata: {}, ...(await handler(review, context)) }
}

function reviewAccess(review: Review, { cluster }: ReviewContext, subject = parseSubject(review)): object {
  if (cluster === null) return { status: { allowed: true } }
  const result = cluster.authorize(parseAttributes(review, subject))
  const reason = result?.reason ?? ''
  return {
    status: { allowed: result?.decision === 'allow', ...(reason === '' ? {} : { reason }) },
  }
}

function parseSubject({ spec }: Review): Subject {
  return { username: toText(at(spec, 'user')), groups: listAt(spec, 'groups').map(group => toText(group)) }
}

function parseAttributes({ spec }: Review, subject: Subject): AuthorizationQuery {
  const nonResource = at(spec, 'nonResourceAttributes')
  const attributes = at(spec, 'resourceAttributes')
  if (nonResource === undefined && attributes === undefined)
    throw badRequest('exactly one of nonResourceAttributes or resourceAttributes must be specified')
  const field = (name: string): string =>
    toText(at(nonResource === undefined ? attributes : nonResource, name))
  if (nonResource !== undefined) return { kind: 'path', subject, verb: field('verb'), path: field('path') }
  return {
    kind: 'resource',
    subject,
    verb: field('verb'),
    resource: {
      group: field('group'),
      resource: field('resource'),
      subresource: field('subresource'),
      namespace: field('namespace'),
      name: field('name'),
      fieldSelector: '',
      labelSelector: '',
    },
  }
}

const allowAllRules = {
  resourceRules: [{ verbs: ['*'], apiGroups: ['*'], resources: ['*'] }],
  nonResourceRules: [{ verbs: ['*'], nonResourceURLs: ['*'] }],
  incomplete: false,
}

async function reviewRules({ spec }: Review, { cluster, user }: ReviewContext): Promise<object> {
  if (cluster === null) return { status: allowAllRules }
  const { resolveUserRules } = await import('#shared/rbac/userRules.ts')
  const namespace = toText(at(spec, 'namespace'))
  const { rules } = resolveUserRules(cluster, user, namespace, 'roles.rbac.authorization.k8s.io')
  return {
    status: {
      resourceRules: rules
        .filter(({ resources }) => resources.length > 0)
        .map(({ verbs, apiGroups, resources, resourceNames }) => ({
          ...{ verbs, apiGroups, resources },
          ...(resourceNames.length === 0 ? {} : { resourceNames }),
        })),
      nonResourceRules: rules
        .filter(({ nonResourceURLs }) => nonResourceURLs.length > 0)
        .map(({ verbs, nonResourceURLs }) => ({ verbs, nonResourceURLs })),
      incomplete: false,
    },
  }
}
