import { describe, expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import { findBindingProblems } from './bindingChecks.ts'
import { diffPermissions } from './changes.ts'
import { findEscalationPaths } from './escalation.ts'
import { AccessModel } from './model.ts'
import { createMinimalRbac, expandPermissions, findNearestGrants, getSubjectRules } from './permissions.ts'
import { accessRequest, identityOfSubject, userSubject } from './subjects.ts'

const apiVersion = 'rbac.authorization.k8s.io/v1'
const role = (name: string, fields: object, labels = {}): KubeObject => ({
  apiVersion,
  kind: 'ClusterRole',
  metadata: { name, labels },
  ...fields,
})
const rules = (verbs: string[], resources: string[]) => ({ rules: [{ apiGroups: [''], resources, verbs }] })
const binding = (name: string, namespace: string, subject: object): KubeObject => ({
  apiVersion,
  kind: namespace === '' ? 'ClusterRoleBinding' : 'RoleBinding',
  metadata: { name, namespace },
  roleRef: { kind: 'ClusterRole', name },
  subjects: [subject],
})
const ada = userSubject('ada')
const identity = identityOfSubject(ada)
const aggregatedRole = (name: string, fields = {}, labels = {}) =>
  role(
    name,
    { aggregationRule: { clusterRoleSelectors: [{ matchLabels: { aggregateTo: name } }] }, ...fields },
    labels,
  )

it('collects the rules of nested aggregated roles and reports their source', () => {
  const model = new AccessModel([
    aggregatedRole('edit', {}, { aggregateTo: 'view' }),
    aggregatedRole('view', {}, { aggregateTo: 'edit' }),
    role('pod-access', rules(['get'], ['pods']), { aggregateTo: 'view' }),
    binding('edit', 'shop', ada),
  ])
  expect(model.whoCan(accessRequest('get', 'pods', 'shop'))).toMatchObject([
    { name: 'system:masters' },
    { name: 'ada', grants: [{ role: { name: 'edit' }, aggregatedFrom: 'pod-access' }] },
  ])
  expect(model.whoCan(accessRequest('get', 'pods'))).toHaveLength(1)
  expect(model.whoCan(accessRequest('get', 'pods'), true)).toHaveLength(2)
})

it('includes the permissions of implicit groups', () => {
  const model = new AccessModel([
    role('r', rules(['get', 'list'], ['pods'])),
    binding('r', 'shop', { kind: 'Group', name: 'system:serviceaccounts:ci' }),
  ])
  const verbs = (username: string) =>
    expandPermissions(getSubjectRules(model, identityOfSubject(userSubject(username)))).map(
      ({ verb }) => verb,
    )
  expect(verbs('system:serviceaccount:ci:runner')).toEqual(['get', 'list'])
  expect(verbs('system:serviceaccount:other:runner')).toEqual([])
})

it('lists added and removed permissions, including aggregated ones', () => {
  const commonObjects = [
    aggregatedRole('view', rules(['get', 'list'], ['pods'])),
    binding('view', 'shop', ada),
    role('all', rules(['get'], ['*'])),
    binding('all', '', { kind: 'Group', name: 'system:authenticated' }),
  ]
  const modelWithVerbs = (verbs: string[]) =>
    new AccessModel(
      [...commonObjects, role('pod-access', rules(verbs, ['pods']), { aggregateTo: 'view' })],
      true,
    )
  const singleVerbBindings = (verb: string) => [
    { ref: { namespace: 'shop' }, rules: [{ rule: { verbs: [verb] } }] },
  ]
  expect(diffPermissions(modelWithVerbs(['get', 'list']), modelWithVerbs(['delete']))).toMatchObject([
    { subject: ada, gained: singleVerbBindings('delete'), lost: singleVerbBindings('list') },
  ])
  expect(diffPermissions(modelWithVerbs(['list']), modelWithVerbs(['list']))).toEqual([])
})

it('finds the nearest grants of a forbidden request, and a minimal grant that allows only that request', () => {
  const objects = [role('r', rules(['get'], ['pods'])), binding('r', 'shop', ada)]
  const getDifferences = (...request: Parameters<typeof accessRequest>) =>
    findNearestGrants(new AccessModel(objects), identity, accessRequest(...request)).map(
      grant => grant.differs,
    )
  expect([
    getDifferences('delete', 'pods', 'shop'),
    getDifferences('get', 'pods', 'ci'),
    getDifferences('get', 'pods/log', 'shop'),
    getDifferences('get', 'secrets', 'shop'),
  ]).toEqual([['verb'], ['namespace'], ['subresource'], []])
  const request = accessRequest('get', 'secrets', 'shop', 'key')
  const model = new AccessModel(createMinimalRbac(ada, request))
  expect(
    [request, { ...request, name: 'other' }, { ...request, namespace: 'ci' }].map(item =>
      model.can(identity, item),
    ),
  ).toEqual([true, false, false])
})

it('flags malformed rules, anonymous grants, and missing roles and ServiceAccounts', () => {
  const model = new AccessModel([
    role('open', { rules: [{ verbs: 'get' }] }),
    binding('open', '', { kind: 'User', name: 'system:anonymous' }),
    binding('missing-role', 'shop', { kind: 'ServiceAccount', name: 'robot' }),
  ])
  const getFailedChecks = (isLoaded: boolean) =>
    findBindingProblems(model, {
      isRoleListLoaded: () => isLoaded,
      serviceAccountExists: () => (isLoaded ? false : null),
    }).map(({ check }) => check)
  expect(getFailedChecks(true)).toEqual(['malformed', 'anonymous', 'missingRole', 'missingAccount'])
  expect(getFailedChecks(false)).toEqual(['malformed', 'anonymous'])
})

it('marks an escalation step as assumed if Pods could not be listed', () => {
  const admin = userSubject('system:serviceaccount:ops:admin')
  const model = new AccessModel([
    role('all', { rules: [{ apiGroups: ['*'], resources: ['*'], verbs: ['*'] }] }),
    binding('all', '', admin),
    ...createMinimalRbac(ada, accessRequest('create', 'pods/exec', 'ops')),
  ])
  const steps = (pods: [] | null) =>
    findEscalationPaths(model, { pods, tokens: [] }).find(({ subject }) => subject.name === 'ada')?.steps
  expect(steps(null)).toMatchObject([{ rule: 'enter-pod', to: admin, isAssumed: true }])
  expect(steps([])).toBeUndefined()
})

it.each([
  ['rules[0]', { rules: [{ apiGroups: [''], resources: ['pods'], verbs: ['get'], resourceNames: 'web' }] }],
  ['rules[0]', { rules: [{ resources: ['pods'], verbs: ['get'] }] }],
  ['aggregationRule', { aggregationRule: { clusterRoleSelectors: ['to=r'] } }],
  ['aggregationRule', { aggregationRule: { clusterRoleSelectors: [{ matchExpressions: [null] }] } }],
])('reports a malformed %s and grants no access', (field, content) => {
  const model = new AccessModel([
    role('r', content),
    role('pod-access', rules(['get'], ['pods'])),
    binding('r', '', ada),
  ])
  expect(model.malformed).toMatchObject([{ ref: { name: 'r' }, field }])
  expect(model.can(identity, accessRequest('get', 'pods'))).toBe(false)
})

it('does not treat a RoleBinding without a namespace as cluster-wide', () => {
  const model = new AccessModel([
    role('r', rules(['get'], ['pods'])),
    { ...binding('r', '', ada), kind: 'RoleBinding' },
  ])
  expect(model.malformed).toMatchObject([{ field: 'metadata.namespace' }])
  expect(model.can(identity, accessRequest('get', 'pods'))).toBe(false)
})

describe('escalation to one of several administrators', () => {
  const accounts = ['a:admin', 'ops:first', 'ops:admin'].map(item =>
    userSubject(`system:serviceaccount:${item}`),
  )
  const admins = [
    role('all', { rules: [{ apiGroups: ['*'], resources: ['*'], verbs: ['*'] }] }),
    { ...binding('all', '', ada), subjects: accounts },
  ]
  const pods = accounts.flatMap(({ namespace, name }) =>
    Array.from({ length: 30 }, (_, index) => ({ namespace, name: `${name}-${index}`, serviceAccount: name })),
  )
  const rbacSuffix = '.rbac.authorization.k8s.io'
  const webhookResource = 'mutatingwebhookconfigurations.admissionregistration.k8s.io'

  it.each<[string, string | undefined, ...Parameters<typeof accessRequest>[]]>([
    ['enter-pod', 'ops/admin', ['create', 'pods/exec', 'ops', 'admin-29']],
    ['token-request', 'ops/first', ['create', 'serviceaccounts/token', '', 'first']],
    ['token-secret', 'ops/first', ['get', 'secrets'], ['create', 'secrets', 'ops']],
    ['create-pod', 'ops/first', ['patch', 'deployments.apps', 'ops', 'web']],
    ['admission', 'a/admin', ['update', webhookResource, '', 'injector']],
    [
      'escalate',
      'ops/first',
      ['escalate', `roles${rbacSuffix}`],
      ['patch', `roles${rbacSuffix}`],
      ['get', 'pods', 'ops'],
    ],
    [
      'bind',
      undefined,
      ['bind', `clusterroles${rbacSuffix}`, '', 'all'],
      ['create', `clusterrolebindings${rbacSuffix}`],
    ],
    ['impersonate', '/system:masters', ['impersonate', 'groups'], ['impersonate', 'serviceaccounts', 'shop']],
  ])('finds an escalation through the %s rule', (rule, target, ...requests) => {
    const grants = requests.flatMap(item => createMinimalRbac(ada, accessRequest(...item)))
    const paths = findEscalationPaths(new AccessModel([...admins, ...grants]), { pods, tokens: [] })
    const steps = paths.find(({ subject }) => subject.name === 'ada')?.steps
    expect(
      steps?.map(step => [step.rule, step.to ? `${step.to.namespace}/${step.to.name}` : undefined]),
    ).toEqual([[rule, target]])
  })
})
