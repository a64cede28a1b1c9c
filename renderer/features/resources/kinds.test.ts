import { describe, expect, it } from 'vitest'
import type { ResourceInfo } from '#shared/kube/index.ts'
import { getPreferredKinds, groupKinds, kindMatches } from './kinds.ts'

const createResourceInfo = (
  group: string,
  version: string,
  resource: string,
  kindName: string,
  overrides: Partial<ResourceInfo> = {},
) => ({
  group,
  version,
  resource,
  kind: kindName,
  singular: '',
  shortNames: [],
  categories: [],
  namespaced: true,
  verbs: ['list', 'watch'],
  preferred: true,
  subresources: [],
  ...overrides,
})

describe('kind grouping', () => {
  const groups = groupKinds([
    createResourceInfo('example.com', 'v1', 'widgets', 'Widget'),
    createResourceInfo('apps', 'v1', 'deployments', 'Deployment'),
    createResourceInfo('', 'v1', 'pods', 'Pod'),
    createResourceInfo('', 'v1', 'bindings', 'Binding', { verbs: ['create'] }),
    createResourceInfo('storage.k8s.io', 'v9', 'futurekinds', 'FutureKind'),
  ])

  it('groups built-in kinds by category and custom kinds by API group', () => {
    expect(groups.map(({ title, kinds }) => [title, kinds.map(({ resource }) => resource)])).toEqual([
      ['Workloads', ['pods', 'deployments']],
      ['More', ['futurekinds']],
      ['example.com', ['widgets']],
    ])
  })

  it('lists each kind once, in its preferred version', () => {
    const kinds = getPreferredKinds([
      createResourceInfo('autoscaling', 'v1', 'horizontalpodautoscalers', 'HPA', { preferred: false }),
      createResourceInfo('autoscaling', 'v2', 'horizontalpodautoscalers', 'HPA'),
    ])
    expect(kinds.map(({ version }) => version)).toEqual(['v2'])
  })
})

it.each(['dep', 'deploy', 'apps', 'DEPLOYMENT'])('matches Deployment for the search text %j', text => {
  expect(
    kindMatches(
      createResourceInfo('apps', 'v1', 'deployments', 'Deployment', { shortNames: ['deploy'] }),
      text,
    ),
  ).toBe(true)
})
