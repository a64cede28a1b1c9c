import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import { getListError, itemsOf, listAt, textAt } from '#shared/kube/index.ts'
import type { UserRoles } from '../matcher.ts'
import type { EngineObjects } from '../model.ts'

/** The user's roles, or null if they are unknown. Source: kyverno, pkg/userinfo/roleRef.go. */
export function findUserRoles(
  request: TraceRequest,
  source: EngineObjects,
  getMinor: () => number | null,
): UserRoles | null {
  const { username, groups } = request.user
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
    else if (namespace === '' || namespace === request.namespace) clusterRoles.push(role)
    else {
      // Before 1.18, a RoleBinding in any namespace counts.
      const minor = getMinor()
      if (minor === null) return null
      if (minor < 18) clusterRoles.push(role)
    }
  }
  return { roles, clusterRoles }
}
