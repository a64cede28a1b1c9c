import { expect, it } from 'vitest'
import type { ApiOperationSummary } from '#shared/ipc/index.ts'
import { buildOperationRows, filterOperations, getAncestorIds } from './operationTree.ts'

const operation = (id: string, overrides: Partial<ApiOperationSummary> = {}): ApiOperationSummary => {
  const [method = 'GET', path = '/'] = id.split(' ')
  const defaults = {
    group: '',
    version: '',
    resource: '',
    subresource: '',
    kind: '',
    action: 'read',
  } as const
  return { id, method: method as 'GET', path, ...defaults, ...overrides }
}

const getHealth = operation('GET /healthz')
const listPods = operation('GET /api/v1/pods', {
  version: 'v1',
  resource: 'pods',
  kind: 'Pod',
  action: 'list',
})
const getPodLog = operation('GET /api/v1/namespaces/{namespace}/pods/{name}/log', {
  version: 'v1',
  resource: 'pods',
  subresource: 'log',
  kind: 'Pod',
  action: 'get',
})
const patchDeployment = operation('PATCH /apis/apps/v1/x', {
  group: 'apps',
  version: 'v1',
  resource: 'deployments',
  kind: 'Deployment',
  action: 'patch',
})
const operations = [patchDeployment, getPodLog, listPods, getHealth]

it('lists collapsed groups with Server first and the core group second', () => {
  expect(buildOperationRows(operations, new Set()).map(({ id }) => id)).toEqual([
    'Server',
    'core/v1',
    'apps/v1',
  ])
})

it('shows an operation when its ancestors are expanded', () => {
  for (const target of operations) {
    const rows = buildOperationRows(operations, new Set(getAncestorIds(target)))
    expect(rows.map(({ id }) => id)).toContain(target.id)
  }
})

it.each([
  ['pods get', [getPodLog, listPods]],
  ['patch deployment', [patchDeployment]],
  ['apps/v1', [patchDeployment]],
  ['nonexistent', []],
])('returns the operations that match every term of "%s"', (filter, expected) => {
  expect(filterOperations(operations, filter)).toEqual(expected)
})
