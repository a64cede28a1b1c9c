/** Generated roles and bindings for the access benchmark. */
import type { KubeObject } from '#shared/kube/index.ts'
import { createMinimalRbac } from '#shared/rbac/permissions.ts'
import { accessRequest, identityOfSubject, userSubject } from '#shared/rbac/subjects.ts'

const apiVersion = 'rbac.authorization.k8s.io/v1'
const readVerbs = ['get', 'list', 'watch']
const allVerbs = [...readVerbs, 'create', 'update', 'patch', 'delete', 'deletecollection']
const range = (length: number): readonly number[] => Array.from({ length }, (_, index) => index)
const account = (namespace: string, name: string) => userSubject(`system:serviceaccount:${namespace}:${name}`)

const clusterRole = (name: string, rules: readonly object[]): KubeObject => ({
  apiVersion,
  kind: 'ClusterRole',
  metadata: { name },
  rules,
})

const binding = (namespace: string, name: string, role: string, subjects: readonly object[]): KubeObject => ({
  apiVersion,
  kind: namespace === '' ? 'ClusterRoleBinding' : 'RoleBinding',
  metadata: { name, namespace },
  roleRef: { kind: 'ClusterRole', name: role },
  subjects,
})

const customRules = (verbs: readonly string[]): readonly object[] =>
  range(30).map(index => ({ apiGroups: ['example.com'], resources: [`kind${index}s`], verbs }))

/** An edit of all 30 rules of a role. Each binding has its own namespace and user, and one in ten names the current user. */
export function roleEdit(count: number) {
  const before = clusterRole('team', customRules([...readVerbs, 'delete']))
  const after = clusterRole('team', customRules([...readVerbs, 'patch']))
  const currentUser = userSubject('me')
  const bindings = range(count).map(index =>
    binding(`team-${index}`, 'team', 'team', [
      userSubject(`user-${index}`),
      ...(index % 10 === 0 ? [currentUser] : []),
    ]),
  )
  return { stored: [before, ...bindings], change: { before, after }, self: identityOfSubject(currentUser) }
}

/**
 * Five bindings and five Pods per namespace. Two subjects can escalate to its administrator, in one and two
 * steps. Two more can read Secrets but have no path, so they stay in the search.
 */
export function escalationCluster(count: number) {
  const namespaces = range(count / 5).map(index => `team-${index}`)
  const roles = [
    clusterRole('cluster-admin', [{ apiGroups: ['*'], resources: ['*'], verbs: ['*'] }]),
    clusterRole('deployer', [
      ...customRules(allVerbs),
      { apiGroups: ['apps'], resources: ['deployments'], verbs: allVerbs },
    ]),
    clusterRole('reader', [
      ...customRules(readVerbs),
      { apiGroups: [''], resources: ['secrets'], verbs: readVerbs },
    ]),
  ]
  const bindings = namespaces.flatMap(namespace => [
    binding('', `${namespace}-operator`, 'cluster-admin', [account(namespace, 'operator')]),
    binding(namespace, 'deployer', 'deployer', [account('ci', namespace)]),
    ...createMinimalRbac(
      userSubject(`${namespace}-developer`),
      accessRequest('create', 'serviceaccounts/token', 'ci', namespace),
    ),
    binding(namespace, 'reader', 'reader', [userSubject(`${namespace}-reader`)]),
    binding('', `${namespace}-auditor`, 'reader', [userSubject(`${namespace}-auditor`)]),
  ])
  const pods = namespaces.flatMap(namespace =>
    range(5).map(index => ({ namespace, name: `operator-${index}`, serviceAccount: 'operator' })),
  )
  return { objects: [...roles, ...bindings], usages: { pods, tokens: [] } }
}
