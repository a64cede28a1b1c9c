import { describe, expect, it } from 'vitest'
import type { ResourceInfo } from '#shared/kube/index.ts'
import { getPreferredKinds, groupKinds, kindMatches } from './kinds.ts'

const kind = (
  group: string,
  version: string,
  resource: string,
  name: string,
  overrides: Partial<ResourceInfo> = {},
) => ({
  group,
  version,
  resource,
  kind: name,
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
    kind('example.com', 'v1', 'widgets', 'Widget'),
    kind('apps', 'v1', 'deployments', 'Deployment'),
    kind('', 'v1', 'pods', 'Pod'),
    kind('', 'v1', 'bindings', 'Binding', { verbs: ['create'] }),
    kind('storage.k8s.io', 'v9', 'futurekinds', 'FutureKind'),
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
      kind('autoscaling', 'v1', 'horizontalpodautoscalers', 'HPA', { preferred: false }),
      kind('autoscaling', 'v2', 'horizontalpodautoscalers', 'HPA'),
    ])
    expect(kinds.map(({ version }) => version)).toEqual(['v2'])
  })
})

it.each(['dep', 'deploy', 'apps', 'DEPLOYMENT'])('matches Deployment for the search text %j', text => {
  expect(kindMatches(kind('apps', 'v1', 'deployments', 'Deployment', { shortNames: ['deploy'] }), text)).toBe(
    true,
  )
})
