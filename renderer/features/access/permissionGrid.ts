import type { MatrixHeader } from '#renderer/components/matrix/Matrix.tsx'
import type { PermissionsResult } from '#shared/ipc/index.ts'
import type { ResourceInfo } from '#shared/kube/index.ts'
import { expandPermissions, type Permission, type ScopedRule } from '#shared/rbac/permissions.ts'
import { apiVerbs, scopeOf } from '#shared/rbac/scope.ts'
import { formatAccessResource } from '#shared/rbac/subjects.ts'
import { ruleCovers } from '#shared/rbac/userRules.ts'

export interface PermissionRow extends MatrixHeader {
  readonly target: Omit<Permission, 'verb' | 'grants'>
  readonly info: ResourceInfo | undefined
}

/** A RoleBinding has no effect on most requests for cluster-scoped resources. */
function needsClusterBinding(
  { target, info }: Pick<PermissionRow, 'target' | 'info'>,
  verb: string,
): boolean {
  const [resource = '', subresource = ''] = target.resource.split('/')
  return scopeOf({ verb, group: target.group, resource, subresource }, info) === 'cluster'
}

/** Returns the union of the rows and verbs in all results. */
export function buildPermissionGrid(
  results: readonly PermissionsResult[],
  resources: readonly ResourceInfo[],
): { readonly rows: readonly PermissionRow[]; readonly verbs: readonly string[] } {
  const resourcesByName = new Map(resources.map(info => [formatAccessResource(info), info]))
  const findInfo = ({ group, resource }: PermissionRow['target']): ResourceInfo | undefined =>
    resourcesByName.get(formatAccessResource({ group, resource: resource.split('/')[0] ?? '' }))
  // A wildcard verb in a RoleBinding still grants `get` on Namespaces and `bind` on ClusterRoles.
  const isEffective = (target: Permission): boolean =>
    target.namespace === '' ||
    (target.verb === '*' && ['namespaces', 'clusterroles'].includes(target.resource)) ||
    !needsClusterBinding({ target, info: findInfo(target) }, target.verb)
  const permissions = results.flatMap(({ rules }) => expandPermissions(rules)).filter(isEffective)
  const rows = new Map<string, PermissionRow>()
  for (const { verb: _verb, grants: _grants, ...target } of permissions) {
    const { namespace, name, path } = target
    const resourceName = formatAccessResource(target)
    const wildcardTitle =
      target.group === '*' ? 'All resources' : `All resources in ${target.group || 'core'}`
    const title =
      (target.resource === '*' ? wildcardTitle : path === '*' ? 'All URLs' : resourceName) +
      (name === '' ? '' : ` "${name}"`)
    // The ID is also the sort key: namespaced rows first, then cluster-wide rows, then URLs.
    const id = [path !== '' ? 2 : namespace === '' ? 1 : 0, namespace, resourceName, name].join('\n')
    const detail = path === '' ? namespace || 'cluster-wide' : 'URL'
    rows.set(id, { id, title, info: findInfo(target), detail, target })
  }
  return {
    rows: [...rows.values()].sort((a, b) => (a.id < b.id ? -1 : 1)),
    verbs: [...new Set([...apiVerbs, ...permissions.map(({ verb }) => verb).sort()])],
  }
}

/** The rules that allow a verb on a row, including wildcards and cluster-wide rules. */
export function findAllowingRules(
  { rules }: PermissionsResult,
  row: PermissionRow,
  verb: string,
): readonly ScopedRule[] {
  const { namespace, group, resource, name, path } = row.target
  const effectiveNamespace = needsClusterBinding(row, verb) ? '' : namespace
  const requestedRule = {
    verbs: [verb],
    apiGroups: path === '' ? [group] : [],
    resources: path === '' ? [resource] : [],
    resourceNames: name === '' ? [] : [name],
    nonResourceURLs: path === '' ? [] : [path],
  }
  return rules.filter(
    scoped =>
      (scoped.namespace === '' || scoped.namespace === effectiveNamespace) &&
      ruleCovers(scoped.rule, requestedRule),
  )
}
