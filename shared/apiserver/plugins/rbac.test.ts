import { describe, expect, it } from 'vitest'
import { authorizerFromRbac, decideByRbac, ruleAllows } from '#shared/rbac/authorize.ts'
import type { AuthorizationQuery, ResourceAttributes } from '#shared/rbac/request.ts'
import { createClusterState, loading, unreadable } from '#test/support/admission/pluginCluster.ts'

const ada = { username: 'ada', groups: ['devs'] }

function resourceQuery(verb: string, overrides: Partial<ResourceAttributes> = {}): AuthorizationQuery {
  const resource = { group: '', resource: 'pods', subresource: '', namespace: 'shop', name: '' }
  return {
    kind: 'resource',
    subject: ada,
    verb,
    resource: { ...resource, fieldSelector: '', labelSelector: '', ...overrides },
  }
}

const pathQuery = (path: string): AuthorizationQuery => ({
  kind: 'path',
  subject: ada,
  verb: 'get',
  path,
})

describe('ruleAllows', () => {
  const rule = (resources: readonly string[], overrides: object = {}) => ({
    verbs: ['get', 'create', 'list'],
    apiGroups: [''],
    resources,
    ...overrides,
  })
  it.each([
    ['a listed resource and verb match', rule(['pods']), resourceQuery('get'), true],
    ['another verb does not match', rule(['pods']), resourceQuery('delete'), false],
    ['* matches any verb', rule(['pods'], { verbs: ['*'] }), resourceQuery('delete'), true],
    ['another group does not match', rule(['pods'], { apiGroups: ['apps'] }), resourceQuery('get'), false],
    ['* matches any group', rule(['pods'], { apiGroups: ['*'] }), resourceQuery('get'), true],
    ['* matches subresources', rule(['*']), resourceQuery('get', { subresource: 'log' }), true],
    ['pods does not match subresources', rule(['pods']), resourceQuery('get', { subresource: 'log' }), false],
    [
      'pods/log matches the log subresource',
      rule(['pods/log']),
      resourceQuery('get', { subresource: 'log' }),
      true,
    ],
    ['pods/* is not a wildcard', rule(['pods/*']), resourceQuery('get', { subresource: 'log' }), false],
    [
      '*/log matches the log subresource',
      rule(['*/log']),
      resourceQuery('get', { subresource: 'log' }),
      true,
    ],
    ['*/log does not match the main resource', rule(['*/log']), resourceQuery('get'), false],
    [
      'a listed name matches',
      rule(['pods'], { resourceNames: ['a'] }),
      resourceQuery('get', { name: 'a' }),
      true,
    ],
    [
      'another name does not match',
      rule(['pods'], { resourceNames: ['a'] }),
      resourceQuery('get', { name: 'b' }),
      false,
    ],
    [
      'resourceNames does not match an unnamed request',
      rule(['pods'], { resourceNames: ['a'] }),
      resourceQuery('create'),
      false,
    ],
    [
      'a path rule does not match resources',
      { verbs: ['get'], nonResourceURLs: ['*'] },
      resourceQuery('get'),
      false,
    ],
    ['a resource rule does not match paths', rule(['*']), pathQuery('/healthz'), false],
    ['* matches any path', { verbs: ['get'], nonResourceURLs: ['*'] }, pathQuery('/healthz'), true],
    [
      '/api/* matches paths under /api/',
      { verbs: ['get'], nonResourceURLs: ['/api/*'] },
      pathQuery('/api/v1'),
      true,
    ],
    ['/api/* does not match /api', { verbs: ['get'], nonResourceURLs: ['/api/*'] }, pathQuery('/api'), false],
    [
      'a malformed rule does not match',
      { verbs: 'get', apiGroups: [1], resources: null },
      resourceQuery('get'),
      false,
    ],
  ])('%s', (_, policyRule, query, isAllowed) => {
    expect(ruleAllows(policyRule, query)).toBe(isAllowed)
  })
})

const wildcardRule = { verbs: ['*'], apiGroups: ['*'], resources: ['*'] }
const getPodsRule = { verbs: ['get'], apiGroups: [''], resources: ['pods'] }
const role = (name: string, rule: object, namespace?: string) => ({
  metadata: { name, ...(namespace === undefined ? {} : { namespace }) },
  rules: [rule],
})
const binding = (name: string, kind: string, roleName: string, subject: object, namespace?: string) => ({
  metadata: { name, ...(namespace === undefined ? {} : { namespace }) },
  roleRef: { kind, name: roleName },
  subjects: [{ kind: 'Group', name: 'others' }, subject],
})
const adaSubject = { kind: 'User', name: 'ada' }

