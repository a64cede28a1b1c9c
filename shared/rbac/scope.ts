import type { ResourceInfo } from '#shared/kube/index.ts'
import type { AccessRequest } from './subjects.ts'

/** Cluster-scoped resources that RBAC knows but discovery does not list. */
export const virtualResources = ['users', 'groups', 'uids', 'userextras', 'signers']

export const apiVerbs = ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'deletecollection']

/** Other verbs, such as `bind` on a ClusterRole, are checked in the namespace of the object that needs them. */
const clusterVerbs = [...apiVerbs, '*', 'escalate', 'impersonate']
const objectVerbs = ['get', 'update', 'patch', 'delete']

/**
 * Where the API server authorizes a request, and so which RoleBindings count. `self`: a request for one Namespace is
 * authorized within that namespace.
 *
 * @param info undefined if discovery does not list the resource
 */
export function scopeOf(
  { verb, group, resource, subresource }: Pick<AccessRequest, 'verb' | 'group' | 'resource' | 'subresource'>,
  info: Pick<ResourceInfo, 'namespaced'> | undefined,
): 'cluster' | 'namespace' | 'self' {
  if (group === '' && resource === 'namespaces')
    return objectVerbs.includes(verb) || subresource !== ''
      ? 'self'
      : clusterVerbs.includes(verb)
        ? 'cluster'
        : 'namespace'
  if (info === undefined) return virtualResources.includes(resource) ? 'cluster' : 'namespace'
  return !info.namespaced && clusterVerbs.includes(verb) ? 'cluster' : 'namespace'
}
