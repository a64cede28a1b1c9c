import { describe, expect, it } from 'vitest'
import type { AccessQuery, AccessReview } from '#shared/ipc/index.ts'
import type { KubeObject, ResourceInfo, SourceNote } from '#shared/kube/index.ts'
import { missingFrom } from '#shared/rbac/changes.ts'
import { AccessModel } from '#shared/rbac/model.ts'
import { minimalGrant, permissionsOf, scopedRules } from '#shared/rbac/permissions.ts'
import { accessRequest, identityOfSubject, requestText, userSubject } from '#shared/rbac/subjects.ts'
import { type Question, requestsOf } from './question.ts'
import { permissions } from './subject.ts'
import { whoCan } from './whoCan.ts'

const grant = (user: string, verb: string, resource: string, namespace = 'shop') =>
  minimalGrant(userSubject(user), accessRequest(verb, resource, namespace))
const unreadable: readonly SourceNote[] = [{ kind: 'RoleBinding', state: 'unreadable' }]
const resources = [
  { group: '', resource: 'secrets', namespaced: true },
  { group: '', resource: 'namespaces', namespaced: false },
  { group: '', resource: 'nodes', namespaced: false },
  { group: 'rbac.authorization.k8s.io', resource: 'clusterroles', namespaced: false },
] as ResourceInfo[]

interface Setup {
  readonly hasWebhook?: boolean
  readonly query?: Partial<AccessQuery>
  readonly notes?: readonly SourceNote[]
  /** Review results by user name. The other reviews agree with RBAC. */
  readonly states?: Readonly<Record<string, AccessReview['state']>>
}

function questionOf(objects: readonly KubeObject[], { notes = [], states = {}, ...setup }: Setup): Question {
  const query: AccessQuery = {
    ...{ type: 'whoCan', verb: 'get', resource: 'secrets', name: '', namespace: 'shop', subject: '' },
    ...setup.query,
  }
  const access: Question['reviews']['access'] = ({ subject }, isOwn) => {
    const state = states[subject.username] ?? (isOwn ? 'denied' : 'allowed')
    if (state !== 'allowed' && state !== 'denied') return { state, reason: 'timeout' }
    return { state: 'done', value: { decision: state === 'allowed' ? 'allow' : 'noOpinion', reason: '' } }
  }
  return {
    query,
    ...requestsOf(query, resources),
    rbac: { notes, objects, gaps: [], model: new AccessModel(objects) },
    reviews: {
      access,
      ownRules: () => ({ state: 'done', value: { rules: [], isComplete: !setup.hasWebhook } }),
    },
    self: identityOfSubject(userSubject('me')),
  }
}

