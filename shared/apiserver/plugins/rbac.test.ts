import { describe, expect, it } from 'vitest'
import { authorizerFromRbac, decideByRbac, ruleAllows } from '#shared/rbac/authorize.ts'
import type { AuthorizationQuestion, ResourceAttributes } from '#shared/rbac/request.ts'
import { loading, unreadable, worldOf } from '#test/support/admission/pluginCluster.ts'

const ada = { username: 'ada', groups: ['devs'] }

function ask(verb: string, changes: Partial<ResourceAttributes> = {}): AuthorizationQuestion {
  const resource = { group: '', resource: 'pods', subresource: '', namespace: 'shop', name: '' }
  return {
    kind: 'resource',
    subject: ada,
    verb,
    resource: { ...resource, fieldSelector: '', labelSelector: '', ...changes },
  }
}

const path = (text: string): AuthorizationQuestion => ({
  kind: 'path',
  subject: ada,
  verb: 'get',
  path: text,
})

describe('ruleAllows', () => {
  const rule = (resources: readonly string[], more: object = {}) => ({
    verbs: ['get', 'create', 'list'],
    apiGroups: [''],
    resources,
    ...more,
  })
  it.each([
    ['pods', rule(['pods']), ask('get'), true],
    ['another verb', rule(['pods']), ask('delete'), false],
    ['verb *', rule(['pods'], { verbs: ['*'] }), ask('delete'), true],
    ['another group', rule(['pods'], { apiGroups: ['apps'] }), ask('get'), false],
    ['group *', rule(['pods'], { apiGroups: ['*'] }), ask('get'), true],
    ['* matches subresources', rule(['*']), ask('get', { subresource: 'log' }), true],
    ['pods does not match subresources', rule(['pods']), ask('get', { subresource: 'log' }), false],
    ['pods/log', rule(['pods/log']), ask('get', { subresource: 'log' }), true],
    ['pods/* is not a wildcard', rule(['pods/*']), ask('get', { subresource: 'log' }), false],
    ['*/log', rule(['*/log']), ask('get', { subresource: 'log' }), true],
    ['*/log does not match the main resource', rule(['*/log']), ask('get'), false],
    ['a name', rule(['pods'], { resourceNames: ['a'] }), ask('get', { name: 'a' }), true],
    ['another name', rule(['pods'], { resourceNames: ['a'] }), ask('get', { name: 'b' }), false],
    [
      'resourceNames does not match an unnamed request',
      rule(['pods'], { resourceNames: ['a'] }),
      ask('create'),
      false,
    ],
    ['a path rule does not match resources', { verbs: ['get'], nonResourceURLs: ['*'] }, ask('get'), false],
    ['a resource rule does not match paths', rule(['*']), path('/healthz'), false],
    ['any path', { verbs: ['get'], nonResourceURLs: ['*'] }, path('/healthz'), true],
    ['a path prefix', { verbs: ['get'], nonResourceURLs: ['/api/*'] }, path('/api/v1'), true],
    ['/api/* does not match /api', { verbs: ['get'], nonResourceURLs: ['/api/*'] }, path('/api'), false],
    ['a malformed rule', { verbs: 'get', apiGroups: [1], resources: null }, ask('get'), false],
  ])('%s', (_, given, question, allowed) => {
    expect(ruleAllows(given, question)).toBe(allowed)
  })
})

const anything = { verbs: ['*'], apiGroups: ['*'], resources: ['*'] }
const pods = { verbs: ['get'], apiGroups: [''], resources: ['pods'] }
const role = (name: string, rule: object, namespace?: string) => ({
  metadata: { name, ...(namespace === undefined ? {} : { namespace }) },
  rules: [rule],
})
const binding = (name: string, kind: string, to: string, subject: object, namespace?: string) => ({
  metadata: { name, ...(namespace === undefined ? {} : { namespace }) },
  roleRef: { kind, name: to },
  subjects: [{ kind: 'Group', name: 'others' }, subject],
})
const user = { kind: 'User', name: 'ada' }

