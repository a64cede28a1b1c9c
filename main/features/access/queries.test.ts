import { describe, expect, it } from 'vitest'
import type { AccessQuery, AccessReview } from '#shared/ipc/index.ts'
import type { KubeObject, ResourceInfo, SourceLoadState } from '#shared/kube/index.ts'
import { createPermissionDiffer } from '#shared/rbac/changes.ts'
import { AccessModel } from '#shared/rbac/model.ts'
import { createMinimalRbac, expandPermissions, toScopedRules } from '#shared/rbac/permissions.ts'
import { accessRequest, formatAccessRequest, identityOfSubject, userSubject } from '#shared/rbac/subjects.ts'
import { type AccessQueryInput, buildRequests } from './queryInput.ts'
import { listPermissions } from './subject.ts'
import { whoCan } from './whoCan.ts'

const grant = (user: string, verb: string, resource: string, namespace = 'shop') =>
  createMinimalRbac(userSubject(user), accessRequest(verb, resource, namespace))
const unreadableBindings: readonly SourceLoadState[] = [{ kind: 'RoleBinding', state: 'unreadable' }]
const resources = [
  { group: '', resource: 'secrets', namespaced: true },
  { group: '', resource: 'namespaces', namespaced: false },
  { group: '', resource: 'nodes', namespaced: false },
  { group: 'rbac.authorization.k8s.io', resource: 'clusterroles', namespaced: false },
] as ResourceInfo[]

interface Setup {
  readonly hasWebhookAuthorizer?: boolean
  readonly query?: Partial<AccessQuery>
  readonly loadStatuses?: readonly SourceLoadState[]
  /** Review results by user name. The other reviews agree with RBAC. */
  readonly reviewStates?: Readonly<Record<string, AccessReview['state']>>
}

function createInput(
  objects: readonly KubeObject[],
  { loadStatuses = [], reviewStates = {}, ...setup }: Setup,
): AccessQueryInput {
  const query: AccessQuery = {
    ...{ type: 'whoCan', verb: 'get', resource: 'secrets', name: '', namespace: 'shop', subject: '' },
    ...setup.query,
  }
  const access: AccessQueryInput['reviews']['access'] = ({ subject }, isCurrentUser) => {
    const state = reviewStates[subject.username] ?? (isCurrentUser ? 'denied' : 'allowed')
    if (state !== 'allowed' && state !== 'denied') return { state, reason: 'timeout' }
    return { state: 'done', value: { decision: state === 'allowed' ? 'allow' : 'noOpinion', reason: '' } }
  }
  return {
    query,
    ...buildRequests(query, resources),
    rbac: { loadStates: loadStatuses, objects, gaps: [], model: new AccessModel(objects) },
    reviews: {
      access,
      ownRules: () => ({ state: 'done', value: { rules: [], isComplete: !setup.hasWebhookAuthorizer } }),
    },
    self: identityOfSubject(userSubject('me')),
  }
}

describe('access reviews', () => {
  const objects = ['a', 'b', 'c', 'd'].flatMap(user => grant(user, 'get', 'secrets'))
  const queryWhoCan = (setup: Setup) => whoCan(createInput(objects, setup))

  it('reports no disagreement if the reviews match RBAC', () => {
    expect(queryWhoCan({})).toMatchObject({ disagreements: [], warnings: [], isReviewing: false })
  })

  it('marks results as incomplete if the cluster has a webhook authorizer', () => {
    expect(queryWhoCan({ hasWebhookAuthorizer: true }).disagreements).toEqual([
      expect.stringContaining('webhook authorizer'),
    ])
    const input = createInput(objects, { hasWebhookAuthorizer: true, query: { subject: 'User:iam-admin' } })
    expect(listPermissions(input, 'shop')).toMatchObject({ isComplete: false })
  })

  it('reports the subjects that the API server denies', () => {
    expect(queryWhoCan({ reviewStates: { b: 'denied' } }).disagreements).toEqual([
      'Another authorizer disagrees with RBAC: the API server denies User b.',
    ])
    expect(
      queryWhoCan({ reviewStates: { a: 'denied', b: 'denied', c: 'denied', d: 'denied' } }).disagreements,
    ).toEqual([expect.stringContaining('denies User a, User b, User c and others.')])
  })

  it('reports that the API server allows the current user although RBAC does not', () => {
    expect(queryWhoCan({ reviewStates: { me: 'allowed' } }).disagreements).toEqual([
      expect.stringContaining('also allows you (me), through another authorizer.'),
    ])
    expect(
      queryWhoCan({ reviewStates: { me: 'allowed' }, loadStatuses: unreadableBindings }).disagreements,
    ).toEqual([expect.stringContaining('through a binding that you cannot read or another authorizer.')])
  })

  it('does not count a failed or pending review as a disagreement', () => {
    expect(queryWhoCan({ reviewStates: { a: 'failed', b: 'pending' } })).toMatchObject({
      disagreements: [],
      warnings: ['Could not confirm the subjects with access reviews: timeout'],
      isReviewing: true,
    })
  })
})

