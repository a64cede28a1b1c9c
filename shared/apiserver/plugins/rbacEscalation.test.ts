import { describe, expect, it } from 'vitest'
import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import type { JsonObject } from '#shared/kube/index.ts'
import { createClusterState, createRequest, unreadable } from '#test/support/admission/pluginCluster.ts'
import { rbacEscalation } from './rbacEscalation.ts'

const group = 'rbac.authorization.k8s.io'
const writeRequest = (resource: string, object: JsonObject, overrides: Partial<TraceRequest> = {}) =>
  createRequest(
    { metadata: { name: 'new' }, ...object },
    {
      resource: { group, version: 'v1', resource },
      name: 'new',
      namespace: resource.startsWith('cluster') ? '' : 'shop',
      ...overrides,
    },
  )
const roleRequest = (rules: readonly JsonObject[], overrides: Partial<TraceRequest> = {}) =>
  writeRequest('roles', { rules }, overrides)
const rule = (
  verbs: readonly string[],
  resources: readonly string[],
  overrides: JsonObject = {},
): JsonObject => ({
  verbs,
  apiGroups: [''],
  resources,
  ...overrides,
})
/** Creates a cluster that grants these rules to user ada in namespace shop. */
const clusterGranting = (...rules: readonly JsonObject[]) =>
  createClusterState(
    ['Role', [{ metadata: { name: 'developer', namespace: 'shop' }, rules }]],
    ['ClusterRole', [{ metadata: { name: 'view' }, rules: [rule(['get'], ['pods'])] }]],
    [
      'RoleBinding',
      [
        {
          metadata: { name: 'b', namespace: 'shop' },
          roleRef: { kind: 'Role', name: 'developer' },
          subjects: [{ kind: 'User', name: 'ada' }],
        },
      ],
    ],
  )
const run = (request: TraceRequest, cluster = clusterGranting(rule(['get'], ['pods']))) =>
  rbacEscalation.run(request, request.object, cluster)
const escalationMessage = (text: string) =>
  `roles.rbac.authorization.k8s.io "new" is forbidden: user "ada" (groups=["devs" "system:authenticated"]) is attempting to grant RBAC permissions not currently held:\n${text}`

describe('privilege escalation prevention', () => {
  it.each<[string, readonly JsonObject[], readonly JsonObject[], string | undefined]>([
    ['allows the same permissions', [rule(['get'], ['pods'])], [rule(['get'], ['pods'])], undefined],
    [
      'allows fewer permissions',
      [rule(['*'], ['*'])],
      [rule(['get', 'list'], ['pods', 'pods/log'])],
      undefined,
    ],
    [
      'lists missing permissions by resource',
      [rule(['get'], ['pods'])],
      [rule(['get', 'list', 'watch'], ['secrets', 'pods'])],
      '{APIGroups:[""], Resources:["pods"], Verbs:["list" "watch"]}\n{APIGroups:[""], Resources:["secrets"], Verbs:["get" "list" "watch"]}',
    ],
    [
      'allows narrowing to resourceNames',
      [rule(['get'], ['pods'])],
      [rule(['get'], ['pods'], { resourceNames: ['a'] })],
      undefined,
    ],
    [
      'denies widening beyond resourceNames',
      [rule(['get'], ['pods'], { resourceNames: ['a'] })],
      [rule(['get'], ['pods'])],
      '{APIGroups:[""], Resources:["pods"], Verbs:["get"]}',
    ],
    [
      'allows a subresource covered by a wildcard',
      [rule(['get'], ['*/log'])],
      [rule(['get'], ['pods/log'])],
      undefined,
    ],
    [
      'allows anything with the escalate verb',
      [rule(['escalate'], ['roles'], { apiGroups: [group] })],
      [rule(['*'], ['*'])],
      undefined,
    ],
    ['allows an empty role', [], [], undefined],
  ])('%s', (_, userRules, grantedRules, expected) => {
    expect(run(roleRequest(grantedRules), clusterGranting(...userRules)).denied?.message).toBe(
      expected === undefined ? undefined : escalationMessage(expected),
    )
  })

  it('checks the role of a binding unless the user has the bind verb', () => {
    const bindingRequest = (kind: string, name: string) =>
      writeRequest('rolebindings', { roleRef: { apiGroup: group, kind, name } })
    expect(run(bindingRequest('ClusterRole', 'view')).denied).toBeUndefined()
    expect(run(bindingRequest('ClusterRole', 'view'), clusterGranting()).denied?.message).toMatch(
      /^rolebindings.*Verbs:\["get"\]\}$/s,
    )
    const bindRule = rule(['bind'], ['clusterroles'], { apiGroups: [group], resourceNames: ['view'] })
    expect(run(bindingRequest('ClusterRole', 'view'), clusterGranting(bindRule)).denied).toBeUndefined()
    expect(run(bindingRequest('Role', 'missing')).denied).toEqual({
      code: 404,
      reason: 'NotFound',
      message: 'rolebindings.rbac.authorization.k8s.io "missing" not found',
    })
  })

  it('requires cluster-admin for an aggregationRule', () => {
    const request = writeRequest('clusterroles', { rules: [], aggregationRule: {} })
    expect(run(request).denied?.message).toBe(
      'clusterroles.rbac.authorization.k8s.io "new" is forbidden: must have cluster-admin privileges to use the aggregationRule',
    )
  })

  it.each<[string, TraceRequest]>([
    [
      'members of system:masters',
      roleRequest([rule(['*'], ['*'])], { user: { username: 'root', groups: ['system:masters'] } }),
    ],
    ['a delete', roleRequest([rule(['*'], ['*'])], { operation: 'DELETE' })],
    [
      'a change to garbage collection metadata only',
      roleRequest([rule(['*'], ['*'])], {
        operation: 'UPDATE',
        oldObject: { metadata: { name: 'new', finalizers: ['x'] }, rules: [rule(['*'], ['*'])] },
      }),
    ],
    ['another kind', writeRequest('pods', {})],
  ])('skips the check for %s', (_, request) => {
    expect(run(request).steps).toEqual([])
  })

  it('reports an unknown outcome if ClusterRoleBindings cannot be read', () => {
    const cluster = createClusterState(['ClusterRoleBinding', unreadable('clusterrolebindings')])
    expect(run(roleRequest([rule(['get'], ['pods'])]), cluster)).toMatchObject({
      steps: [{ outcome: 'unknown' }],
      gaps: [{ resource: 'clusterrolebindings' }],
    })
  })
})