describe('roles and bindings', () => {
  it('reports the first allowing binding, checking ClusterRoleBindings first', () => {
    const world = worldOf(
      ['ClusterRole', [role('view', pods)]],
      ['Role', [role('r', pods, 'shop')]],
      ['ClusterRoleBinding', [binding('everywhere', 'ClusterRole', 'view', { kind: 'Group', name: 'devs' })]],
      ['RoleBinding', [binding('x', 'Role', 'r', user, 'shop')]],
    )
    expect(decideByRbac(world, ask('get'))).toMatchObject({
      answer: {
        decision: 'allow',
        reason: 'RBAC: allowed by ClusterRoleBinding "everywhere" of ClusterRole "view" to Group "devs"',
      },
      decidedBy: { kind: 'ClusterRoleBinding', name: 'everywhere', field: 'subjects[1]' },
    })
    const onlyRole = worldOf(
      ['Role', [role('r', pods, 'shop')]],
      ['RoleBinding', [binding('x', 'Role', 'r', user, 'shop')]],
    )
    expect(authorizerFromRbac(onlyRole)(ask('get'))).toEqual({
      decision: 'allow',
      reason: 'RBAC: allowed by RoleBinding "x/shop" of Role "r" to User "ada"',
    })
    expect(authorizerFromRbac(onlyRole)(ask('delete'))).toEqual({ decision: 'noOpinion', reason: '' })
    expect(authorizerFromRbac(onlyRole)(ask('get', { namespace: 'other' }))?.decision).toBe('noOpinion')
    expect(authorizerFromRbac(onlyRole)(ask('get', { namespace: '' }))?.decision).toBe('noOpinion')
  })

  it.each([
    ['its own namespace', { kind: 'ServiceAccount', name: 'web', namespace: 'b' }, 'b', 'web/b'],
    ['the namespace of the binding', { kind: 'ServiceAccount', name: 'web' }, 'shop', 'web/shop'],
  ])('resolves a service account in %s', (_, subject, namespace, shown) => {
    const world = worldOf(
      ['Role', [role('r', pods, 'shop')]],
      ['RoleBinding', [binding('x', 'Role', 'r', subject, 'shop')]],
    )
    const account = { username: `system:serviceaccount:${namespace}:web`, groups: [] }
    expect(authorizerFromRbac(world)({ ...ask('get'), subject: account })?.reason).toBe(
      `RBAC: allowed by RoleBinding "x/shop" of Role "r" to ServiceAccount "${shown}"`,
    )
  })

  it('ignores a ClusterRoleBinding service account without a namespace', () => {
    const world = worldOf(
      ['ClusterRole', [role('view', pods)]],
      ['ClusterRoleBinding', [binding('c', 'ClusterRole', 'view', { kind: 'ServiceAccount', name: 'web' })]],
    )
    const account = { username: 'system:serviceaccount::web', groups: [] }
    expect(authorizerFromRbac(world)({ ...ask('get'), subject: account })?.decision).toBe('noOpinion')
  })

  it('allows everything for system:masters', () => {
    const root = { username: 'root', groups: ['system:masters'] }
    expect(
      authorizerFromRbac(worldOf(['ClusterRoleBinding', loading]))({ ...ask('get'), subject: root }),
    ).toEqual({
      decision: 'allow',
      reason: '',
    })
  })

  it('uses only the stored rules of an aggregated role', () => {
    const aggregated = { metadata: { name: 'view' }, aggregationRule: { clusterRoleSelectors: [{}] } }
    const world = worldOf(
      ['ClusterRole', [aggregated, role('part', anything)]],
      ['ClusterRoleBinding', [binding('c', 'ClusterRole', 'view', user)]],
    )
    expect(authorizerFromRbac(world)(ask('get'))?.decision).toBe('noOpinion')
  })

  it('reports missing roles in the reason', () => {
    const world = worldOf(
      ['ClusterRoleBinding', [binding('c', 'ClusterRole', 'gone', user)]],
      ['RoleBinding', [binding('x', 'Role', 'lost', user, 'shop')]],
    )
    expect(authorizerFromRbac(world)(ask('get'))).toEqual({
      decision: 'noOpinion',
      reason:
        'RBAC: [clusterrole.rbac.authorization.k8s.io "gone" not found, role.rbac.authorization.k8s.io "lost" not found]',
    })
  })

  it('returns no decision if bindings are unreadable or loading', () => {
    const world = worldOf(['ClusterRoleBinding', unreadable('clusterrolebindings')])
    expect(decideByRbac(world, ask('get'))).toMatchObject({
      answer: undefined,
      why: 'No permission to list clusterrolebindings.',
      gaps: [{ resource: 'clusterrolebindings' }],
    })
    expect(decideByRbac(worldOf(['RoleBinding', loading]), ask('get'))).toMatchObject({
      answer: undefined,
      gaps: [],
    })
  })

  it('allows through a readable binding when others are unreadable', () => {
    const world = worldOf(
      ['ClusterRoleBinding', unreadable('clusterrolebindings')],
      ['Role', [role('r', pods, 'shop')]],
      ['RoleBinding', [binding('x', 'Role', 'r', user, 'shop')]],
    )
    expect(authorizerFromRbac(world)(ask('get'))?.decision).toBe('allow')
  })

  it('tolerates malformed objects', () => {
    const world = worldOf(
      ['ClusterRoleBinding', [null, {}, { metadata: 1, subjects: [null, 'x'], roleRef: 7 }]],
      ['RoleBinding', [{ metadata: { name: 'x', namespace: 'shop' }, subjects: {}, roleRef: null }]],
    )
    expect(authorizerFromRbac(world)(ask('get'))?.decision).toBe('noOpinion')
  })
})