describe('query scope', () => {
  const clusterRoles = 'clusterroles.rbac.authorization.k8s.io'
  const objects = [
    ...['namespaces', 'namespaces/status', 'nodes', 'users'].flatMap(resource =>
      grant('local', '*', resource),
    ),
    ...grant('other', '*', 'namespaces', 'ci'),
    ...grant('global', '*', '*.*', ''),
    ...grant('binder', 'bind', clusterRoles),
    ...grant('reader', 'get', clusterRoles),
  ]
  const queryWhoCan = (verb: string, resource: string, namespace: string, name = '') =>
    whoCan(createInput(objects, { query: { verb, resource, namespace, name } }))

  // An empty namespace means access in any namespace, and `*` means cluster-wide access.
  it.each([
    ['delete', 'namespaces', '', '', 'global local other'],
    ['delete', 'namespaces', 'shop', '', 'global local'],
    ['delete', 'namespaces', '*', '', 'global'],
    ['delete', 'namespaces', 'shop', 'ci', 'global other'],
    ['update', 'namespaces/status', '', '', 'global local'],
    ['list,create,watch', 'namespaces', '', '', 'global'],
    ['list', 'namespaces', 'shop', 'shop', 'global'],
    ['list,get', 'namespaces', '*', 'shop', 'global local'],
    ['bind,get', clusterRoles, 'shop', '', 'binder global'],
    ['get,bind', clusterRoles, 'shop', '', 'binder global'],
    ['get,bind', clusterRoles, '', '', 'binder global'],
    ['*', 'nodes', 'shop', '', 'global'],
    ['impersonate', 'users', '', '', 'global'],
  ])('finds who can %s %s in namespace "%s" with name "%s"', (verb, resource, namespace, name, expected) => {
    const users = queryWhoCan(verb, resource, namespace, name).subjects.filter(({ kind }) => kind === 'User')
    expect(users.map(item => item.name).toSorted()).toEqual(expected.split(' '))
  })

  it('adds a note if RoleBindings are excluded from the result', () => {
    expect(queryWhoCan('get', 'secrets', '').notes).toEqual([])
    expect(queryWhoCan('delete', 'namespaces', '*').notes).toEqual([
      expect.stringContaining('are not included'),
    ])
    expect(queryWhoCan('get,bind', clusterRoles, 'shop')).toMatchObject({
      request: { namespace: 'shop' },
      notes: [`Only ClusterRoleBindings can allow get on ${clusterRoles}.`],
    })
  })

  it('flags a mistyped verb or resource', () => {
    expect(queryWhoCan('gte', 'secret', '')).toMatchObject({
      isUnknownResource: true,
      warnings: ['"gte" is not a standard verb. It is used as typed.'],
    })
    expect(queryWhoCan('impersonate', 'users', '')).toMatchObject({ isUnknownResource: false, warnings: [] })
  })
})

it('counts the other subjects that can read a Secret with list or watch', () => {
  const objects = [
    ...grant('ada', 'get', 'secrets'),
    ...grant('ada', 'list', 'secrets'),
    ...grant('bob', 'watch', 'secrets'),
    ...grant('cy', 'list', 'secrets', 'other'),
  ]
  const notesOf = (verb: string) => whoCan(createInput(objects, { query: { verb, name: 'db' } })).notes
  expect(notesOf('get')).toEqual([
    expect.stringMatching(/^1 other subject can read Secrets with list or watch/),
  ])
  for (const verb of ['get,list,watch', 'get,watch', 'delete']) expect(notesOf(verb)).toEqual([])
})

describe('subject permissions', () => {
  const objects = [
    ...grant('ada', 'get', 'pods'),
    ...grant('ada', 'delete', 'secrets'),
    ...grant('bob', '*', 'pods', ''),
  ]
  function getPermissions(
    subject: string,
    rbacObjects = objects,
    loadStatuses: readonly SourceLoadState[] = [],
  ) {
    const result = listPermissions(
      createInput(rbacObjects, { loadStatuses, query: { type: 'permissions', subject } }),
      'shop',
    )
    if (result === null || typeof result === 'string') throw new Error(`Expected permissions, got: ${result}`)
    return result
  }

  it('finds what only one subject can do, allowing for wildcards and cluster-wide rules', () => {
    const [ada, bob] = [identityOfSubject(userSubject('ada')), identityOfSubject(userSubject('bob'))]
    const model = new AccessModel(objects)
    const difference = (subject: typeof ada, other: typeof ada) =>
      expandPermissions(toScopedRules(createPermissionDiffer(model)(other, model.bindingsOf(subject))))
    expect(difference(ada, bob).map(formatAccessRequest)).toEqual(['delete secrets in namespace shop'])
    expect(difference(bob, ada).map(formatAccessRequest)).toEqual(['* pods'])
    expect(difference(ada, ada)).toEqual([])
  })

  it('notes when a subject has no bindings', () => {
    expect(getPermissions('carol').note).toBe(
      'No binding names User carol. Any permissions come from its groups.',
    )
    expect(getPermissions('carol', objects, unreadableBindings).note).toBe(
      'No readable binding names User carol.',
    )
    for (const subject of ['ada', 'User:ada', '', 'Group:system:masters'])
      expect(getPermissions(subject).note).toBe('')
  })

  it('marks permissions as incomplete if bindings are unreadable', () => {
    expect(getPermissions('ada').isComplete).toBe(true)
    expect(getPermissions('ada', objects, unreadableBindings).isComplete).toBe(false)
  })

  it('omits a rule with too many permissions to show', () => {
    const names = Array.from({ length: 1000 }, (_, index) => `x${index}`)
    const rules = [{ apiGroups: names, resources: names, verbs: names }]
    const hugeGrant = grant('ada', 'get', 'nodes').map(item =>
      item.kind === 'Role' ? { ...item, rules } : item,
    )
    const result = getPermissions('ada', [...hugeGrant, ...objects])
    expect([result.rules.length, result.isComplete]).toEqual([2, false])
  })
})
