import type { ResourceInfo } from '#shared/kube/index.ts'
import type { AccessRequest } from './subjects.ts'

/** Cluster-scoped resources that are valid in RBAC rules but are not listed in discovery. */
export const virtualResources = ['users', 'groups', 'uids', 'userextras', 'signers']

export const apiVerbs = ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'deletecollection']

/**
 * Verbs that are authorized cluster-wide for a cluster-scoped resource. Other verbs can be namespaced: `bind`
 * on a ClusterRole is checked in the RoleBinding's namespace.
 */
const clusterVerbs = [...apiVerbs, '*', 'escalate', 'impersonate']
const singleObjectVerbs = ['get', 'update', 'patch', 'delete']

/**
 * Returns the scope in which a request is authorized, which determines the RoleBindings that apply. `self`
 * means that a request for a Namespace is authorized in that same namespace.
 * @param info undefined if discovery does not list the resource
 */
export function scopeOf(
  { verb, group, resource, subresource }: Pick<AccessRequest, 'verb' | 'group' | 'resource' | 'subresource'>,
  info: Pick<ResourceInfo, 'namespaced'> | undefined,
): 'cluster' | 'namespace' | 'self' {
  if (group === '' && resource === 'namespaces')
    return singleObjectVerbs.includes(verb) || subresource !== ''
      ? 'self'
      : clusterVerbs.includes(verb)
        ? 'cluster'
        : 'namespace'
  if (info === undefined) return virtualResources.includes(resource) ? 'cluster' : 'namespace'
  return !info.namespaced && clusterVerbs.includes(verb) ? 'cluster' : 'namespace'
}
