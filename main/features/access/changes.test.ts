import { describe, expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import { createMinimalRbac } from '#shared/rbac/permissions.ts'
import { accessRequest, identityOfSubject, userSubject } from '#shared/rbac/subjects.ts'
import { computeAccessEffects } from './changes.ts'

const ada = userSubject('ada')
/** Returns a Role and RoleBinding that give ada one permission in the namespace shop. */
const grant = (verb: string, resource: string) =>
  createMinimalRbac(ada, accessRequest(verb, resource, 'shop')) as [KubeObject, KubeObject]
const [role, binding] = grant('get', 'secrets')
const canCreateBindings = grant('create', 'rolebindings.rbac.authorization.k8s.io')
const canBindRoles = grant('bind', 'roles.rbac.authorization.k8s.io')
const effectsOfDeletingBinding = (others: readonly KubeObject[]) =>
  computeAccessEffects([role, binding, ...others], [{ before: binding, after: null }], identityOfSubject(ada))
    .effects

it('lists gained permissions by subject', () => {
  expect(computeAccessEffects([role], [{ before: null, after: binding }], null).effects).toMatchObject([
    { id: 'permissionsGained', causes: [{ source: 'User ada', message: 'get secrets in namespace shop' }] },
  ])
})

it('warns of a lockout only if the user could not restore the binding', () => {
  expect(effectsOfDeletingBinding([])[0]?.causes[0]?.message).toBe(
    'You would have no permission to create it.',
  )
  expect(effectsOfDeletingBinding(canCreateBindings)[0]?.causes[0]?.message).toContain(
    'permissions that you no longer hold',
  )
  expect(effectsOfDeletingBinding([...canCreateBindings, ...canBindRoles]).map(({ id }) => id)).toEqual([
    'ownPermissionsLost',
    'permissionsLost',
  ])
})

const rbacObject = (kind: string, name: string, rest: object, labels = {}): KubeObject => ({
  apiVersion: 'rbac.authorization.k8s.io/v1',
  kind,
  metadata: { name, labels },
  ...rest,
})
const bindingTo = (name: string, users: readonly string[]) =>
  rbacObject('ClusterRoleBinding', name, {
    roleRef: { kind: 'ClusterRole', name },
    subjects: users.map(user => ({ kind: 'User', name: user })),
  })
const numberedNames = (prefix: string, length: number) =>
  Array.from({ length }, (_, index) => `${prefix}${index}`)

it("reports lost permissions when an aggregated role's last source role is deleted", () => {
  const rules = [{ apiGroups: [''], resources: ['pods'], verbs: ['get'] }]
  const source = rbacObject('ClusterRole', 'source', { rules }, { team: 'a' })
  const aggregationRule = { clusterRoleSelectors: [{ matchLabels: { team: 'a' } }] }
  const stored = [
    source,
    rbacObject('ClusterRole', 'all', { rules, aggregationRule }),
    bindingTo('all', ['ada']),
  ]
  expect(computeAccessEffects(stored, [{ before: source, after: null }], null).effects).toMatchObject([
    { id: 'permissionsLost', causes: [{ source: 'User ada', message: 'get pods' }] },
  ])
})

it('handles a binding with 5,000 subjects and skips a subject that already has the permissions', () => {
  const rules = numberedNames('r', 80).map(resource => ({
    apiGroups: [''],
    resources: [resource],
    verbs: numberedNames('v', 8),
  }))
  const stored = [
    ...['a', 'b'].map(name => rbacObject('ClusterRole', name, { rules })),
    bindingTo('b', ['u7']),
  ]
  const { effects } = computeAccessEffects(
    stored,
    [{ before: null, after: bindingTo('a', numberedNames('u', 5000)) }],
    null,
  )
  expect(effects).toMatchObject([{ id: 'permissionsGained', count: 4999, omittedCauses: 4949 }])
})

it('reports a gap for a role with too many permissions to compare', () => {
  const [apiGroups, resources, verbs] = ['g', 'r', 'v'].map(prefix => numberedNames(prefix, 1000))
  const hugeRole = rbacObject('ClusterRole', 'huge', { rules: [{ apiGroups, resources, verbs }] })
  expect(
    computeAccessEffects([hugeRole], [{ before: null, after: bindingTo('huge', ['ada']) }], null),
  ).toEqual({
    effects: [],
    gaps: [expect.stringContaining('too many permissions')],
  })
})

it('summarizes the edit of a role that is bound in many namespaces', () => {
  const teamRole = (verbs: readonly string[]) =>
    rbacObject('ClusterRole', 'team', { rules: [{ apiGroups: [''], resources: ['secrets'], verbs }] })
  const bindings = ['shop', ...numberedNames('team-', 10)].map(namespace => ({
    ...bindingTo('team', ['ada', `owner-${namespace}`]),
    kind: 'RoleBinding',
    metadata: { name: 'team', namespace },
  }))
  const change = { before: teamRole(['get', 'list']), after: teamRole(['list']) }
  const [lost, ...rest] = computeAccessEffects([role, binding, ...bindings], [change], null).effects
  expect([lost?.id, lost?.count, rest]).toEqual(['permissionsLost', 12, []])
  const expected = numberedNames('get secrets in namespace team-', 8)
  expect(lost?.causes.slice(0, 2)).toMatchObject([
    { source: 'User ada', message: [...expected, 'and more in 2 other namespaces'].join('; ') },
    { source: 'User owner-shop', message: 'get secrets in namespace shop' },
  ])
})

describe('a binding whose role cannot be read', () => {
  const adminBinding = (subjects: readonly object[], name = 'admins'): KubeObject => ({
    ...bindingTo('shop-admin', []),
    kind: 'RoleBinding',
    metadata: { name, namespace: 'shop' },
    subjects,
  })
  const [ownBinding, bob] = [adminBinding([ada]), userSubject('bob')]
  const getEffects = (
    before: KubeObject,
    after: KubeObject | null,
    others: readonly KubeObject[] = [],
    unreadableKinds = ['ClusterRole'],
  ) =>
    computeAccessEffects([before, ...others], [{ before, after }], identityOfSubject(ada), unreadableKinds)
      .effects
  const effectIds = (...args: Parameters<typeof getEffects>) => getEffects(...args).map(({ id }) => id)

  it('lists who gains and loses the role, and warns of a lockout', () => {
    const message = 'ClusterRole shop-admin in namespace shop'
    expect(getEffects(ownBinding, adminBinding([bob]))).toMatchObject([
      { id: 'possibleLockout', severity: 'danger' },
      { id: 'rolesLost', causes: [{ source: 'User ada', message }] },
      { id: 'rolesGained', causes: [{ source: 'User bob', message }] },
    ])
    expect(effectIds(adminBinding([{ kind: 'Group', name: 'system:authenticated' }]), null)).toContain(
      'possibleLockout',
    )
  })

  it('does not warn if the user keeps the role or has all permissions', () => {
    expect(effectIds(adminBinding([ada, bob]), ownBinding)).toEqual(['rolesLost'])
    expect(effectIds(ownBinding, null, [adminBinding([ada], 'second')])).toEqual([])
    expect(effectIds(ownBinding, null, grant('*', '*.*'))).toEqual(['rolesLost'])
  })

  it('reports nothing if the role is known not to exist', () => {
    expect(effectIds(ownBinding, null, [], [])).toEqual([])
  })

  it('reports only a possible lockout while the user keeps an unreadable role', () => {
    expect(getEffects(binding, null, [role, ownBinding])[0]?.headline).toMatch(/^May lock you out/)
    expect(getEffects(binding, null, [role])[0]?.headline).toMatch(/^Would lock you out/)
  })
})

describe('escalation paths', () => {
  const serviceAccount = (name: string) => userSubject(`system:serviceaccount:${name}`)
  const stored = [
    ...createMinimalRbac(serviceAccount('data:admin'), accessRequest('*', '*.*')),
    ...createMinimalRbac(
      serviceAccount('shop:deployer'),
      accessRequest('create', 'serviceaccounts/token', 'data', 'admin'),
    ),
  ]
  const evaluateAddition = (added: readonly KubeObject[], others: readonly KubeObject[] = []) =>
    computeAccessEffects(
      [...stored, ...others],
      added.map(after => ({ before: null, after })),
      null,
    )
  const canCreateJobs = grant('create', 'jobs.batch')

  it('reports a new path with its steps', () => {
    const message =
      'Could run a Pod as ServiceAccount shop/deployer, then request a token for ServiceAccount data/admin, which is a cluster administrator.'
    expect(evaluateAddition(canCreateJobs).effects).toMatchObject([
      { id: 'escalation', severity: 'danger', causes: [{ source: 'User ada', message }] },
      { id: 'permissionsGained' },
    ])
  })

  it('reports subjects that can escalate through a newly added administrator', () => {
    const added = createMinimalRbac(serviceAccount('ci:runner'), accessRequest('*', '*.*'))
    const { effects } = evaluateAddition(added, createMinimalRbac(ada, accessRequest('create', 'pods', 'ci')))
    expect(effects[0]?.causes.map(({ source }) => source)).toEqual(['ServiceAccount ci/runner', 'User ada'])
  })

  it('does not report a harmless grant, or a subject that had a path already', () => {
    for (const { effects } of [
      evaluateAddition(grant('get', 'pods')),
      evaluateAddition(canCreateJobs, grant('create', 'pods')),
    ])
      expect(effects.map(({ id }) => id)).toEqual(['permissionsGained'])
  })

  it('finds an escalation path in a cluster with more than 1,000 subjects', () => {
    expect(evaluateAddition(canCreateJobs, [bindingTo('many', numberedNames('u', 1000))])).toMatchObject({
      effects: [{ id: 'escalation' }, { id: 'permissionsGained' }],
      gaps: [],
    })
  })
})
