import { getListError, itemsOf, listAt, textAt } from '#shared/kube/index.ts'
import type { Subject } from '#shared/rbac/request.ts'
import type { UserRoles } from '../matcher.ts'
import type { EngineObjects } from '../model.ts'

/** The roles that are bound to a user in any namespace. Null if the bindings are not all known. */
export function findUserRoles({ username, groups }: Subject, source: EngineObjects): UserRoles | null {
  const lists = ['RoleBinding', 'ClusterRoleBinding'].map(kind =>
    source.objects({ group: 'rbac.authorization.k8s.io', version: 'v1', kind, namespace: '', name: '' }),
  )
  if (lists.some(result => result.state === 'loading' || getListError(result) !== null)) return null
  const roles: string[] = []
  const clusterRoles: string[] = []
  for (const binding of lists.flatMap(itemsOf)) {
    const namespace = textAt(binding, 'metadata', 'namespace')
    const isBound = listAt(binding, 'subjects').some(subject => {
      const [kind, name] = [textAt(subject, 'kind'), textAt(subject, 'name')]
      if (kind === 'Group') return groups.includes(name)
      if (kind === 'User') return name === username
      return username === `system:serviceaccount:${textAt(subject, 'namespace') || namespace}:${name}`
    })
    if (!isBound) continue
    const role = textAt(binding, 'roleRef', 'name')
    if (textAt(binding, 'roleRef', 'kind') === 'Role') roles.push(`${namespace}:${role}`)
    else clusterRoles.push(role)
  }
  return { roles, clusterRoles }
}
