import { expect, test } from 'vitest'
import { listIgnoredPaths, withoutPath } from './ignoredPaths.ts'

const paths = {
  'apps/deployments': ['spec.replicas', 'spec.paused'],
  '': ['metadata.labels'],
  pods: ['spec'],
}

test('lists global paths first, then paths by kind', () => {
  expect(listIgnoredPaths(paths).map(({ kind, path }) => `${kind} ${path}`)).toEqual([
    ' metadata.labels',
    'apps/deployments spec.replicas',
    'apps/deployments spec.paused',
    'pods spec',
  ])
})

test('removes only the given path and drops empty kinds', () => {
  expect(withoutPath(paths, { kind: 'apps/deployments', path: 'spec.replicas' })).toEqual({
    ...paths,
    'apps/deployments': ['spec.paused'],
  })
  expect(Object.keys(withoutPath(paths, { kind: 'pods', path: 'spec' }))).toEqual(['apps/deployments', ''])
  expect(withoutPath(paths, { kind: 'nodes', path: 'spec' })).toEqual(paths)
})
