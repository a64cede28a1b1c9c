import { expect, it } from 'vitest'
import type { PermissionsAnswer } from '#shared/ipc/index.ts'
import type { ResourceInfo } from '#shared/kube/index.ts'
import { allowingRules, permissionGrid } from './permissionGrid.ts'

const answerWith = (...grants: readonly (readonly [string, string, string])[]): PermissionsAnswer => ({
  type: 'permissions',
  identity: { username: 'ada', groups: [] },
  rules: grants.map(([namespace, verb, resource]) => ({
    namespace,
    rule: { verbs: [verb], apiGroups: [''], resources: [resource], resourceNames: [], nonResourceURLs: [] },
    grant: null,
  })),
  isComplete: true,
  isFromReview: false,
  note: '',
})

it('compares two subjects on the rows of both, counting wildcards and cluster-wide rules', () => {
  const answers = [
    answerWith(['shop', 'get', 'pods'], ['shop', 'get', 'secrets']),
    answerWith(['', '*', 'pods']),
  ]
  const cells = permissionGrid(answers, []).rows.map(row => [
    `${row.title} ${row.detail}`,
    ...answers.map(answer => allowingRules(answer, row, 'get').length > 0),
  ])
  expect(cells).toEqual([
    ['pods shop', true, true],
    ['secrets shop', true, false],
    ['pods cluster-wide', false, true],
  ])
})

it('shows only the verbs that a RoleBinding can allow on a cluster-scoped resource', () => {
  const answer = answerWith(
    ['shop', '*', 'namespaces'],
    ['shop', '*', 'nodes'],
    ['shop', 'impersonate', 'users'],
  )
  const served = ['namespaces', 'nodes'].map(resource => ({ group: '', resource, namespaced: false }))
  const { rows, verbs } = permissionGrid([answer], served as ResourceInfo[])
  expect(
    rows.map(row => [row.title, verbs.filter(verb => allowingRules(answer, row, verb).length > 0)]),
  ).toEqual([['namespaces', ['get', 'update', 'patch', 'delete']]])
})
