import type { IncomingMessage } from 'node:http'
import { serviceAccountOf, withImplicitGroups } from '#shared/kube/index.ts'
import type { AuthorizationLookup, AuthorizationQuestion, Subject } from '#shared/rbac/request.ts'
import { badRequest, StatusError } from './status.ts'

/**
 * Returns the impersonated user if the request has impersonation headers, otherwise `user`.
 * @throws StatusError 400 for invalid headers, 403 if the impersonation is not allowed
 */
export function actingUser(request: IncomingMessage, user: Subject, authorize: AuthorizationLookup): Subject {
  const { headersDistinct } = request
  const [username = ''] = headersDistinct['impersonate-user'] ?? []
  const groups = (headersDistinct['impersonate-group'] ?? []).map(utf8)
  const [uid = ''] = headersDistinct['impersonate-uid'] ?? []
  if (username === '') {
    if (groups.length > 0 || uid !== '') throw badRequest('cannot impersonate groups or a UID without a user')
    return user
  }
  const wanted = withImplicitGroups(utf8(username), groups)
  const questions = [
    userQuestion(user, wanted.username),
    ...groups.map(name => question(user, { group: '', resource: 'groups', namespace: '', name })),
    ...(uid === ''
      ? []
      : [
          question(user, {
            group: 'authentication.k8s.io',
            resource: 'uids',
            namespace: '',
            name: utf8(uid),
          }),
        ]),
  ]
  for (const asked of questions) if (authorize(asked)?.decision !== 'allow') throw refused(asked)
  return uid === '' ? wanted : { ...wanted, uid: utf8(uid) }
}

/** Node decodes headers as Latin-1, but clients send UTF-8. */
const utf8 = (header: string): string => Buffer.from(header, 'latin1').toString('utf8')

type Place = Pick<
  Extract<AuthorizationQuestion, { kind: 'resource' }>['resource'],
  'group' | 'resource' | 'namespace' | 'name'
>

function userQuestion(user: Subject, username: string): AuthorizationQuestion {
  const account = serviceAccountOf(username)
  return account === null
    ? question(user, { group: '', resource: 'users', namespace: '', name: username })
    : question(user, { group: '', resource: 'serviceaccounts', ...account })
}

function question(subject: Subject, place: Place): AuthorizationQuestion {
  const resource = { ...place, subresource: '', fieldSelector: '', labelSelector: '' }
  return { kind: 'resource', subject, verb: 'impersonate', resource }
}

function refused(asked: AuthorizationQuestion): StatusError {
  if (asked.kind === 'path') throw new Error('impersonation is about resources')
  const { group, resource, namespace, name } = asked.resource
  const qualified = group === '' ? resource : `${resource}.${group}`
  const scope = namespace === '' ? 'at the cluster scope' : `in the namespace "${namespace}"`
  const message = `${qualified} "${name}" is forbidden: User "${asked.subject.username}" cannot impersonate resource "${resource}" in API group "${group}" ${scope}`
  const details = { name, ...(group === '' ? {} : { group }), kind: resource }
  return new StatusError(403, 'Forbidden', message, { details })
}
