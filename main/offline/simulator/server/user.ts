import type { IncomingMessage } from 'node:http'
import { parseServiceAccountUsername, withImplicitGroups } from '#shared/kube/index.ts'
import type { AuthorizationLookup, AuthorizationQuery, Subject } from '#shared/rbac/request.ts'
import { badRequest, StatusError } from './status.ts'

/**
 * Returns the impersonated user if the request has impersonation headers, otherwise `user`.
 * @throws StatusError 400 for invalid headers, 403 if the impersonation is not allowed
 */
export function resolveEffectiveUser(
  request: IncomingMessage,
  user: Subject,
  authorize: AuthorizationLookup,
): Subject {
  const { headersDistinct } = request
  const [username = ''] = headersDistinct['impersonate-user'] ?? []
  const groups = (headersDistinct['impersonate-group'] ?? []).map(decodeUtf8)
  const [uid = ''] = headersDistinct['impersonate-uid'] ?? []
  if (username === '') {
    if (groups.length > 0 || uid !== '') throw badRequest('cannot impersonate groups or a UID without a user')
    return user
  }
  const impersonated = withImplicitGroups(decodeUtf8(username), groups)
  const checks = [
    createUserCheck(user, impersonated.username),
    ...groups.map(name => createCheck(user, { group: '', resource: 'groups', namespace: '', name })),
    ...(uid === ''
      ? []
      : [
          createCheck(user, {
            group: 'authentication.k8s.io',
            resource: 'uids',
            namespace: '',
            name: decodeUtf8(uid),
          }),
        ]),
  ]
  for (const check of checks) if (authorize(check)?.decision !== 'allow') throw forbiddenError(check)
  return uid === '' ? impersonated : { ...impersonated, uid: decodeUtf8(uid) }
}

/** Node decodes headers as Latin-1, but clients send UTF-8. */
const decodeUtf8 = (header: string): string => Buffer.from(header, 'latin1').toString('utf8')

type ImpersonationTarget = Pick<
  Extract<AuthorizationQuery, { kind: 'resource' }>['resource'],
  'group' | 'resource' | 'namespace' | 'name'
>

function createUserCheck(user: Subject, username: string): AuthorizationQuery {
  const account = parseServiceAccountUsername(username)
  return account === null
    ? createCheck(user, { group: '', resource: 'users', namespace: '', name: username })
    : createCheck(user, { group: '', resource: 'serviceaccounts', ...account })
}

function createCheck(subject: Subject, target: ImpersonationTarget): AuthorizationQuery {
  const resource = { ...target, subresource: '', fieldSelector: '', labelSelector: '' }
  return { kind: 'resource', subject, verb: 'impersonate', resource }
}

function forbiddenError(check: AuthorizationQuery): StatusError {
  if (check.kind === 'path') throw new Error('impersonation is about resources')
  const { group, resource, namespace, name } = check.resource
  const qualified = group === '' ? resource : `${resource}.${group}`
  const scope = namespace === '' ? 'at the cluster scope' : `in the namespace "${namespace}"`
  const message = `${qualified} "${name}" is forbidden: User "${check.subject.username}" cannot impersonate resource "${resource}" in API group "${group}" ${scope}`
  const details = { name, ...(group === '' ? {} : { group }), kind: resource }
  return new StatusError(403, 'Forbidden', message, { details })
}
