import type { IncomingMessage } from 'node:http'
import { formatGroupResource, parseServiceAccountUsername, withImplicitGroups } from '#shared/kube/index.ts'
import type { AuthorizationLookup, Subject } from '#shared/rbac/request.ts'
import { badRequest, objectDetails, StatusError } from './status.ts'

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
  const assertAllowed = (group: string, resource: string, name: string, namespace = ''): void => {
    const target = { group, resource, namespace, name, subresource: '', fieldSelector: '', labelSelector: '' }
    const result = authorize({ kind: 'resource', subject: user, verb: 'impersonate', resource: target })
    if (result?.decision === 'allow') return
    const scope = namespace === '' ? 'at the cluster scope' : `in the namespace "${namespace}"`
    const message = `${formatGroupResource(target)} "${name}" is forbidden: User "${user.username}" cannot impersonate resource "${resource}" in API group "${group}" ${scope}`
    throw new StatusError(403, 'Forbidden', message, { details: objectDetails(target, name) })
  }
  const account = parseServiceAccountUsername(impersonated.username)
  if (account === null) assertAllowed('', 'users', impersonated.username)
  else assertAllowed('', 'serviceaccounts', account.name, account.namespace)
  for (const name of groups) assertAllowed('', 'groups', name)
  if (uid !== '') assertAllowed('authentication.k8s.io', 'uids', decodeUtf8(uid))
  return uid === '' ? impersonated : { ...impersonated, uid: decodeUtf8(uid) }
}

/** Node decodes headers as Latin-1, but clients send UTF-8. */
const decodeUtf8 = (header: string): string => Buffer.from(header, 'latin1').toString('utf8')
