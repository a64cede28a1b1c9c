/** Finds the namespaces of a user who cannot list namespaces. */

import { ignoreErrors, isAppError } from '#shared/errors/index.ts'
import { dnsLabelErrors, type Resource } from '#shared/kube/index.ts'
import type { Subject } from '#shared/rbac/request.ts'
import type { RoleRule } from '#shared/rbac/roleRule.ts'
import { readCurrentUser, readOwnRules } from './reviewRequests.ts'
import type { ApiClient } from './types.ts'

const pods: Resource = { group: '', version: 'v1', resource: 'pods' }
/** Each candidate costs one access review. */
const maxCandidates = 50

/** The known namespaces and `others` in which the user may list Pods. If that cannot be checked, all known ones. */
export async function findAccessibleNamespaces(
  api: ApiClient,
  others: readonly string[] = [],
): Promise<readonly string[]> {
  const known = api.session.knownNamespaces()
  const valid = others.filter(name => dnsLabelErrors(name).length === 0)
  const candidates = [...new Set([...known, ...valid.slice(0, maxCandidates)])]
  const allowed = await api
    .allowedNamespaces('list', pods, candidates)
    .catch(error => (isAppError(error) ? null : Promise.reject(error)))
  return (allowed ?? known).toSorted()
}

/** Names that may be the user's namespaces, the most likely first. Check them with `findAccessibleNamespaces`. */
export async function guessNamespaces(api: ApiClient, signal: AbortSignal): Promise<readonly string[]> {
  // OpenShift lists the projects of the user.
  const projectKind = api.findKind('project.openshift.io', 'Project')
  const [user, own, projects] = await Promise.all([
    readCurrentUser(api.session, signal).catch(ignoreErrors()),
    readOwnRules(api.session, api.session.knownNamespaces()[0] ?? 'default', signal).catch(ignoreErrors()),
    projectKind && api.list(projectKind, { limit: maxCandidates, signal }).catch(ignoreErrors()),
  ])
  return [
    ...(own?.rules.flatMap(getNamedNamespaces) ?? []),
    ...(projects?.items.map(({ metadata }) => metadata.name) ?? []),
    ...(user === null ? [] : getIdentityNames(user)),
  ]
}

function getNamedNamespaces({ apiGroups, resources, resourceNames }: RoleRule): readonly string[] {
  const isCore = apiGroups.includes('') || apiGroups.includes('*')
  return isCore && resources.includes('namespaces') ? resourceNames : []
}

/** A ServiceAccount's namespace, or else the user and group names, after which namespaces are often named. */
function getIdentityNames({ username, groups }: Subject): readonly string[] {
  const accountNamespace = /^system:serviceaccount:([^:]+):/.exec(username)?.[1]
  if (accountNamespace !== undefined) return [accountNamespace]
  return [username, ...groups]
    .filter(name => !name.startsWith('system:'))
    .map(name => name.replace(/^.*[:/#]|@.*$/g, '').toLowerCase())
}