describe('access reviews', () => {
  const objects = ['a', 'b', 'c', 'd'].flatMap(user => grant(user, 'get', 'secrets'))
  const ask = (setup: Setup) => whoCan(questionOf(objects, setup))

  it('reports nothing if they agree with RBAC', () => {
    expect(ask({})).toMatchObject({ disagreements: [], warnings: [], isReviewing: false })
  })

  it('is incomplete if the cluster has a webhook authorizer', () => {
    expect(ask({ hasWebhook: true }).disagreements).toEqual([expect.stringContaining('webhook authorizer')])
    const question = questionOf(objects, { hasWebhook: true, query: { subject: 'User:iam-admin' } })
    expect(permissions(question, 'shop')).toMatchObject({ isComplete: false })
  })

  it('names the subjects that the API server denies', () => {
    expect(ask({ states: { b: 'denied' } }).disagreements).toEqual([
      'Another authorizer disagrees with RBAC: the API server denies User b.',
    ])
    expect(ask({ states: { a: 'denied', b: 'denied', c: 'denied', d: 'denied' } }).disagreements).toEqual([
      expect.stringContaining('denies User a, User b, User c and others.'),
    ])
  })

  it('reports that the API server allows the current user although RBAC does not', () => {
    expect(ask({ states: { me: 'allowed' } }).disagreements).toEqual([
      expect.stringContaining('also allows you (me), through another authorizer.'),
    ])
    expect(ask({ states: { me: 'allowed' }, notes: unreadable }).disagreements).toEqual([
      expect.stringContaining('through a binding that you cannot read or another authorizer.'),
    ])
  })

  it('does not count a failed or pending review as a disagreement', () => {
    expect(ask({ states: { a: 'failed', b: 'pending' } })).toMatchObject({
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
  const ask = (verb: string, resource: string, namespace: string, name = '') =>
    whoCan(questionOf(objects, { query: { verb, resource, namespace, name } }))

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
  ])('%s %s in "%s" named "%s"', (verb, resource, namespace, name, expected) => {
    const users = ask(verb, resource, namespace, name).subjects.filter(({ kind }) => kind === 'User')
    expect(users.map(each => each.name).toSorted()).toEqual(expected.split(' '))
  })

  it('explains which RoleBindings count', () => {
    expect(ask('get', 'secrets', '').notes).toEqual([])
    expect(ask('delete', 'namespaces', '*').notes).toEqual([expect.stringContaining('are not included')])
    expect(ask('get,bind', clusterRoles, 'shop')).toMatchObject({
      request: { namespace: 'shop' },
      notes: [`Only ClusterRoleBindings can allow get on ${clusterRoles}.`],
    })
  })

  it('flags a mistyped verb or resource', () => {
    expect(ask('gte', 'secret', '')).toMatchObject({
      isUnknownResource: true,
      warnings: ['"gte" is not a standard verb. It is used as typed.'],
    })
    expect(ask('impersonate', 'users', '')).toMatchObject({ isUnknownResource: false, warnings: [] })
  })
})

it('counts the other subjects that can read a Secret with list or watch', () => {
  const objects = [
    ...grant('ada', 'get', 'secrets'),
    ...grant('ada', 'list', 'secrets'),
    ...grant('bob', 'watch', 'secrets'),
    ...grant('cy', 'list', 'secrets', 'other'),
  ]
  const notesOf = (verb: string) => whoCan(questionOf(objects, { query: { verb, name: 'db' } })).notes
  expect(notesOf('get')).toEqual([
    expect.stringMatching(/^1 other subject can read Secrets with list or watch/),
  ])
  for (const verb of ['get,list,watch', 'get,watch', 'delete']) expect(notesOf(verb)).toEqual([])
})

describe('comparing permissions', () => {
  const objects = [
    ...grant('ada', 'get', 'pods'),
    ...grant('ada', 'delete', 'secrets'),
    ...grant('bob', '*', 'pods', ''),
  ]
  function answerFor(subject: string, from = objects, notes: readonly SourceNote[] = []) {
    const answer = permissions(questionOf(from, { notes, query: { type: 'permissions', subject } }), 'shop')
    if (answer === null || typeof answer === 'string') throw new Error(`No answer: ${answer}`)
    return answer
  }

  it('finds what only one subject can do, allowing for wildcards and cluster-wide rules', () => {
    const [ada, bob] = [identityOfSubject(userSubject('ada')), identityOfSubject(userSubject('bob'))]
    const model = new AccessModel(objects)
    const only = (one: typeof ada, other: typeof ada) =>
      permissionsOf(scopedRules(missingFrom(model)(other, model.bindingsOf(one))))
    expect(only(ada, bob).map(requestText)).toEqual(['delete secrets in namespace shop'])
    expect(only(bob, ada).map(requestText)).toEqual(['* pods'])
    expect(only(ada, ada)).toEqual([])
  })

  it('notes when a subject has no bindings', () => {
    expect(answerFor('hop1').note).toBe('No binding names User hop1. Any permissions come from its groups.')
    expect(answerFor('hop1', objects, unreadable).note).toBe('No readable binding names User hop1.')
    for (const subject of ['ada', 'User:ada', '', 'Group:system:masters'])
      expect(answerFor(subject).note).toBe('')
  })

  it('marks a subject as incomplete if bindings are unreadable', () => {
    expect(answerFor('ada').isComplete).toBe(true)
    expect(answerFor('ada', objects, unreadable).isComplete).toBe(false)
  })

  it('omits a rule with too many permissions to show', () => {
    const many = Array.from({ length: 1000 }, (_, index) => `x${index}`)
    const rules = [{ apiGroups: many, resources: many, verbs: many }]
    const huge = grant('ada', 'get', 'nodes').map(each => (each.kind === 'Role' ? { ...each, rules } : each))
    const answer = answerFor('ada', [...huge, ...objects])
    expect([answer.rules.length, answer.isComplete]).toEqual([2, false])
  })
})
