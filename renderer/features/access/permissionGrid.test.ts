import { expect, it } from 'vitest'
import type { PermissionsResult } from '#shared/ipc/index.ts'
import type { ResourceInfo } from '#shared/kube/index.ts'
import { buildPermissionGrid, findAllowingRules } from './permissionGrid.ts'

const createResult = (
  ...grants: readonly (readonly [namespace: string, verb: string, resource: string])[]
): PermissionsResult => ({
  type: 'permissions',
  identity: { username: 'ada', groups: [] },
  rules: grants.map(([namespace, verb, resource]) => ({
    namespace,
    rule: { verbs: [verb], apiGroups: [''], resources: [resource], resourceNames: [], nonResourceURLs: [] },
    grant: null,
  })),
  isComplete: true,
  isFromRulesReview: false,
  note: '',
})

it('includes the rows of both subjects and applies wildcard and cluster-wide rules', () => {
  const results = [
    createResult(['shop', 'get', 'pods'], ['shop', 'get', 'secrets']),
    createResult(['', '*', 'pods']),
  ]
  const cells = buildPermissionGrid(results, []).rows.map(row => [
    `${row.title} ${row.detail}`,
    ...results.map(result => findAllowingRules(result, row, 'get').length > 0),
  ])
  expect(cells).toEqual([
    ['pods shop', true, true],
    ['secrets shop', true, false],
    ['pods cluster-wide', false, true],
  ])
})

it('shows only the verbs that a RoleBinding can allow on a cluster-scoped resource', () => {
  const result = createResult(
    ['shop', '*', 'namespaces'],
    ['shop', '*', 'nodes'],
    ['shop', 'impersonate', 'users'],
  )
  const resources = ['namespaces', 'nodes'].map(resource => ({ group: '', resource, namespaced: false }))
  const { rows, verbs } = buildPermissionGrid([result], resources as ResourceInfo[])
  expect(
    rows.map(row => [row.title, verbs.filter(verb => findAllowingRules(result, row, verb).length > 0)]),
  ).toEqual([['namespaces', ['get', 'update', 'patch', 'delete']]])
})