describe('roles and bindings', () => {
  it('reports the first allowing binding, checking ClusterRoleBindings first', () => {
    const cluster = createClusterState(
      ['ClusterRole', [role('view', getPodsRule)]],
      ['Role', [role('r', getPodsRule, 'shop')]],
      ['ClusterRoleBinding', [binding('devs-view', 'ClusterRole', 'view', { kind: 'Group', name: 'devs' })]],
      ['RoleBinding', [binding('x', 'Role', 'r', adaSubject, 'shop')]],
    )
    expect(decideByRbac(cluster, resourceQuery('get'))).toMatchObject({
      result: {
        decision: 'allow',
        reason: 'RBAC: allowed by ClusterRoleBinding "devs-view" of ClusterRole "view" to Group "devs"',
      },
      decidedBy: { kind: 'ClusterRoleBinding', name: 'devs-view', field: 'subjects[1]' },
    })
    const roleOnlyCluster = createClusterState(
      ['Role', [role('r', getPodsRule, 'shop')]],
      ['RoleBinding', [binding('x', 'Role', 'r', adaSubject, 'shop')]],
    )
    expect(authorizerFromRbac(roleOnlyCluster)(resourceQuery('get'))).toEqual({
      decision: 'allow',
      reason: 'RBAC: allowed by RoleBinding "x/shop" of Role "r" to User "ada"',
    })
    expect(authorizerFromRbac(roleOnlyCluster)(resourceQuery('delete'))).toEqual({
      decision: 'noOpinion',
      reason: '',
    })
    expect(authorizerFromRbac(roleOnlyCluster)(resourceQuery('get', { namespace: 'other' }))?.decision).toBe(
      'noOpinion',
    )
    expect(authorizerFromRbac(roleOnlyCluster)(resourceQuery('get', { namespace: '' }))?.decision).toBe(
      'noOpinion',
    )
  })

  it.each([
    ['its own namespace', { kind: 'ServiceAccount', name: 'web', namespace: 'b' }, 'b', 'web/b'],
    ['the namespace of the binding', { kind: 'ServiceAccount', name: 'web' }, 'shop', 'web/shop'],
  ])('resolves a service account in %s', (_, subject, namespace, expectedName) => {
    const cluster = createClusterState(
      ['Role', [role('r', getPodsRule, 'shop')]],
      ['RoleBinding', [binding('x', 'Role', 'r', subject, 'shop')]],
    )
    const serviceAccount = { username: `system:serviceaccount:${namespace}:web`, groups: [] }
    expect(authorizerFromRbac(cluster)({ ...resourceQuery('get'), subject: serviceAccount })?.reason).toBe(
      `RBAC: allowed by RoleBinding "x/shop" of Role "r" to ServiceAccount "${expectedName}"`,
    )
  })

  it('ignores a ClusterRoleBinding service account without a namespace', () => {
    const cluster = createClusterState(
      ['ClusterRole', [role('view', getPodsRule)]],
      ['ClusterRoleBinding', [binding('c', 'ClusterRole', 'view', { kind: 'ServiceAccount', name: 'web' })]],
    )
    const serviceAccount = { username: 'system:serviceaccount::web', groups: [] }
    expect(authorizerFromRbac(cluster)({ ...resourceQuery('get'), subject: serviceAccount })?.decision).toBe(
      'noOpinion',
    )
  })

  it('allows system:masters without waiting for bindings to load', () => {
    const root = { username: 'root', groups: ['system:masters'] }
    expect(
      authorizerFromRbac(createClusterState(['ClusterRoleBinding', loading]))({
        ...resourceQuery('get'),
        subject: root,
      }),
    ).toEqual({
      decision: 'allow',
      reason: '',
    })
  })

  it('uses only the stored rules of an aggregated role', () => {
    const aggregated = { metadata: { name: 'view' }, aggregationRule: { clusterRoleSelectors: [{}] } }
    const cluster = createClusterState(
      ['ClusterRole', [aggregated, role('aggregate-to-view', wildcardRule)]],
      ['ClusterRoleBinding', [binding('c', 'ClusterRole', 'view', adaSubject)]],
    )
    expect(authorizerFromRbac(cluster)(resourceQuery('get'))?.decision).toBe('noOpinion')
  })

  it('reports missing roles in the reason', () => {
    const cluster = createClusterState(
      ['ClusterRoleBinding', [binding('c', 'ClusterRole', 'missing-cluster-role', adaSubject)]],
      ['RoleBinding', [binding('x', 'Role', 'missing-role', adaSubject, 'shop')]],
    )
    expect(authorizerFromRbac(cluster)(resourceQuery('get'))).toEqual({
      decision: 'noOpinion',
      reason:
        'RBAC: [clusterrole.rbac.authorization.k8s.io "missing-cluster-role" not found, role.rbac.authorization.k8s.io "missing-role" not found]',
    })
  })

  it('returns no decision if bindings are unreadable or loading', () => {
    const cluster = createClusterState(['ClusterRoleBinding', unreadable('clusterrolebindings')])
    expect(decideByRbac(cluster, resourceQuery('get'))).toMatchObject({
      result: undefined,
      unknownReason: 'No permission to list clusterrolebindings.',
      gaps: [{ resource: 'clusterrolebindings' }],
    })
    expect(decideByRbac(createClusterState(['RoleBinding', loading]), resourceQuery('get'))).toMatchObject({
      result: undefined,
      gaps: [],
    })
  })

  it('allows through a readable binding when others are unreadable', () => {
    const cluster = createClusterState(
      ['ClusterRoleBinding', unreadable('clusterrolebindings')],
      ['Role', [role('r', getPodsRule, 'shop')]],
      ['RoleBinding', [binding('x', 'Role', 'r', adaSubject, 'shop')]],
    )
    expect(authorizerFromRbac(cluster)(resourceQuery('get'))?.decision).toBe('allow')
  })

  it('tolerates malformed objects', () => {
    const cluster = createClusterState(
      ['ClusterRoleBinding', [null, {}, { metadata: 1, subjects: [null, 'x'], roleRef: 7 }]],
      ['RoleBinding', [{ metadata: { name: 'x', namespace: 'shop' }, subjects: {}, roleRef: null }]],
    )
    expect(authorizerFromRbac(cluster)(resourceQuery('get'))?.decision).toBe('noOpinion')
  })
})
