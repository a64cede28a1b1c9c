import {
  type ApiPath,
  parseServiceAccountUsername,
  serviceAccountUsername,
  withImplicitGroups,
} from '#shared/kube/index.ts'
import type { AuthorizationQuery, Subject } from './request.ts'

/** A subject of a binding. Only a ServiceAccount has a namespace. */
export interface RbacSubject {
  readonly kind: 'User' | 'Group' | 'ServiceAccount'
  readonly name: string
  readonly namespace: string
}

/** A request for a resource, or for a non-resource URL if `path` is set. An empty namespace is cluster-wide. */
export interface AccessRequest extends ApiPath {
  readonly verb: string
  readonly path: string
}

/** `resource` is written as `RESOURCE[.GROUP][/SUBRESOURCE]`. */
export function accessRequest(verb: string, resource: string, namespace = '', name = ''): AccessRequest {
  const [qualified = '', subresource = ''] = resource.split('/')
  const [plural = '', ...groupParts] = qualified.split('.')
  return { verb, group: groupParts.join('.'), resource: plural, subresource, namespace, name, path: '' }
}

export function toAuthorizationQuery(
  subject: Subject,
  { verb, path, ...resource }: AccessRequest,
): AuthorizationQuery {
  return path === ''
    ? { kind: 'resource', subject, verb, resource: { ...resource, fieldSelector: '', labelSelector: '' } }
    : { kind: 'path', subject, verb, path }
}

export const groupSubject = (name: string): RbacSubject => ({ kind: 'Group', name, namespace: '' })

/** Returns a ServiceAccount subject for `system:serviceaccount:NAMESPACE:NAME`, and a User otherwise. */
export function userSubject(username: string): RbacSubject {
  const serviceAccount = parseServiceAccountUsername(username)
  return serviceAccount === null
    ? { kind: 'User', name: username, namespace: '' }
    : { kind: 'ServiceAccount', name: serviceAccount.name, namespace: serviceAccount.namespace }
}

export function subjectKey({ kind, namespace, name }: RbacSubject): string {
  return `${kind}/${namespace}/${name}`
}

/** Returns the keys of all binding subjects that match a user: the user and each of its groups. */
export function subjectKeysOf({ username, groups }: Subject): readonly string[] {
  return [...(username === '' ? [] : [userSubject(username)]), ...groups.map(groupSubject)].map(subjectKey)
}

/**
 * Returns a subject's user info with implicit groups. A Group subject becomes a user with an empty name who
 * belongs to that group.
 */
export function identityOfSubject({ kind, name, namespace }: RbacSubject): Subject {
  if (kind !== 'Group')
    return withImplicitGroups(kind === 'User' ? name : serviceAccountUsername(namespace, name))
  const parentGroups = name.startsWith('system:serviceaccounts:') ? ['system:serviceaccounts'] : []
  return withImplicitGroups('', [name, ...parentGroups])
}

/** Reads `Group:NAME`, `User:NAME` or a user name. */
export function parseSubject(text: string): RbacSubject {
  return text.startsWith('Group:') ? groupSubject(text.slice(6)) : userSubject(text.replace(/^User:/, ''))
}

/** The inverse of `parseSubject`. */
export function subjectId(subject: RbacSubject): string {
  return subject.kind === 'Group' ? `Group:${subject.name}` : `User:${identityOfSubject(subject).username}`
}

/** Describes a subject, role or binding, such as `Role shop/reader`. */
export function rbacLabel({ kind, namespace, name }: Record<keyof RbacSubject, string>): string {
  return `${kind} ${namespace === '' ? '' : `${namespace}/`}${name}`
}

/** Returns `RESOURCE[.GROUP][/SUBRESOURCE]` or a URL. `resource` may include the subresource. */
export function formatAccessResource(
  request: Pick<AccessRequest, 'group' | 'resource'> & Partial<AccessRequest>,
): string {
  const { group, resource, subresource, path } = request
  const [plural, ...rest] = resource.split('/')
  return (
    path || [group === '' ? plural : `${plural}.${group}`, ...rest, subresource].filter(Boolean).join('/')
  )
}

/** Formats a request, such as `get secrets "db" in namespace shop`. */
export function formatAccessRequest(
  request: Omit<AccessRequest, 'subresource'> & Partial<AccessRequest>,
): string {
  const { verb, name, namespace } = request
  return [verb, formatAccessResource(request), name && `"${name}"`, namespace && `in namespace ${namespace}`]
    .filter(Boolean)
    .join(' ')
}
